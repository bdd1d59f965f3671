/** Lists the schema's settings, and finds those that a text of the server mentions. Pure. */

import { reworded } from "../../i18n/server/vocabulary.ts";
import { choicesOf, entryOf, type Schema, schemaAt } from "./schema.ts";
import type { Path } from "./values.ts";

/** A key of a section's entries, or with an empty path the section. */
export interface Setting {
  section: string;
  path: Path;
}

export const schemaOf = (root: Schema, { section, path }: Setting): Schema =>
  schemaAt(entryOf(root.properties?.[section] ?? {}), path);

function pathsIn(table: Schema): Path[] {
  return Object.keys(table.properties ?? {}).flatMap((key) => [
    [key],
    ...pathsIn(schemaAt(table, [key])).map((rest) => [key, ...rest]),
  ]);
}

/** The keys of all forms, including those of nested tables. Flows have an editor of their own. */
export const allSettings = (root: Schema): Setting[] =>
  (root["x-order"] ?? []).flatMap((section) => pathsIn(schemaOf(root, { section, path: [] })).map((path) => ({ section, path })));

/** The server writes for people who edit the file. These rules restate that for a form. */
const REWRITES: [RegExp, string][] = [
  [/ \(or (false to keep it so|the setting [\w.]+)\)|, unless every node has the setting .*/g, ""],
  [/\. [^.]*(empty table|`holdfast |process setting `[\w.]+`)[^.]*\./g, "."],
  [/: `\{ [^`]*\}`\./, "."],
  [/`(\[[\w.]+\])`/g, "$1"],
  [/\[(\w+)\.NAME\]/g, "[$1]"],
  [/add \[(\w+)\] with `(\w+)`/g, "set `$1.$2`"],
  [/`(\w+)` (?:in|of|aus|von) \[(\w+)\]/g, "`$2.$1`"],
  [/\badd (?=\[)/g, "set up "],
  [/the (?:table|key) (?=[[`])/g, ""],
  [/\] table/g, "] entry"],
  [/\bset (\w+) = true/g, "turn on `$1`"],
  [/ (\w+) = true/g, " `$1`"],
  [/(, such as|: write) \w+ = [[{].*|; `\{\}` for none/g, ""],
  [/\b(who is|set to) not ready/g, "$1 unavailable"],
  [/name of the table/g, "name of the entry"],
  [/Without this table/g, "Without these settings"],
];

/** After these words, backticks enclose a name that the admin chose. */
const BEFORE_NAME = /\b(service|queue|team|step|flow|agent|template|channel|such as|, not) $/;

export type Part = string | { code: string } | { choice: string } | Setting;

function resolve(root: Schema, at: Setting, written: string): Part {
  const own = entryOf(schemaOf(root, at));
  if ([own, own.anyOf?.[1]].some((one) => choicesOf(one).includes(written))) return { choice: written };
  const keys = written.split(".");
  const [first = "", ...rest] = keys;
  const nearby: Setting[] = [
    { section: at.section, path: [...at.path.slice(0, -1), ...keys] },
    { section: at.section, path: keys },
    ...(rest.length > 0 ? [{ section: first, path: rest }] : []),
    { section: "service", path: keys },
  ];
  const isDeclared = ({ section, path }: Setting) =>
    Object.hasOwn(schemaOf(root, { section, path: path.slice(0, -1) }).properties ?? {}, path.at(-1) ?? "");
  const anywhere = () => (written.includes("_") ? allSettings(root).find(({ path }) => path.at(-1) === written) : undefined);
  return nearby.find(isDeclared) ?? anywhere() ?? { code: written };
}

/** Splits a description or message about the setting `at` into text and what it mentions. */
export function splitMentions(root: Schema, at: Setting, text: string): Part[] {
  const parts = REWRITES.reduce((result, [from, to]) => result.replace(from, to), text).split(/(`[^`]*`|\[\w+\])/);
  return parts.map((part, index) => {
    if (index % 2 === 0) return reworded(part);
    const inner = part.slice(1, -1);
    if (part.startsWith("[")) return root["x-order"]?.includes(inner) ? { section: inner, path: [] } : part;
    return BEFORE_NAME.test(parts[index - 1] ?? "") ? { code: inner } : resolve(root, at, inner);
  });
}
