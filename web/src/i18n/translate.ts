/**
 * Translation with one flat, typed catalog per language. English is bundled with the page and is the
 * fallback; other languages load on demand.
 */

import { signal } from "@preact/signals";

/** A text with `{placeholders}`, or its plural forms by `count`, named as in `Intl.PluralRules`. */
export type Text = string | ({ other: string } & { [pluralForm in Intl.LDMLPluralRule]?: string });
/** A catalog with the same keys as the English one. */
export type Texts<English> = { [key in keyof English]: Text };
type Values = Record<string, string | number>;
type Load<English> = () => Promise<{ default: Texts<English> }>;

/** The page's language, as a BCP 47 tag. */
export const language = signal("en");
/** The language that the user chose. It takes precedence over the wanted ones. */
export const preferredLanguage = signal<string | null>(null);

const RIGHT_TO_LEFT = ["ar", "fa", "he", "ur"];
let requested = "en";
const loaders: ((code: string) => Promise<void>)[] = [];

/** Isolates user text, so that its direction cannot reorder the text around it. */
export const isolate = (text: string): string => `\u2068${text}\u2069`;

/** Returns a function that translates the keys of `english` into the page's language. */
export function createTranslator<English extends Record<string, Text>>(
  english: English,
  translations: Record<string, Load<English>> = {},
) {
  const catalog = signal<{ code: string; texts: Texts<English> }>({ code: "en", texts: english });
  const loader = async (code: string) => {
    const load = translations[code];
    catalog.value = load ? { code, texts: (await load()).default } : { code: "en", texts: english };
  };
  loaders.push(loader);
  // A part that loads after the page has set its language. If this fails, it stays in English.
  if (requested !== "en") loader(requested).catch(() => {});
  return (key: keyof English, values: Values = {}): string => {
    const { code, texts } = catalog.value;
    const text = texts[key] ?? english[key];
    return interpolate(typeof text === "object" ? pluralForm(text, code, values) : String(text), values, code);
  };
}

function pluralForm(text: Exclude<Text, string>, code: string, { count = 0 }: Values): string {
  return text[new Intl.PluralRules(code).select(Number(count))] ?? text.other;
}

function interpolate(text: string, values: Values, code: string): string {
  return text.replace(/\{(\w+)\}/g, (whole, name) => {
    const value = values[name];
    return typeof value === "number" ? new Intl.NumberFormat(code).format(value) : (value ?? whole);
  });
}

/** The first wanted language that is available, or English. */
export function chooseLanguage(wanted: readonly string[], available: readonly string[]): string {
  for (const one of wanted) {
    const code = one.toLowerCase().split(/[-_]/)[0] ?? "";
    if (available.includes(code)) return code;
  }
  return "en";
}

/** Sets the page's language and text direction. Falls back to English if a catalog fails to load. */
export async function setLanguage(wanted: readonly string[], available: readonly string[]): Promise<void> {
  const code = chooseLanguage([preferredLanguage.peek() ?? "", ...wanted], available);
  requested = code;
  try {
    await Promise.all(loaders.map((load) => load(code)));
  } catch {
    await Promise.all(loaders.map((load) => load("en")));
  }
  // "en-GB" keeps its date format, although it uses the texts of "en".
  language.value = wanted.find((one) => one.toLowerCase().startsWith(code)) ?? code;
  document.documentElement.lang = language.value;
  document.documentElement.dir = RIGHT_TO_LEFT.includes(code) ? "rtl" : "ltr";
}
