/** The server's messages in the page's language. The API sends them in English. */

import { effect, signal } from "@preact/signals";
import { language } from "../translate.ts";
import { translatorOf } from "./patterns.ts";
import { reworded } from "./vocabulary.ts";

const german = signal((message: string) => message);
export const isGerman = (): boolean => language.value.toLowerCase().startsWith("de");

effect(() => {
  if (!isGerman()) return;
  import("./de.ts").then(
    (catalog) => (german.value = translatorOf(catalog.default)),
    () => {},
  );
});

/** A message without a translation stays in English. */
export const serverText = (message: string): string => (isGerman() ? german.value(message) : reworded(message));

/** The language of `serverText(message)`. */
export const serverLanguage = (message: string): string => (serverText(message) === message ? "en" : language.value);
