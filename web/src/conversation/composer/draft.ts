/** Text that survives a reload until it is sent or discarded. */

import { effect, type Signal, signal } from "@preact/signals";
import { Store } from "../../../client/src/index.ts";

const drafts = new Map<string, Signal<string>>();
/** Drafts are per tab: sending in one tab must not clear what is being typed in another. */
const tabStore = new Store("sessionStorage", "holdfast.tab.");

/** One signal per key, stored on every change. A new tab starts with the latest draft of any tab. */
export function draft(store: Store, key: string): Signal<string> {
  const name = store.prefix + key;
  const existing = drafts.get(name);
  if (existing) return existing;
  const text = signal(tabStore.get<string>(name) ?? store.get<string>(key) ?? "");
  effect(() => {
    tabStore.set(name, text.value);
    if (text.value) store.set(key, text.value);
    else store.remove(key);
  });
  drafts.set(name, text);
  return text;
}

/** Whether a page of this tab would start with text in a draft that `matches`, which gets keys like `discardDrafts`. */
export const hasDrafts = (store: Store, matches: (name: string) => boolean): boolean =>
  store.keys("").some((key) => matches(store.prefix + key)) ||
  tabStore.keys("").some((name) => matches(name) && tabStore.get(name));

/** Discards this tab's drafts. `matches` gets each key with the prefix of its store. */
export function discardDrafts(matches: (name: string) => boolean): void {
  for (const [name, text] of drafts) if (matches(name)) text.value = "";
  for (const name of tabStore.keys("").filter(matches)) tabStore.remove(name);
}
