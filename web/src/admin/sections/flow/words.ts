/** Steps, conditions and placeholders in the user's language. */

import { CUSTOMER_LANGUAGES, language, languageName } from "../../../i18n/index.ts";
import { type Catalog, titleIn } from "../../model/catalog.ts";
import { asList, asTable, isTable, type Value } from "../../model/values.ts";
import { choiceLabel, valueText } from "../../model/words.ts";
import en from "./i18n/en.ts";
import { tFlow as t } from "./i18n.ts";
import { actionOf, answersOf, type Exit, type Step } from "./steps.ts";

/** A flow, and the entries that it can refer to. */
export interface Flow {
  steps: Step[];
  catalog: Catalog;
}

/** The first of these texts that exists. */
export function firstText(...keys: string[]): string | undefined {
  const found = keys.find((key): key is keyof typeof en => Object.hasOwn(en, key));
  return found && t(found);
}

/** A userdata key without its namespace. */
export const shortKey = (key: unknown): string => String(key).replace(/^(customer|staff|system)\./, "");

const variable = (key: string): string =>
  /^\w+\.[a-z_]\w*$/i.test(key) ? key : `${key.split(".")[0]}[${JSON.stringify(shortKey(key))}]`;

/** The userdata keys that the flow writes. */
function savedKeys(steps: Step[]): string[] {
  const keys = steps.flatMap(({ save, set, keep }) => [...asList(save), ...Object.keys({ ...asTable(set), ...asTable(keep) })]);
  return keys.map(String).filter((key) => key !== shortKey(key));
}

/** The template of each placeholder, by the name that forms show in its place. */
export function placeholders(steps: Step[]): Map<string, string> {
  const fixed = (["nick", "contact.email", "last_nick", "position", "wait_minutes"] as const).map((key) => [
    t(`var.${key}`),
    key,
  ]);
  const saved = savedKeys(steps).map((key) => [t("var.saved", { name: shortKey(key) }), variable(key)]);
  return new Map([...fixed, ...saved].map(([name, key]) => [`[${name}]`, `{{ ${key} }}`]));
}

/** Replaces parts of a text, or of each text in a table. */
export function replaceInTexts(value: Value, pairs: [string, string][]): Value {
  if (isTable(value)) return Object.fromEntries(Object.entries(value).map(([key, text]) => [key, replaceInTexts(text, pairs)]));
  return typeof value === "string" ? pairs.reduce((text, [from, to]) => text.split(from).join(to), value) : value;
}

export const withPlaceholderNames = (value: Value, steps: Step[]): Value =>
  replaceInTexts(
    value,
    [...placeholders(steps)].map(([name, template]) => [template, name]),
  );

/** The conditions that a form offers, each with its description. */
export function conditions({ steps, catalog }: Flow): Map<string, string> {
  const all = new Map<string, string>();
  for (const { name, title } of catalog("hours")) {
    all.set(`not open('${name}')`, t("if.closed", { name: title })).set(`open('${name}')`, t("if.open", { name: title }));
  }
  for (const { name, title } of catalog("queue")) all.set(`not queue('${name}').staffed`, t("if.unstaffed", { name: title }));
  all.set("contact.email", t("if.email")).set("not contact.email", t("if.noEmail")).set("identity", t("if.identity"));
  all.set("last_agent", t("if.served"));
  for (const key of savedKeys(steps)) {
    const name = shortKey(key);
    all.set(variable(key), t("if.saved", { name }));
    const answers = steps.filter(({ save }) => save === key).flatMap(answersOf);
    for (const answer of answers) all.set(`${variable(key)} == ${JSON.stringify(answer)}`, t("if.equals", { name, answer }));
  }
  for (const code of CUSTOMER_LANGUAGES) all.set(`speaks('${code}')`, t("if.language", { name: languageName(code) }));
  return all;
}

/** A step without an action is a condition, or else only a jump. */
export const kindText = (step: Step): string =>
  t(actionOf(step) === "pass" && !("if" in step) ? "jump" : `action.${actionOf(step)}`);

/** What a step says, or where it sends the customer. */
export function stepSummary({ steps, catalog }: Flow, step: Step): string {
  const action = actionOf(step);
  const value = step[action] ?? step["url"] ?? "";
  if (["queue", "bot", "call"].includes(action)) return titleIn(catalog, action === "call" ? "webhook" : action, String(value));
  if (action === "wait") return value === "wrap-up" ? choiceLabel(value) : valueText({ "x-kind": "duration" }, value);
  if (action === "set") return [...Object.keys(asTable(value)).map(shortKey), ...asList(step["add_tags"])].join(", ");
  const text = isTable(value) ? (value[language.value.slice(0, 2)] ?? Object.values(value)[0] ?? "") : value;
  return String(withPlaceholderNames(text, steps));
}

export const resultText = (step: Step, result: string): string =>
  answersOf(step).includes(result) ? result : (firstText(`result.${actionOf(step)}.${result}`, `result.${result}`) ?? result);

export function exitText(step: Step, { kind, result = "" }: Exit): string {
  if (kind === "result") return resultText(step, result);
  if (kind === "next" && actionOf(step) === "queue") return t("exit.unserved");
  return t(kind === "next" && "on" in step ? "exit.rest" : `exit.${kind}`);
}
