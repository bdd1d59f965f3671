/** Throws away what the browser kept of conversations that this desk has not seen for long. */

import type { Store } from "../../transport/index.ts";

/** Milliseconds that an unsent text is kept for a conversation that does not come back: a week. */
const KEPT = 7 * 86_400_000;
/** Milliseconds until the server has shown what is still ours. */
const LATER = 30_000;

export function sweep(store: Store, open: () => Iterable<string>): void {
  setTimeout(() => {
    const seen = store.get<Record<string, number>>("seen") ?? {};
    const now = Date.now();
    for (const session of open()) seen[session] = now;
    for (const key of store.keys("session.")) {
      const session = key.split(".")[1] ?? "";
      seen[session] ??= now;
      if (now - seen[session] > KEPT) store.remove(key);
    }
    const kept = new Set(store.keys("session.").map((key) => key.split(".")[1]));
    store.set("seen", Object.fromEntries(Object.entries(seen).filter(([session]) => kept.has(session))));
  }, LATER);
}
