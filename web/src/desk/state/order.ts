/** Pure functions that group and sort the agent's live chats for the list. */

import { computed, type ReadonlySignal } from "@preact/signals";
import type { Facts } from "./facts.ts";

/**
 * The sections of the list, from top to bottom. The section `filing` holds the chats in wrap-up. These chats
 * have ended, and the agent still has to mark them as complete.
 */
export const PARTS = ["waiting", "answered", "filing", "finished"] as const;
export type Part = (typeof PARTS)[number];
export type Order = Record<Part, readonly string[]>;

export interface ChatFacts {
  session: string;
  facts: Facts;
}

export function partOf({ phase, since }: Facts): Part {
  if (phase === "done") return "finished";
  if (phase === "wrap-up") return "filing";
  return since || phase === "taking" ? "waiting" : "answered";
}

/**
 * The sort order of each section. Waiting chats are sorted by waiting time, longest first. Answered and
 * completed chats are sorted newest first.
 */
const COMPARATORS: Record<Part, (a: Facts, b: Facts) => number> = {
  waiting: (a, b) => compare(a.since ?? "~", b.since ?? "~"),
  answered: (a, b) => compare(b.last?.at ?? "", a.last?.at ?? ""),
  filing: (a, b) => compare(a.last?.at ?? "", b.last?.at ?? ""),
  finished: (a, b) => compare(b.doneAt, a.doneAt),
};

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

export function sortIntoParts(all: readonly ChatFacts[]): Order {
  const part = (name: Part) =>
    all
      .filter(({ facts }) => partOf(facts) === name)
      .sort((a, b) => COMPARATORS[name](a.facts, b.facts))
      .map(({ session }) => session);
  return { waiting: part("waiting"), answered: part("answered"), filing: part("filing"), finished: part("finished") };
}

/**
 * Returns a signal whose value changes only when the order changes. The list then does not re-render for
 * every event.
 */
export function stableOrderSignal(next: () => Order): ReadonlySignal<Order> {
  let last: Order | undefined;
  return computed(() => {
    const order = next();
    const isSame = last && PARTS.every((part) => String(order[part]) === String(last?.[part]));
    last = isSame && last ? last : order;
    return last;
  });
}

/**
 * Merges the new order (`next`) into the displayed order (`shown`) without reordering rows, because the user
 * may be about to click a row. Drops the rows that are not in the new order, and appends new rows.
 */
export function mergeKeepingOrder(shown: Order, next: Order): Order {
  const current = new Set(PARTS.flatMap((part) => next[part]));
  const known = new Set(PARTS.flatMap((part) => shown[part]));
  const part = (name: Part) => [
    ...shown[name].filter((session) => current.has(session)),
    ...next[name].filter((session) => !known.has(session)),
  ];
  return { waiting: part("waiting"), answered: part("answered"), filing: part("filing"), finished: part("finished") };
}
