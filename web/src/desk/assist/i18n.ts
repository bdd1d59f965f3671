/** Translations of agent assist. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type AssistTexts = Texts<typeof en>;

export const tAssist = createTranslator(en, { de: () => import("./i18n/de.ts") });
