/** Groups and sorts the agent's live chats for the list. Pure. */

import { computed, type ReadonlySignal } from "@preact/signals";
import type { Facts } from "./facts.ts";

/**
 * The sections of the list, from top to bottom. `filing` holds the chats in wrap-up: the chat has ended, but
 * the agent has not completed it yet.
 */
export const PARTS = ["waiting", "answered", "filing", "finished"] as const;
export type Part = (typeof PARTS)[number];
export type Order = Record<Part, readonly string[]>;

export interface Placed {
  session: string;
  facts: Facts;
}

export function partOf({ phase, since }: Facts): Part {
  if (phase === "done") return "finished";
  if (phase === "wrap-up") return "filing";
  return since || phase === "taking" ? "waiting" : "answered";
}

/**
 * The sort order of each section. The longest wait comes first among waiting chats, and the most recent chat
 * comes first among answered and completed chats.
 */
const BY: Record<Part, (a: Facts, b: Facts) => number> = {
  waiting: (a, b) => compare(a.since ?? "~", b.since ?? "~"),
  answered: (a, b) => compare(b.last?.at ?? "", a.last?.at ?? ""),
  filing: (a, b) => compare(a.last?.at ?? "", b.last?.at ?? ""),
  finished: (a, b) => compare(b.doneAt, a.doneAt),
};

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

export function arrange(all: readonly Placed[]): Order {
  const part = (name: Part) =>
    all
      .filter(({ facts }) => partOf(facts) === name)
      .sort((a, b) => BY[name](a.facts, b.facts))
      .map(({ session }) => session);
  return { waiting: part("waiting"), answered: part("answered"), filing: part("filing"), finished: part("finished") };
}

/**
 * Returns a signal that keeps the same object until the order changes, so that the list does not render again
 * for every event.
 */
export function steady(next: () => Order): ReadonlySignal<Order> {
  let last: Order | undefined;
  return computed(() => {
    const order = next();
    const isSame = last && PARTS.every((part) => String(order[part]) === String(last?.[part]));
    last = isSame && last ? last : order;
    return last;
  });
}

/**
 * Keeps the rows in their `shown` order, so that they do not move while the user is about to click. Rows that
 * are missing from `next` are dropped, and new rows are appended.
 */
export function hold(shown: Order, next: Order): Order {
  const there = new Set(PARTS.flatMap((part) => next[part]));
  const known = new Set(PARTS.flatMap((part) => shown[part]));
  const part = (name: Part) => [
    ...shown[name].filter((session) => there.has(session)),
    ...next[name].filter((session) => !known.has(session)),
  ];
  return { waiting: part("waiting"), answered: part("answered"), filing: part("filing"), finished: part("finished") };
}
