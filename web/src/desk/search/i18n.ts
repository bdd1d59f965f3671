/** Translations of the history page. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type HistoryTexts = Texts<typeof en>;

export const tHistory = createTranslator(en, { de: () => import("./i18n/de.ts") });
