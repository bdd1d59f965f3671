/** Text that outlives a reload, until it is sent or thrown away. */

import { effect, type Signal, signal } from "@preact/signals";
import { Store } from "../../transport/index.ts";

const known = new Map<string, Signal<string>>();
/** Each tab has drafts of its own: what is sent in one must not take away what is being written in another. */
const tab = new Store("sessionStorage", "holdfast.tab.");

/** The draft under this key: the same signal for all who ask, stored with every letter. A new tab begins with the newest of all tabs. */
export function draft(store: Store, key: string): Signal<string> {
  const name = store.prefix + key;
  const same = known.get(name);
  if (same) return same;
  const text = signal(tab.get<string>(name) ?? store.get<string>(key) ?? "");
  effect(() => {
    tab.set(name, text.value);
    if (text.value) store.set(key, text.value);
    else store.remove(key);
  });
  known.set(name, text);
  return text;
}
