/** The values of an entry as JSON, and the differences between two of them. Pure. */

export type Value = string | number | boolean | Value[] | Values;
export interface Values {
  [key: string]: Value;
}
/** Keys below an entry. An empty path is the entry itself. */
export type Path = readonly string[];

export const isTable = (value: Value | undefined): value is Values => typeof value === "object" && !Array.isArray(value);

export const asTable = (value: Value | undefined): Values => (isTable(value) ? value : {});

/** The file may have a single value in place of a list. */
export const asList = (value: Value | undefined): Value[] => (value === undefined ? [] : Array.isArray(value) ? value : [value]);

export const asFlag = (value: Value | undefined): boolean => /^\s*(true|yes)\s*$/i.test(String(value));

export const isSecretPlaceholder = (value: Value | undefined): boolean =>
  typeof value === "string" && value.startsWith("(hidden");

export const isFileReference = (value: Value | undefined): boolean => typeof value === "string" && value.startsWith("file:");

/** Ignores inherited properties, because users choose the keys of maps. */
export const child = (value: Value | undefined, key: string): Value | undefined =>
  isTable(value) && Object.hasOwn(value, key) ? value[key] : undefined;

export const valueAt = (value: Value | undefined, path: Path): Value | undefined => path.reduce(child, value);

/** A copy with the key set, or without it. */
export function withKey(table: Value | undefined, key: string, value: Value | undefined): Values {
  const copy = { ...asTable(table), [key]: value ?? "" };
  if (value === undefined) delete copy[key];
  return copy;
}

export function withValueAt(root: Value | undefined, path: Path, value: Value | undefined): Value | undefined {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  if (value === undefined && valueAt(root, path) === undefined) return root;
  return withKey(root, key, withValueAt(child(root, key), rest, value));
}

export const isEmpty = (table: Values): boolean => Object.keys(table).length === 0;

/** Compares without regard to the order of keys. */
export function deepEqual(one: Value | undefined, other: Value | undefined): boolean {
  if (Array.isArray(one) && Array.isArray(other)) {
    return one.length === other.length && one.every((item, index) => deepEqual(item, other[index]));
  }
  if (!isTable(one) || !isTable(other)) return one === other;
  return Object.keys({ ...one, ...other }).every((key) => deepEqual(child(one, key), child(other, key)));
}

/**
 * The most specific paths whose values differ, so that a change does not overwrite the keys beside it. A list
 * changes as a whole.
 */
export function changedPaths(before: Value | undefined, after: Value | undefined, path: Path = []): Path[] {
  if (deepEqual(before, after)) return [];
  const canDescend = isTable(after) && (isTable(before) || (before === undefined && !isEmpty(after)));
  if (!canDescend) return [path];
  const keys = Object.keys({ ...asTable(before), ...after });
  return keys.flatMap((key) => changedPaths(child(before, key), child(after, key), [...path, key]));
}

/** A path as a dotted TOML key. */
export const tomlKey = (path: Path): string => path.map((key) => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key))).join(".");

/** Whether two dotted keys are equal, or one contains the other. */
export const overlaps = (one: string, other: string): boolean =>
  `${one}.`.startsWith(`${other}.`) || `${other}.`.startsWith(`${one}.`);
