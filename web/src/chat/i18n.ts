/** Translations of the customer's page. Its English texts are separate, so that staff pages do not load them. */

import en from "../i18n/customer/en.ts";
import widget from "../i18n/customer/en-widget.ts";
import { translations } from "../i18n/customer.ts";
import { createTranslator } from "../i18n/index.ts";

export const t = createTranslator({ ...en, ...widget }, translations);
