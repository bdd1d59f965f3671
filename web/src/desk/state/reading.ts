/** Marks the open conversation as read once the agent has had time to see it. */

import { effect } from "@preact/signals";
import type { Desk } from "./desk.ts";
import { isFocused } from "./focus.ts";

const SEEN_AFTER_MS = 300;

/** Returns the function that ends it. */
export function markWhenSeen(desk: Desk): () => void {
  return effect(() => {
    const { value: current } = desk.current;
    if (!current || !isFocused.value || desk.socket.state.value !== "connected") return undefined;
    current.model.events.value;
    const timer = setTimeout(async () => {
      current.markShownRead();
      // After an error it stays unread, and the next time it is shown tries again.
      if (await current.markSeen().catch(() => false)) desk.lists.refresh();
    }, SEEN_AFTER_MS);
    return () => clearTimeout(timer);
  });
}
