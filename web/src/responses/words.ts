/** The words of the page of standard responses. */

import { speaker, type Texts } from "../words/speak.ts";
import en from "./words/en.ts";

export type ResponsesTexts = Texts<typeof en>;

export const sayResponses = speaker(en, { de: () => import("./words/de.ts") });
