/**
 * How pages speak: a flat, typed list of texts for each language. English comes with the page and fills what another language lacks;
 * the others are parts of their own that load when they are needed.
 */

import { signal } from "@preact/signals";

/** A text with `{names}` to fill in, or its forms by `count` as `Intl.PluralRules` names them. */
export type Text = string | ({ other: string } & { [form in Intl.LDMLPluralRule]?: string });
/** All texts of a page in English; the type of every other list. */
export type Texts<English> = { [key in keyof English]: Text };
type Values = Record<string, string | number>;
type Load<English> = () => Promise<{ default: Texts<English> }>;

/** The language of the page, as BCP 47 names it. */
export const language = signal("en");

const RIGHT_TO_LEFT = ["ar", "fa", "he", "ur"];
const learners: ((code: string) => Promise<void>)[] = [];

/** Keeps a name or a word that people wrote from turning the text round it: it may be of another direction. */
export const isolate = (text: string): string => `\u2068${text}\u2069`;

/** A function that says the texts of `english` in the language of the page. */
export function speaker<English extends Record<string, Text>>(english: English, others: Record<string, Load<English>> = {}) {
  const book = signal<{ code: string; texts: Texts<English> }>({ code: "en", texts: english });
  learners.push(async (code) => {
    const load = others[code];
    book.value = load ? { code, texts: (await load()).default } : { code: "en", texts: english };
  });
  return (key: keyof English, values: Values = {}): string => {
    const { code, texts } = book.value;
    const text = texts[key] ?? english[key];
    return fill(typeof text === "object" ? form(text, code, values) : String(text), values, code);
  };
}

function form(text: Exclude<Text, string>, code: string, { count = 0 }: Values): string {
  return text[new Intl.PluralRules(code).select(Number(count))] ?? text.other;
}

function fill(text: string, values: Values, code: string): string {
  return text.replace(/\{(\w+)\}/g, (whole, name) => {
    const value = values[name];
    return typeof value === "number" ? new Intl.NumberFormat(code).format(value) : (value ?? whole);
  });
}

/** The first of the wanted languages that is among those we have; English else. */
export function choose(wanted: readonly string[], have: readonly string[]): string {
  for (const one of wanted) {
    const code = one.toLowerCase().split(/[-_]/)[0] ?? "";
    if (have.includes(code)) return code;
  }
  return "en";
}

/** Makes the page speak a language, and write in its direction. English remains when a list cannot be loaded. */
export async function speak(wanted: readonly string[], have: readonly string[]): Promise<void> {
  const code = choose(wanted, have);
  try {
    await Promise.all(learners.map((learn) => learn(code)));
  } catch {
    await Promise.all(learners.map((learn) => learn("en")));
  }
  // "en-GB" writes dates as its readers do, though its texts are those of "en".
  language.value = wanted.find((one) => one.toLowerCase().startsWith(code)) ?? code;
  document.documentElement.lang = language.value;
  document.documentElement.dir = RIGHT_TO_LEFT.includes(code) ? "rtl" : "ltr";
}
