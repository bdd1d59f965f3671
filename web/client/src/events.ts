/** Applies later changes to the messages that they refer to. */

import type { Event, TextRange } from "../../src/api/index.ts";

export const isMessage = (event: Event): boolean =>
  event.type === "message" || (event.type === "notice" && event.kind === "file");

/**
 * The events as a customer sees them: each `message_deleted` takes the place of its message, which the server
 * no longer sends after a reload. An edited message has its latest text.
 */
export function withoutRetracted(events: readonly Event[]): Event[] {
  const bySeq = new Map(events.map((event) => [event.seq, event]));
  for (const event of events) {
    const edited = event.type === "message_edited" && bySeq.get(event.of);
    if (edited && edited.type === "message") bySeq.set(event.of, { ...edited, text: event.text });
    if (event.type !== "message_deleted") continue;
    bySeq.delete(event.seq);
    bySeq.set(event.of, { ...event, seq: event.of, at: bySeq.get(event.of)?.at ?? event.at });
  }
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq);
}

/** Replaces the characters in `ranges`, or all if there are none. Positions count code points, as on the server. */
export const redactText = (text: string, ranges: readonly TextRange[]): string =>
  [...text].map((shown, at) => (!ranges[0] || ranges.some(({ start, end }) => at >= start && at < end) ? "*" : shown)).join("");
