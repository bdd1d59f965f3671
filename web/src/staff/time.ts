/** The time on staff pages: the server's, once a second. It stands still while the server is not heard, so that no figure pretends. */

import { signal } from "@preact/signals";
import { tStaff } from "../i18n/staff.ts";
import { clock } from "../transport/index.ts";

/** Milliseconds of silence after which what a page shows is no longer called current. */
const CURRENT = 5000;

/** Milliseconds; moves once a second while the page is current. */
export const now = signal(clock.now());
export const isCurrent = signal(true);
/** When the server was heard last, by its own clock. */
export const asOf = signal(clock.now());

/** Follows `heard`, the moment of the last frame by our clock. Returns how to end that. */
export function keepTime(lastReceivedAt: () => number): () => void {
  const began = Date.now();
  const beat = () => {
    const last = lastReceivedAt();
    // A page that has just been opened has lost nothing yet.
    isCurrent.value = Date.now() - (last || began) < CURRENT;
    if (last) asOf.value = last + clock.skew;
    if (isCurrent.value) now.value = clock.now();
  };
  beat();
  const timer = setInterval(beat, 1000);
  return () => clearInterval(timer);
}

/** Seconds from `since` until now. */
export const secondsSince = (since: string): number => Math.max(0, Math.floor((now.value - Date.parse(since)) / 1000));

const WAIT_UNITS = [
  ["days", 86_400],
  ["hours", 3600],
  ["minutes", 60],
] as const;

/** "45 s", "12 min", "2 h" or "3 d". A wait always has a unit, so that it does not look like a time of day. */
export function waitTime(seconds: number): string {
  const [unit, size] = WAIT_UNITS.find(([, size]) => seconds >= size) ?? (["seconds", 1] as const);
  return tStaff(`wait.${unit}`, { count: Math.max(0, Math.floor(seconds / size)) });
}

/** A measured time, rounded to two units: "45 s", "6 min 12 s" or "25 h 4 min". */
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
