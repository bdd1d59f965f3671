/** The words of the watch. */

import { speaker, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type WatchTexts = Texts<typeof en>;

export const sayWatch = speaker(en, { de: () => import("./i18n/de.ts") });
