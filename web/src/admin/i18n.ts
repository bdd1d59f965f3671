/** Translations of the console's frame and configuration pages. Pages that load on demand have their own. */

import { createTranslator, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type AdminTexts = Texts<typeof en>;

export const tAdmin = createTranslator(en, { de: () => import("./i18n/de.ts") });
