/** Translations of the desk. */

import { createTranslator, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type DeskTexts = Texts<typeof en>;

export const tDesk = createTranslator(en, { de: () => import("./i18n/de.ts") });
