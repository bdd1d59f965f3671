/**
 * The wait limit: the time after which the page highlights a customer's wait as too long. The browser stores
 * the limit that the supervisor chooses. The URL's `waitLimit` parameter overrides the stored value.
 */

import { computed, signal } from "@preact/signals";
import { Store } from "../transport/index.ts";
import { urlQuery } from "./address.ts";
import { now } from "./time.ts";

export const WAIT_LIMIT_CHOICES = [30, 60, 120, 300, 600, 1800];

const store = new Store("localStorage", "holdfast.watch.");
const chosen = signal(store.get<number>("limit") ?? 120);

/** The active limit, in seconds. */
export const waitLimit = computed(() => {
  const fromUrl = Number(urlQuery.value["limit"]);
  return fromUrl > 0 ? fromUrl : chosen.value;
});

export function setWaitLimit(seconds: number): void {
  chosen.value = seconds;
  store.set("limit", seconds);
}

export type Heat = "" | "warm" | "hot";

/** The urgency of a wait: `warm` (amber) from two thirds of the limit, and `hot` (red) from the limit. */
export function heat(seconds: number, limitSeconds: number): Heat {
  if (seconds >= limitSeconds) return "hot";
  return seconds >= (limitSeconds * 2) / 3 ? "warm" : "";
}

/** Returns the length and urgency of a wait. `part` is the length as a fraction of the limit. */
export function waitOf(since: string | null | undefined): { seconds: number; part: number; heat: Heat } {
  if (!since) return { seconds: 0, part: 0, heat: "" };
  const seconds = Math.max(0, Math.floor((now.value - Date.parse(since)) / 1000));
  return { seconds, part: Math.min(1, seconds / waitLimit.value), heat: heat(seconds, waitLimit.value) };
}
