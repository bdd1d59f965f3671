/** Unapplied changes to entries: how they become the server's edits, and how they move to a newer version. Pure. */

import type { Edit, Finding } from "./api.ts";
import { hasSecret, type Schema, schemaAt } from "./schema.ts";
import {
  asTable,
  changedPaths,
  deepEqual,
  isFileReference,
  isSecretPlaceholder,
  isTable,
  overlaps,
  type Path,
  tomlKey,
  type Value,
  type Values,
  valueAt,
  withValueAt,
} from "./values.ts";

/** A single table, such as `mail`, has an empty name. */
export interface EntryId {
  section: string;
  name: string;
}

/** An entry as a version has it. A flow has one value, `toml`; its draft may add `steps`. */
export interface StoredEntry extends EntryId {
  version: number;
  /** Absent if the version has no such entry. */
  base?: Values;
}

export interface EntryDraft extends StoredEntry {
  /** Absent if the entry is to be deleted. */
  values?: Values;
  /** What someone else has changed too, until the admin has chosen a value. */
  conflicts: Path[];
}

/** In a draft, this key of an agent holds a new password. The server hashes it. */
export const PASSWORD_KEY = "password_hash";

export const isSameEntry = (one: EntryId, other: EntryId): boolean => one.section === other.section && one.name === other.name;

export const editedPaths = ({ base, values }: EntryDraft): Path[] => (values ? changedPaths(base ?? {}, values) : []);

/** The errors that say that something is missing, including a rule's action or its sender. */
const MISSING_ERROR = /^(is missing|the rule has no effect|requires `from`)/;

/** Whether an error is only about a field that the admin has not reached yet. */
export function isUnfilled({ key, message }: Finding, { section, base, values }: EntryDraft): boolean {
  if (section === "flow") return false;
  if (!key) return !base && message.startsWith("must have either") && !(values?.["webhook"] && values["mcp"]);
  const path = (section === "agent" && key === "password" ? PASSWORD_KEY : key).split(".");
  if (valueAt(base, path) !== undefined) return false;
  return MISSING_ERROR.test(message) || (!base && valueAt(values, path.slice(0, 1)) === undefined);
}

export function toEdit(draft: EntryDraft): Edit {
  const { section, name, base, values } = draft;
  const target = name ? { section, name } : { section };
  if (!values) return { ...target, delete: true };
  const edit: Edit = name && !base ? { ...target, create: true } : target;
  if (section === "flow") {
    const { toml, ...set } = values;
    return { ...edit, toml: String(toml), ...("steps" in set && { set: set as Edit["set"] }) };
  }
  for (const path of editedPaths(draft)) {
    const [key, value] = [tomlKey(path), valueAt(values, path)];
    if (value === undefined) edit.unset = [...(edit.unset ?? []), key];
    else if (section === "agent" && key === PASSWORD_KEY) edit.password = String(value);
    // The API's schema cannot express a recursive value, so its type stops at a fixed depth.
    else edit.set = { ...edit.set, [key]: value as NonNullable<Edit["set"]>[string] };
  }
  return edit;
}

/** Sets a draft's value at a path back to the stored one. */
export function reverted(draft: EntryDraft, path: Path): EntryDraft {
  return { ...draft, values: withValueAt(draft.values, path, valueAt(draft.base, path)) as Values | undefined };
}

/** The path, or its first part that is no table in `values` and so would be replaced. */
function replacedPart(values: Values | undefined, path: Path): Path {
  const isReplaced = (value: Value | undefined) => value !== undefined && !isTable(value);
  const end = path.findIndex((_, index) => isReplaced(valueAt(values, path.slice(0, index + 1))));
  return end < 0 ? path : path.slice(0, end + 1);
}

/**
 * Repeats a draft's changes on a newer version of its entry. Secrets look alike in both, so `changedSecrets`
 * names the keys of those that differ.
 */
export function rebased(draft: EntryDraft, newer: StoredEntry, changedSecrets: readonly string[]): EntryDraft {
  const moved = { ...draft, version: newer.version, base: newer.base };
  const isDeletedByOne = !draft.values || (draft.base && !newer.base);
  // The steps of a flow refer to each other, so two versions cannot be merged.
  if (isDeletedByOne || draft.section === "flow") {
    const isChanged = !deepEqual(draft.base, newer.base) || changedSecrets.length > 0;
    return { ...moved, conflicts: isChanged ? [[]] : draft.conflicts };
  }
  let values: Value | undefined = newer.base ?? {};
  const conflicts = new Map(draft.conflicts.map((path) => [tomlKey(path), path]));
  for (const changed of editedPaths(draft)) {
    const path = replacedPart(newer.base, changed);
    const [before, theirs, mine] = [draft.base, newer.base, draft.values].map((root) => valueAt(root, path));
    const isSecretChanged = changedSecrets.some((key) => overlaps(key, tomlKey(path)));
    if ((isSecretChanged || !deepEqual(before, theirs)) && !deepEqual(theirs, mine)) conflicts.set(tomlKey(path), path);
    values = withValueAt(values, path, mine);
  }
  return { ...moved, values: asTable(values), conflicts: [...conflicts.values()] };
}

/** The draft without the secrets that were typed into it, for browser storage. */
export function withoutSecrets(draft: EntryDraft, entry: Schema): EntryDraft {
  const isTyped = (secret: Value) => !isSecretPlaceholder(secret) && !isFileReference(secret);
  const typed = editedPaths(draft).filter((path) => {
    const value = valueAt(draft.values, path);
    // A password that starts like a reference is still a password.
    return tomlKey(path) === PASSWORD_KEY ? value !== undefined : hasSecret(schemaAt(entry, path), value, isTyped);
  });
  return typed.reduce(reverted, draft);
}
