/** The words of the history. */

import { speaker, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type HistoryTexts = Texts<typeof en>;

export const sayHistory = speaker(en, { de: () => import("./i18n/de.ts") });
