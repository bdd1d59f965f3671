/** Translations that all staff pages share. */

import en from "./staff/en.ts";
import { createTranslator, type Texts } from "./translate.ts";

export type StaffTexts = Texts<typeof en>;

export const STAFF_LANGUAGES = ["en", "de"];

export const tStaff = createTranslator(en, { de: () => import("./staff/de.ts") });
