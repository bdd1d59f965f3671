/**
 * The desk's keyboard shortcuts. Users press `?` to view and change the shortcuts. The changes are stored in
 * the browser.
 */

import { signal } from "@preact/signals";
import { Store } from "../../transport/index.ts";

/** The default shortcuts. A command without a shortcut is available only in the palette. */
export const KEYS = {
  commands: "Ctrl K",
  keys: "?",
  accept: "Alt A",
  decline: "Alt N",
  ready: "Alt R",
  next: "Alt ↓",
  previous: "Alt ↑",
  nth: "Alt 1…9",
  whisper: "Alt W",
  transfer: "Alt T",
  person: "Alt P",
  finish: "Ctrl E",
  part: "F6",
  write: "Esc",
  // The shortcuts below were added in later releases. A user may already have assigned one of these key
  // combinations to a command above. Keep new shortcuts at the end: `commandOf` returns the first match, so
  // the user's assignment wins.
  invite: "Alt I",
  tag: "Alt G",
  park: "Alt L",
  sendAndPark: "Ctrl Enter",
  sendAndComplete: "Ctrl Shift Enter",
} as const;
export type KeyName = keyof typeof KEYS;
/** The shortcuts that users cannot change. */
export const FIXED_KEYS: readonly KeyName[] = ["keys", "nth", "part", "write", "sendAndPark", "sendAndComplete"];

const store = new Store("localStorage", "holdfast.desk.");
const customKeys = signal<Partial<Record<KeyName, string>>>(store.get("keys") ?? {});

export const keyOf = (name: KeyName): string => customKeys.value[name] ?? KEYS[name];

/**
 * Assigns a shortcut to a command. A null `key` restores the default shortcut. Returns false if another
 * command already uses the shortcut.
 */
export function changeKey(name: KeyName, key: string | null): boolean {
  const names = Object.keys(KEYS) as KeyName[];
  if (key && names.some((other) => other !== name && keyOf(other) === key)) return false;
  const { [name]: _, ...rest } = customKeys.value;
  customKeys.value = key && key !== KEYS[name] ? { ...rest, [name]: key } : rest;
  store.set("keys", customKeys.value);
  return true;
}

const KEY_LABELS: Record<string, string> = { ArrowDown: "↓", ArrowUp: "↑", Escape: "Esc", " ": "Space" };

type Press = Pick<KeyboardEvent, "key" | "code" | "altKey" | "ctrlKey" | "metaKey" | "shiftKey">;

/**
 * Converts a key press to the notation of `KEYS`. The result normally contains the typed character. On a Mac,
 * however, Option+A types "å". The physical key is therefore used when an Alt combination types anything
 * other than an ASCII letter or digit. Cmd counts as Ctrl. Returns null for AltGr combinations, because users
 * need them to type characters.
 */
export function shortcutOf({ key, code, altKey, ctrlKey, metaKey, shiftKey }: Press): string | null {
  if (altKey && ctrlKey) return null;
  const isPlain = /^[a-z0-9]$/i.test(key);
  const letter = isPlain ? key : (code.match(/^(?:Key|Digit)(.)$/)?.[1] ?? key);
  const name = KEY_LABELS[key] ?? (altKey ? letter : key);
  const held = [(ctrlKey || metaKey) && "Ctrl", altKey && "Alt", shiftKey && name.length > 1 && "Shift"].filter(Boolean);
  return [...held, name.length === 1 && held.length ? name.toLocaleUpperCase("en") : name].join(" ");
}

/**
 * Returns the command for a key press, or null if no shortcut matches. For Alt+1 to Alt+9, the result's `nth`
 * field holds the digit.
 */
export function commandOf(press: Press): { name: KeyName; nth?: number } | null {
  const key = shortcutOf(press);
  if (!key) return null;
  const nth = key.match(/^Alt ([1-9])$/)?.[1];
  if (nth) return { name: "nth", nth: Number(nth) };
  const name = (Object.keys(KEYS) as KeyName[]).find((one) => keyOf(one) === key);
  return name ? { name } : null;
}
