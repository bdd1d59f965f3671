/** Translations of saved views and notification settings. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type PreferenceTexts = Texts<typeof en>;

export const t = createTranslator(en, { de: () => import("./i18n/de.ts") });
