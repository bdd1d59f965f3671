/** How many waited in each queue, minute by minute, for as long as this page has seen it: one hour at most. */

import { signal } from "@preact/signals";
import type { QueueRow } from "../../api/index.ts";
import type { Store } from "../../transport/index.ts";

/** Minutes that are kept. */
export const SPAN = 60;
const MINUTE = 60_000;

/** The most that waited in a minute, by the minute's number since 1970. */
export type Trend = Record<string, Record<number, number>>;

/** With what the board says now. What is older than an hour is forgotten. Pure. */
export function grow(trend: Trend, queues: readonly QueueRow[], at: number): Trend {
  const minute = Math.floor(at / MINUTE);
  const next: Trend = {};
  for (const { queue, waiting } of queues) {
    const kept = Object.entries(trend[queue] ?? {}).filter(([known]) => Number(known) > minute - SPAN);
    next[queue] = { ...Object.fromEntries(kept), [minute]: Math.max(waiting, trend[queue]?.[minute] ?? 0) };
  }
  return next;
}

/** One number for each minute of the last hour, the newest last; undefined while the page did not look. Pure. */
export function minutes(trend: Trend, queue: string, at: number): (number | undefined)[] {
  const first = Math.floor(at / MINUTE) - SPAN + 1;
  return Array.from({ length: SPAN }, (_, minute) => trend[queue]?.[first + minute]);
}

/** The trend of this page; it outlives a reload. */
export class Trends {
  readonly trend = signal<Trend>({});
  private readonly store: Store;

  constructor(store: Store) {
    this.store = store;
    this.trend.value = store.get<Trend>("trend") ?? {};
  }

  add(queues: readonly QueueRow[], at: number): void {
    this.trend.value = grow(this.trend.peek(), queues, at);
    this.store.set("trend", this.trend.value);
  }
}
