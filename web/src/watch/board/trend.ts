/**
 * Records the number of waiting customers in each queue, per minute, for the last hour. The page collects the
 * samples itself, so the trend has gaps for the minutes in which the page was closed.
 */

import { signal } from "@preact/signals";
import type { QueueRow } from "../../api/index.ts";
import type { Store } from "../../transport/index.ts";

export const SPAN_MINUTES = 60;
const MINUTE_MS = 60_000;

/** The highest number of waiting customers, keyed by queue and then by the minute since the Unix epoch. */
export type Trend = Record<string, Record<number, number>>;

/** Adds the board's current numbers to the trend, and drops samples that are older than an hour. */
export function addSample(trend: Trend, queues: readonly QueueRow[], at: number): Trend {
  const minute = Math.floor(at / MINUTE_MS);
  const next: Trend = {};
  for (const { queue, waiting } of queues) {
    const kept = Object.entries(trend[queue] ?? {}).filter(([known]) => Number(known) > minute - SPAN_MINUTES);
    next[queue] = { ...Object.fromEntries(kept), [minute]: Math.max(waiting, trend[queue]?.[minute] ?? 0) };
  }
  return next;
}

/**
 * Returns a queue's sample for each minute of the last hour, oldest first. A minute without a sample is
 * undefined.
 */
export function samplesOf(trend: Trend, queue: string, at: number): (number | undefined)[] {
  const first = Math.floor(at / MINUTE_MS) - SPAN_MINUTES + 1;
  return Array.from({ length: SPAN_MINUTES }, (_, minute) => trend[queue]?.[first + minute]);
}

/** This tab's trend, which survives a reload. */
export class Trends {
  readonly trend = signal<Trend>({});
  private readonly store: Store;

  constructor(store: Store) {
    this.store = store;
    this.trend.value = store.get<Trend>("trend") ?? {};
  }

  add(queues: readonly QueueRow[], at: number): void {
    this.trend.value = addSample(this.trend.peek(), queues, at);
    this.store.set("trend", this.trend.value);
  }
}
