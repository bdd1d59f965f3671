/** Translations of the standard responses page. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type ResponsesTexts = Texts<typeof en>;

export const tResponses = createTranslator(en, { de: () => import("./i18n/de.ts") });
