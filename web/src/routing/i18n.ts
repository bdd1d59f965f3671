/** Translations of the routing dialog. */

import { createTranslator, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";

export type RoutingTexts = Texts<typeof en>;

export const tRouting = createTranslator(en, { de: () => import("./i18n/de.ts") });
