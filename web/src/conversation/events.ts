/** What people say to each other: words, and files. */

import type { Event } from "../transport/index.ts";

/** Its words, or the name of its file; null for all that nobody said. */
export function said(event: Event): string | null {
  if (event.type === "message") return event.text;
  return event.type === "notice" && event.kind === "file" ? (event.name ?? "") : null;
}
