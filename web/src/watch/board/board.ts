/** The board as the server tells it, and what a supervisor wants to know of it: who waits longest, where nobody is, who has room. Pure. */

import type { AgentRow, OpenRow, QueueRow } from "../../api/index.ts";

/** Where people wait longest; then where nobody could take them; then where most wait. */
export function worstFirst(queues: readonly QueueRow[]): QueueRow[] {
  const since = ({ longest_since: at }: QueueRow) => (at ? Date.parse(at) : Number.POSITIVE_INFINITY);
  const alone = ({ waiting, ready }: QueueRow) => (waiting > 0 && ready === 0 ? 0 : 1);
  const order = (a: QueueRow, b: QueueRow) => (since(a) === since(b) ? 0 : since(a) - since(b));
  return [...queues].sort(
    (a, b) => order(a, b) || alone(a) - alone(b) || b.waiting - a.waiting || a.queue.localeCompare(b.queue),
  );
}

/** A closed conversation without an agent only waits for its survey, which is no work for the team. */
export const isActive = ({ state, agent }: OpenRow): boolean => state === "online" || !!agent;

export type Group = "look" | "room" | "full" | "away";

/**
 * Agents by what they can take. Who has conversations and is not signed in needs a look: their customers talk to nobody. Who is
 * signed out and has none is left out.
 */
export function groups(agents: readonly AgentRow[]): Map<Group, AgentRow[]> {
  const out = new Map<Group, AgentRow[]>([
    ["look", []],
    ["room", []],
    ["full", []],
    ["away", []],
  ]);
  for (const agent of agents) {
    const group = groupOf(agent);
    if (group) out.get(group)?.push(agent);
  }
  for (const list of out.values()) list.sort((a, b) => a.nick.localeCompare(b.nick));
  return out;
}

/** The capacity in use. A node of the previous release reports only the number of conversations. */
export const loadOf = ({ load, busy }: AgentRow): number => load ?? busy;

function groupOf(row: AgentRow): Group | null {
  const { state, busy, capacity } = row;
  if (state === "signed_out" || state === "unknown") return busy > 0 ? "look" : null;
  if (state === "not_ready") return "away";
  return loadOf(row) < capacity ? "room" : "full";
}
