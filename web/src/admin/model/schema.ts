/** Reads the JSON Schema of the configuration; `docs/integration/configuration-api.md` describes its annotations. Pure. */

import { asList, child, type Path, type Value, type Values } from "./values.ts";

export interface Schema {
  /** A later release may add kinds, which the form shows as text. */
  "x-kind"?: string;
  "x-order"?: string[];
  "x-groups"?: string[];
  "x-group"?: string;
  "x-position"?: number;
  "x-tag"?: string;
  "x-section"?: string;
  "x-secret"?: boolean;
  "x-level"?: number;
  /** The value that a new entry starts with, where the default keeps the behavior of an earlier release. */
  "x-new-value"?: Value;
  "x-description"?: string;
  title?: string;
  description?: string;
  default?: Value;
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: Schema | false;
  propertyNames?: { pattern?: string };
  items?: Schema;
  maxItems?: number;
  anyOf?: Schema[];
  enum?: string[];
}

/** A key that a table can have. */
export interface Key {
  name: string;
  schema: Schema;
  required: boolean;
  isVariantOnly: boolean;
}

/** The schema of a list's, map's or section's entries. Any other schema is its own entry. */
export function entryOf(schema: Schema): Schema {
  if (schema["x-kind"] === "list") return schema.anyOf?.[1] ?? {};
  return schema.items ?? (schema.additionalProperties || schema);
}

export const choicesOf = (schema: Schema | undefined): string[] => schema?.anyOf?.[0]?.enum ?? [];

export const isSecret = (schema: Schema): boolean => Boolean(schema["x-secret"] ?? entryOf(schema)["x-secret"]);

/** The variant that the table's tag selects; by default the first. */
export function variantOf(table: Schema, values: Value | undefined): Schema | undefined {
  const tag = table["x-tag"];
  if (!tag) return undefined;
  const selected = String(child(values, tag) ?? "")
    .trim()
    .toLowerCase();
  return table.anyOf?.find(({ title }) => title === selected) ?? table.anyOf?.[0];
}

const definitions = (schema: Schema): Schema[] => (schema["x-kind"] ? [schema] : (schema.anyOf ?? []).flatMap(definitions));

/** A key that several variants share lists their definitions in order; leading ones that are equal appear once. */
function definitionFor(table: Schema, name: string, variant?: Schema): Schema {
  const all = definitions(table.properties?.[name] ?? {});
  const owners = (table.anyOf ?? []).filter((one) => one["x-order"]?.includes(name));
  const index = variant ? owners.indexOf(variant) - (owners.length - all.length) : 0;
  return all[Math.max(0, index)] ?? {};
}

/** The server accepts this key only because existing files have it. */
const IGNORED_KEY = "with_flow";

/** The common keys of a table, followed by those of its variant. */
export function keysOf(table: Schema, values: Value | undefined): Key[] {
  const variant = variantOf(table, values);
  return [table, ...(variant ? [variant] : [])].flatMap((owner) =>
    (owner["x-order"] ?? [])
      .filter((name) => name !== IGNORED_KEY)
      .map((name) => ({
        name,
        schema: definitionFor(table, name, variant),
        required: owner.required?.includes(name) ?? false,
        isVariantOnly: owner === variant,
      })),
  );
}

export function schemaAt(entry: Schema, path: Path): Schema {
  return path.reduce((schema, key) => (schema.properties ? definitionFor(schema, key) : entryOf(schema)), entry);
}

/**
 * The value that applies while a key is not set. Some lists name theirs only in the description; without it,
 * selecting one mask would silently drop the default ones.
 */
export function defaultOf(schema: Schema): Value | undefined {
  if (schema.default !== undefined || schema["x-kind"] !== "list") return schema.default;
  const named = /By default (`[^`]+`(?:(?:, | and )`[^`]+`)*)\.$/.exec(schema.description ?? "")?.[1];
  return named?.split("`").filter((_, index) => index % 2 === 1);
}

/** Whether a value has a secret anywhere within it for which `test` holds. */
export function hasSecret(schema: Schema, value: Value | undefined, test: (secret: Value) => boolean): boolean {
  if (isSecret(schema)) return asList(value).some(test);
  if (Array.isArray(value)) return value.some((item) => hasSecret(entryOf(schema), item, test));
  if (typeof value !== "object") return false;
  return Object.entries(value as Values).some(([key, item]) => hasSecret(schemaAt(schema, [key]), item, test));
}
