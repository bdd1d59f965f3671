/** Sections, keys and values in the user's language. */

import type { ProblemDetails } from "../../api/index.ts";
import { language } from "../../i18n/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { serverText } from "../../i18n/server/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { tStaff } from "../../i18n/staff.ts";
import labels from "../i18n/labels-en.ts";
import { tAdmin as t, tLabel } from "../i18n.ts";
import { readAmount, unitsOf } from "./amounts.ts";
import { entrySchema, hasOneUnit, titles } from "./center.ts";
import type { EntryId } from "./edits.ts";
import { entryOf, isSecret, type Schema, schemaAt } from "./schema.ts";
import { asFlag, child, isFileReference, isTable, type Path, type Value, type Values } from "./values.ts";
import { isTechnical } from "./view.ts";

/** The first of these labels that exists. A key of a later release is spelled out instead. */
function label(name: string, ...candidates: string[]): string {
  const all = hasOneUnit.value ? [...candidates.map((key) => `oneUnit:${key}`), ...candidates] : candidates;
  const found = all.find((key): key is keyof typeof labels => Object.hasOwn(labels, key));
  return found ? tLabel(found) : displayTitle(name);
}

/** "Queues" */
export const sectionTitle = (section: string): string => label(section, `[${section}]`);

/** "Queue" */
export const entryKind = (section: string): string => label(section, `[${section}.]`, `[${section}]`);

/** The heading of a group of fields. */
export const groupTitle = (group: string): string => label(group, `#${group}`);

type Titled = EntryId & { values?: Values; base?: Values };

/** An entry's title, or else its name as words. */
export function entryName({ section, name, base, values = base }: Titled): string {
  const title = values ? (values["title"] ?? values["nick"]) : titles.data.value?.get(`${section} ${name}`);
  if (typeof title === "string" && name) return isTechnical.value && title !== name ? `${title} (${name})` : title;
  return isTechnical.value || section === "agent" ? name : label(name.replaceAll("-", " "), `[${section}.${name}]`);
}

/** "Queue Returns", or "Mail server" for a single table. */
export const entryTitle = (entry: Titled): string => `${entryKind(entry.section)} ${entryName(entry)}`.trim();

/** Whether a key says nothing in a center with one unit. Those of API keys and sign-in groups grant access. */
export function isImplied(section: string, path: Path): boolean {
  if (!hasOneUnit.value || section === "key" || section === "sign_in") return false;
  return path[0] === "separate_units" || entryOf(schemaAt(entrySchema(section), path))["x-section"] === "unit";
}

/** The label of the last key of a path. */
export function keyLabel(section: string, path: Path): string {
  const [key = "", parent = section] = path.filter((part) => !/^\d+$/.test(part)).reverse();
  return label(key, `${parent}.${key}`, key);
}

/** The labels of all keys of a path. The keys of maps are the user's, and stay as they are. */
export function pathLabel(section: string, path: Path): string {
  const isDeclared = (index: number) => schemaAt(entrySchema(section), path.slice(0, index)).properties;
  const parts = path.map((key, index) => (isDeclared(index) ? keyLabel(section, path.slice(0, index + 1)) : key));
  return parts.filter(Boolean).join(" › ");
}

/** The label of one of a key's choices. */
export const choiceLabel = (choice: string): string => label(choice, `=${choice}`);

export const formatUnit = (unit: string, count: number): Intl.NumberFormatPart[] =>
  new Intl.NumberFormat(language.value, { style: "unit", unit, unitDisplay: "long" }).formatToParts(count);

/** Longer texts are cut; the diff has them in full. */
const TEXT_MAX = 160;

export function valueText(schema: Schema, value: Value | undefined): string {
  const kind = schema["x-kind"];
  if (value === undefined) return schema.default === undefined ? t("value.unset") : valueText(schema, schema.default);
  if (Array.isArray(value)) return value.map((item) => valueText(entryOf(schema), item)).join(", ") || t("value.none");
  if (isTable(value)) {
    const question = child(value, "label");
    if (question !== undefined && schema.properties && !isTechnical.value) return valueText({}, question);
    const prefix = (key: string) => key && `${schema.properties ? label(key, key) : key}: `;
    const parts = Object.entries(value).map(([key, item]) => prefix(key) + valueText(schemaAt(schema, [key]), item));
    return parts.length > 0 ? `(${parts.join(", ")})` : t("value.none");
  }
  if (kind === "reference") return entryName({ section: schema["x-section"] ?? "", name: String(value) });
  if (isSecret(schema) && !isFileReference(value)) return t("value.secret");
  if (kind === "boolean") return t(asFlag(value) ? "value.yes" : "value.no");
  if (kind === "choice") return choiceLabel(String(value));
  const amount = ["duration", "size", "either"].includes(kind ?? "") && readAmount(value, unitsOf(kind));
  if (amount) return formatUnit(amount.unit.name, amount.count).reduce((text, part) => text + part.value, "");
  const text = String(value);
  if (text.startsWith("data:image/")) return t("value.image");
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;
}

/** Admins get the server's own explanation, unless the page has a better one. */
export function errorText(problem: ProblemDetails): string {
  if (problem.code === "config_read_only") return t("readOnly");
  if (problem.code === "version_conflict") return t("change.stale");
  if (problem.status === 401) return tStaff("refused.signedOut");
  if (!problem.code) return t("unreachable");
  return serverText(problem.detail ?? problem.title ?? "") || staffErrorText(problem);
}
