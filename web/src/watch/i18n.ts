/** Translations of the supervisor's page. */

import { createTranslator, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type WatchTexts = Texts<typeof en>;

export const tWatch = createTranslator(en, { de: () => import("./i18n/de.ts") });
