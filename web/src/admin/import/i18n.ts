/** Translations of the Import page. */

import { createTranslator, type Texts } from "../../i18n/translate.ts";
import en from "./i18n/en.ts";

export type ImportTexts = Texts<typeof en>;

export const t = createTranslator(en, { de: () => import("./i18n/de.ts") });

const isKey = (key: string): key is keyof typeof en => key in en;

/** The label of a field such as `nick` or `text.de`. */
export function fieldLabel(field: string): string {
  const dot = field.indexOf(".") + 1;
  const key = `field.${dot ? field.slice(0, dot) : field}`;
  return isKey(key) ? t(key, { name: field.slice(dot) }) : field;
}
