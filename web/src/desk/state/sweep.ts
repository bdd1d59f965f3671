/** Deletes a conversation's stored drafts and unsent messages a week after it was last open on this desk. */

import { sweepFiles } from "../../staff/draftFiles.ts";
import type { Store } from "../../transport/index.ts";

/** One week, in milliseconds. */
const KEEP_MS = 7 * 86_400_000;
/**
 * The delay before the cleanup, in milliseconds. The server needs this time to send the agent's current
 * conversations.
 */
const SWEEP_DELAY_MS = 30_000;

export function scheduleDraftSweep(store: Store, open: () => Iterable<string>): void {
  setTimeout(() => {
    const seen = store.get<Record<string, number>>("seen") ?? {};
    const now = Date.now();
    for (const session of open()) seen[session] = now;
    for (const key of store.keys("session.")) {
      const session = key.split(".")[1] ?? "";
      seen[session] ??= now;
      if (now - seen[session] > KEEP_MS) store.remove(key);
    }
    const kept = new Set(store.keys("session.").map((key) => key.split(".")[1]));
    store.set("seen", Object.fromEntries(Object.entries(seen).filter(([session]) => kept.has(session))));
    void sweepFiles();
  }, SWEEP_DELAY_MS);
}
