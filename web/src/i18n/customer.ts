/** The words of the customer's pages and of `src/talk`. */

import en from "./customer/en.ts";
import { speaker, type Texts } from "./translate.ts";

export type CustomerTexts = Texts<typeof en>;

const others = {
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

/** Languages that customers can read. */
export const CUSTOMER_LANGUAGES = ["en", ...Object.keys(others)];

export const say = speaker(en, others);
