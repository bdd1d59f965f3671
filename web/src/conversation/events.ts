/** Classifies events for all pages. */

import type { Event } from "../transport/index.ts";

/** The text of a message or the name of a shared file; null for other events. */
export function messageText(event: Event): string | null {
  if (event.type === "message") return event.text;
  return event.type === "notice" && event.kind === "file" ? (event.name ?? "") : null;
}
