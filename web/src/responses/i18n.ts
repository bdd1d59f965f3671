/** The words of the page of standard responses. */

import { speaker, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type ResponsesTexts = Texts<typeof en>;

export const sayResponses = speaker(en, { de: () => import("./i18n/de.ts") });
