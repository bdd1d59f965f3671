/** Translations of the inbox and the contacts page. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type InboxTexts = Texts<typeof en>;

export const tInbox = createTranslator(en, { de: () => import("./i18n/de.ts") });
