/** Translations of the customer's page and of `src/conversation`. */

import en from "./customer/en.ts";
import type widget from "./customer/en-widget.ts";
import { createTranslator, type Texts } from "./translate.ts";

export type CustomerTexts = Texts<typeof en & typeof widget>;

export const translations = {
  ar: () => import("./customer/ar.ts"),
  de: () => import("./customer/de.ts"),
  es: () => import("./customer/es.ts"),
  fr: () => import("./customer/fr.ts"),
  it: () => import("./customer/it.ts"),
  ja: () => import("./customer/ja.ts"),
  nl: () => import("./customer/nl.ts"),
  pl: () => import("./customer/pl.ts"),
  pt: () => import("./customer/pt.ts"),
  tr: () => import("./customer/tr.ts"),
  zh: () => import("./customer/zh.ts"),
};

export const CUSTOMER_LANGUAGES = ["en", ...Object.keys(translations)];

export const t = createTranslator(en, translations);
