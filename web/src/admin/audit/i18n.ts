/** Translations of the Audit page. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type AuditTexts = Texts<typeof en>;

export const tAudit = createTranslator(en, { de: () => import("./i18n/de.ts") });
