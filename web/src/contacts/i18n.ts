/** Translations of the contact components. */

import { createTranslator, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type ContactTexts = Texts<typeof en>;

export const tContact = createTranslator(en, { de: () => import("./i18n/de.ts") });
