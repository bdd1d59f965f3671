/** The time on staff pages: the server's, once a second. It stands still while the server is not heard, so that no figure pretends. */

import { signal } from "@preact/signals";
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
