/** Translations of the email editor. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type EmailTexts = Texts<typeof en>;

export const tEmail = createTranslator(en, { de: () => import("./i18n/de.ts") });
