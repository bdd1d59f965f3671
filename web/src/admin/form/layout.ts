/** Groups and orders the keys of a form as their declarations say. Pure. */

import type { Key, Schema } from "../model/schema.ts";

export const BASICS = "basics";
const ADVANCED = "advanced";
/** A form with at most this many keys folds none away. */
const FLAT_FORM_KEYS_MAX = 8;
const DEFAULT_POSITION = 256;

export interface Group {
  name: string;
  keys: Key[];
}

/** The groups that have keys. A required key and the choice of a variant are always among the basics. */
export function groupKeys(table: Schema, keys: Key[]): Group[] {
  const declared = table["x-groups"];
  const isFlat = !declared || keys.length <= FLAT_FORM_KEYS_MAX;
  const isTag = ({ name }: Key) => name === table["x-tag"];
  const groupOf = (key: Key) => (isFlat || key.required || isTag(key) ? BASICS : (key.schema["x-group"] ?? ADVANCED));
  const position = (key: Key) => (isTag(key) ? -1 : (key.schema["x-position"] ?? DEFAULT_POSITION));
  const sorted = keys.toSorted((one, other) => position(one) - position(other));
  return [...new Set([BASICS, ...(declared ?? []), ADVANCED])]
    .map((name) => ({ name, keys: sorted.filter((key) => groupOf(key) === name) }))
    .filter((group) => group.keys.length > 0);
}

/** The keys that a section's list shows beside the title. */
export function listColumns(table: Schema, keys: Key[]): Key[] {
  const isBrief = ({ schema }: Key) =>
    !schema["x-secret"] && !["secret", "localized", "named", "table", "tables"].includes(schema["x-kind"] ?? "");
  return groupKeys(table, keys)
    .flatMap((group) => group.keys.filter(({ schema }) => group.name === BASICS || schema["x-kind"] === "reference"))
    .filter((key) => !key.isVariantOnly && isBrief(key) && !["title", "nick", "email"].includes(key.name))
    .slice(0, 4);
}
