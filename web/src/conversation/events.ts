/** Classifies events for all pages. */

import type { Event, EventOf, NoticeKind } from "../api/index.ts";

/** The text of a message or the name of a shared file; null for other events. */
export function messageText(event: Event): string | null {
  if (event.type === "message") return newText(event);
  return event.type === "notice" && event.kind === "file" ? event.name : null;
}

const RESETS_IDLE: Record<NoticeKind, boolean> = { url: true, custom: true, file: true, nick: false, read: false };

/** Whether a notice dismisses the idle countdown. An unknown kind does. */
export const resetsIdle = ({ kind }: EventOf<"notice">): boolean => RESETS_IDLE[kind] ?? true;

/** The text of a message without an email's quotes and signature. */
export function newText({ text, new_text: range }: { text: string; new_text?: { start: number; end: number } }): string {
  return range ? [...text].slice(range.start, range.end).join("") : text;
}

/** When a message reached its channel's provider, or else when the event was stored. */
export const arrivedAt = ({ at, sent_at }: { at: string; sent_at?: string }): string => (sent_at && sent_at < at ? sent_at : at);
