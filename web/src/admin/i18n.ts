/** Translations of the console's frame and configuration pages. Pages that load on demand have their own. */

import { computed, effect, signal } from "@preact/signals";
import { isGerman } from "../i18n/server/index.ts";
import { createTranslator, type Texts } from "../i18n/translate.ts";
import en from "./i18n/en.ts";
import labels from "./i18n/labels-en.ts";

export type AdminTexts = Texts<typeof en>;

export const tAdmin = createTranslator(en, { de: () => import("./i18n/de.ts") });
export const tLabel = createTranslator(labels, { de: () => import("./i18n/labels-de.ts") });

const germanHelp = signal<Record<string, string>>({});

/** The schema's descriptions in the page's language. Empty for English, which the server sends. */
export const translatedHelp = computed(() => (isGerman() ? germanHelp.value : {}));

effect(() => {
  if (!isGerman()) return;
  import("./i18n/help-de.ts").then(
    (help) => (germanHelp.value = help.default),
    () => {},
  );
});
