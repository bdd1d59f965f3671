/** Classifies events for all pages. */

import type { Event, EventOf, NoticeKind, TextRange } from "../api/index.ts";

/** The text of a message or the name of a shared file; null for other events. */
export function messageText(event: Event): string | null {
  if (event.type === "message") return newText(event);
  return event.type === "notice" && event.kind === "file" ? event.name : null;
}

/**
 * The events as a customer sees them: each `message_deleted` takes the place of its message, which the server
 * no longer sends after a reload.
 */
export function withoutRetracted(events: readonly Event[]): Event[] {
  const bySeq = new Map(events.map((event) => [event.seq, event]));
  for (const event of events) {
    if (event.type !== "message_deleted") continue;
    bySeq.delete(event.seq);
    bySeq.set(event.of, { ...event, seq: event.of, at: bySeq.get(event.of)?.at ?? event.at });
  }
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq);
}

/** Replaces the characters in `ranges`, or all if there are none. Positions count code points, as on the server. */
export const redactText = (text: string, ranges: readonly TextRange[]): string =>
  [...text].map((shown, at) => (!ranges[0] || ranges.some(({ start, end }) => at >= start && at < end) ? "*" : shown)).join("");

const RESETS_IDLE: Record<NoticeKind, boolean> = { url: true, custom: true, file: true, nick: false, read: false };

/** Whether a notice dismisses the idle countdown. An unknown kind does. */
export const resetsIdle = ({ kind }: EventOf<"notice">): boolean => RESETS_IDLE[kind] ?? true;

/** The text of a message without an email's quotes and signature. */
export function newText({ text, new_text: range }: { text: string; new_text?: { start: number; end: number } }): string {
  return range ? [...text].slice(range.start, range.end).join("") : text;
}
