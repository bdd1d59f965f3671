/** The words of the desk. */

import { speaker, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type DeskTexts = Texts<typeof en>;

export const sayDesk = speaker(en, { de: () => import("./i18n/de.ts") });

/** Whoever has given no name is called something, too. */
export const customerName = (nick = ""): string => nick || sayDesk("customer.unknown");
