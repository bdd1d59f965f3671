/**
 * Deletes the stored drafts and unsent messages of conversations that this desk has not had open for a week.
 */

import type { Store } from "../../transport/index.ts";

/** One week, in milliseconds. */
const KEPT = 7 * 86_400_000;
/**
 * The delay before the cleanup, in milliseconds. It gives the server time to send the conversations that the
 * agent still has.
 */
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
