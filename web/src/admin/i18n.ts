/** Translations of the console's frame and configuration pages. Pages that load on demand have their own. */

import { effect, signal } from "@preact/signals";
import { createTranslator, language, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";
import labels from "./i18n/labels-en.ts";

export type AdminTexts = Texts<typeof en>;

export const tAdmin = createTranslator(en, { de: () => import("./i18n/de.ts") });
export const tLabel = createTranslator(labels, { de: () => import("./i18n/labels-de.ts") });

/** The schema's descriptions in the page's language. Empty for English, which the server sends. */
export const translatedHelp = signal<Record<string, string>>({});

effect(() => {
  if (!language.value.toLowerCase().startsWith("de")) return;
  import("./i18n/help-de.ts").then(
    (help) => (translatedHelp.value = help.default),
    () => {},
  );
});
