/** Translations of the articles tab. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type ArticlesTexts = Texts<typeof en>;

export const tArticles = createTranslator(en, { de: () => import("./i18n/de.ts") });
