/** The words that all staff pages share. */

import en from "./staff/en.ts";
import { speaker, type Texts } from "./translate.ts";

export type StaffTexts = Texts<typeof en>;

/** Languages that staff can read. */
export const STAFF_LANGUAGES = ["en", "de"];

export const sayStaff = speaker(en, { de: () => import("./staff/de.ts") });
