/** Translations of the Privacy page. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type PrivacyTexts = Texts<typeof en>;

export const tPrivacy = createTranslator(en, { de: () => import("./i18n/de.ts") });
