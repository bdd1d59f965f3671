/** The parts of a rule, and the rule as a sentence. */

import { language, languageName } from "../../i18n/index.ts";
import { type Catalog, titleIn } from "../model/catalog.ts";
import { entrySchema } from "../model/center.ts";
import { entryOf, schemaAt } from "../model/schema.ts";
import { asFlag, asList, type Values } from "../model/values.ts";
import { valueText } from "../model/words.ts";
import en from "./i18n/en.ts";
import { tRules as t } from "./i18n.ts";

export const CONDITIONS = "languages words from verified sender services channels has_tags lacks_tags assignment if".split(" ");
export const ACTIONS = "add_tags remove_tags assign queue mention note say snooze dismiss set".split(" ");
export const REFERENCED_SECTIONS = ["tag", "agent", "queue", "channel", "service"];

const list = (items: string[], type: Intl.ListFormatType) => new Intl.ListFormat(language.value, { type }).format(items);
const firstKnownKey = (...keys: string[]) => keys.find((key): key is keyof typeof en => Object.hasOwn(en, key));

function clause(key: string, rule: Values, catalog: Catalog): string[] {
  const schema = schemaAt(entrySchema("rule"), [key]);
  const value = rule[key];
  const text = firstKnownKey(`says.${key}`, `says.${key}.${String(value).toLowerCase()}`);
  if (!text || asList(value).length === 0 || (schema["x-kind"] === "boolean" && !asFlag(value))) return [];
  const section = entryOf(schema)["x-section"];
  const items = asList(value).map((item) => {
    if (section) return titleIn(catalog, section, String(item));
    if (key === "languages") return languageName(String(item));
    return key === "words" ? `“${item}”` : valueText(entryOf(schema), item);
  });
  return [t(text, { value: list(items, CONDITIONS.includes(key) || key === "assign" ? "disjunction" : "conjunction") })];
}

export function ruleSentence(rule: Values, catalog: Catalog): string {
  const clauses = (keys: string[]) =>
    list(
      keys.flatMap((key) => clause(key, rule, catalog)),
      "conjunction",
    );
  const conditions = clauses(CONDITIONS);
  const when = t(firstKnownKey(`when.${String(rule["when"]).toLowerCase()}`) ?? "when.message");
  return t(conditions ? "sentence.if" : "sentence", { when, conditions, actions: clauses(ACTIONS) || t("says.nothing") });
}
