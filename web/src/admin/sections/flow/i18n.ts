/** Translations of the flow editor. */

import { createTranslator, type Texts } from "../../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type FlowTexts = Texts<typeof en>;

export const tFlow = createTranslator(en, { de: () => import("./i18n/de.ts") });
