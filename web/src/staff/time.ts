/**
 * The clock of the staff pages: the server's time, updated every second. The clock pauses while the server is
 * silent, so that stale figures do not look current.
 */

import { signal } from "@preact/signals";
import { tStaff } from "../i18n/staff.ts";
import { clock } from "../transport/index.ts";

const STALE_AFTER_MS = 5000;

/** The server's time in milliseconds. It advances every second unless the page is stale. */
export const now = signal(clock.now());
export const isCurrent = signal(true);
/** When the last WebSocket frame arrived, by the server's clock. */
export const asOf = signal(clock.now());

/**
 * Starts the clock, and returns a function that stops the clock. `lastReceivedAt` must return the local time
 * at which the last frame arrived.
 */
export function startClock(lastReceivedAt: () => number): () => void {
  const began = Date.now();
  const tick = () => {
    const last = lastReceivedAt();
    // Before the first frame arrives, measure the server's silence from the start of the clock.
    isCurrent.value = Date.now() - (last || began) < STALE_AFTER_MS;
    if (last) asOf.value = last + clock.skew;
    if (isCurrent.value) now.value = clock.now();
  };
  tick();
  const timer = setInterval(tick, 1000);
  return () => clearInterval(timer);
}

export const secondsSince = (since: string): number => Math.max(0, Math.floor((now.value - Date.parse(since)) / 1000));

const WAIT_UNITS = [
  ["days", 86_400],
  ["hours", 3600],
  ["minutes", 60],
] as const;

/**
 * Formats a waiting time as "45 s", "12 min", "2 h" or "3 d". Without a unit, the number could be mistaken
 * for a time of day.
 */
export function waitTime(seconds: number): string {
  const [unit, size] = WAIT_UNITS.find(([, size]) => seconds >= size) ?? (["seconds", 1] as const);
  return tStaff(`wait.${unit}`, { count: Math.max(0, Math.floor(seconds / size)) });
}

/**
 * Like `waitTime`, but adds a second unit to waits of an hour or more: "12 min", "5 h 10 min" or "2 d 17 h".
 */
export function waitAge(seconds: number): string {
  const at = WAIT_UNITS.findIndex(([, size]) => seconds >= size);
  const [large, small] = [WAIT_UNITS[at], WAIT_UNITS[at + 1]];
  if (!large || !small || seconds % large[1] < small[1]) return waitTime(seconds);
  return `${waitTime(seconds)} ${waitTime(seconds % large[1])}`;
}

/** Formats a duration with at most two units: "45 s", "6 min 12 s" or "25 h 4 min". */
export function duration(seconds: number): string {
  const isLong = Math.round(seconds) >= 3600;
  const [large, small] = isLong ? (["hours", "minutes"] as const) : (["minutes", "seconds"] as const);
  const total = Math.max(0, Math.round(isLong ? seconds / 60 : seconds));
  const [first, rest] = [
    tStaff(`wait.${large}`, { count: Math.floor(total / 60) }),
    tStaff(`wait.${small}`, { count: total % 60 }),
  ];
  if (total < 60) return rest;
  return total % 60 ? `${first} ${rest}` : first;
}
