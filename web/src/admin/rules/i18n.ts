import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type RuleTexts = Texts<typeof en>;

export const tRules = createTranslator(en, { de: () => import("./i18n/de.ts") });
