/** Turns an action's JSON Schema into form fields, and what was typed into arguments. The server validates them. */

import { displayTitle } from "../i18n/names.ts";

export type Json = Record<string, unknown>;

export interface Parameter {
  name: string;
  label: string;
  help: string;
  isRequired: boolean;
  /** `lines` is a list of texts. `json` is every schema that has no simpler control. */
  kind: "text" | "number" | "choice" | "lines" | "json";
  choices: unknown[];
  schema: Json;
}

export const isObject = (value: unknown): value is Json => typeof value === "object" && value !== null && !Array.isArray(value);

const asObject = (value: unknown): Json => (isObject(value) ? value : {});
const asText = (value: unknown): string => (typeof value === "string" ? value : "");

/** `order_id` and `orderId` become "Order id". */
export const keyTitle = (key: string): string =>
  displayTitle(key.replace(/([a-z])([A-Z])(?=[a-z])/g, (_, before, letter) => `${before} ${letter.toLowerCase()}`));

/** Ends a cycle of references. */
const DEPTH_MAX = 8;

/** Generators put a type behind a `$ref`, wrap it in `allOf`, and describe an optional value as a union with null. */
function simplifySchema(given: unknown, root: Json, depth = 0): Json {
  const { $ref, allOf, anyOf, oneOf, ...own } = asObject(given);
  const keys = asText($ref).split("/").slice(1);
  const target = keys.reduce<unknown>((at, key) => Object(at)[key.replaceAll("~1", "/").replaceAll("~0", "~")], root);
  const parts = [$ref ? target : [], allOf ?? [], anyOf ?? [], oneOf ?? []].flat().map(asObject);
  const options = parts.filter((part) => part["type"] !== "null");
  const inherited = options.length === 1 && depth < DEPTH_MAX ? simplifySchema(options[0], root, depth + 1) : {};
  const constants = (options.length > 0 ? options : [own]).map((option) => option["const"]);
  const schema: Json = { ...inherited, ...(!constants.includes(undefined) && { enum: constants }), ...own };
  const types = [schema["type"]].flat().filter((one) => one !== "null");
  return types.length === 1 ? { ...schema, type: types[0] } : schema;
}

function kindOf({ type, items }: Json, root: Json): Parameter["kind"] {
  if (type === "string") return "text";
  if (type === "number" || type === "integer") return "number";
  return type === "array" && simplifySchema(items, root)["type"] === "string" ? "lines" : "json";
}

/** The required parameters come first, in the order of `required`, because the server may sort an object's keys. */
export function parametersOf(parameters: unknown): Parameter[] {
  const root = asObject(parameters);
  const { properties: declared, required: listed } = root;
  const properties = asObject(declared);
  const required: string[] = Array.isArray(listed) ? listed : [];
  return [...new Set([...required, ...Object.keys(properties)])].map((name) => {
    const schema = simplifySchema(properties[name], root);
    const choices = Array.isArray(schema["enum"]) ? schema["enum"] : schema["type"] === "boolean" ? [true, false] : [];
    return {
      name,
      // The title behind a reference names a type, which several parameters may have.
      label: asText(asObject(properties[name])["title"]) || keyTitle(name),
      help: asText(schema["description"]),
      isRequired: required.includes(name),
      kind: choices.length > 0 ? "choice" : kindOf(schema, root),
      choices,
      schema,
    };
  });
}

/** A point or a comma starts the decimals. "1,250" is rejected, because that comma may separate thousands. */
const NUMBER = /^(?!-?[1-9]\d{0,2},\d{3}$)-?(\d+|\d*[.,]\d+)$/;

/** Returns `undefined` for invalid JSON, and for a number that would be rounded. A choice is given by its index. */
function parseField({ kind, choices }: Parameter, text: string): unknown {
  if (kind === "text") return text;
  if (kind === "choice") return choices[Number(text)];
  if (kind === "lines") return text.split("\n").flatMap((line) => line.trim() || []);
  if (kind === "number" && !NUMBER.test(text)) return undefined;
  try {
    return JSON.parse(kind === "number" ? String(Number(text.replace(",", "."))) : text, (_, value) => {
      if (typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER) throw new RangeError();
      return value;
    });
  } catch {
    return undefined;
  }
}

/** Empty fields are omitted. `invalid` names the fields that cannot be read. */
export function readArguments(parameters: Parameter[], textOf: (name: string) => string): { args: Json; invalid: string[] } {
  const entries = parameters
    .filter(({ name }) => textOf(name).trim())
    .map((parameter) => [parameter.name, parseField(parameter, textOf(parameter.name).trim())] as const);
  return { args: Object.fromEntries(entries), invalid: entries.filter(([, value]) => value === undefined).map(([name]) => name) };
}
