/** Sorts and groups the queues and agents of the server's board. Pure. */

import type { AgentRow, OpenRow, QueueRow } from "../../api/index.ts";

/**
 * Sorts queues by their longest wait. Among queues with equal waits, those without a ready agent come first,
 * and then those with the most waiting customers.
 */
export function worstFirst(queues: readonly QueueRow[]): QueueRow[] {
  const since = ({ longest_since: at }: QueueRow) => (at ? Date.parse(at) : Number.POSITIVE_INFINITY);
  const alone = ({ waiting, ready }: QueueRow) => (waiting > 0 && ready === 0 ? 0 : 1);
  const order = (a: QueueRow, b: QueueRow) => (since(a) === since(b) ? 0 : since(a) - since(b));
  return [...queues].sort(
    (a, b) => order(a, b) || alone(a) - alone(b) || b.waiting - a.waiting || a.queue.localeCompare(b.queue),
  );
}

/**
 * Whether a conversation is still work for the team. Returns false for a closed conversation without an
 * agent, which only waits for the customer to answer a survey.
 */
export const isActive = ({ state, agent }: OpenRow): boolean => state === "online" || !!agent;

export type Group = "look" | "room" | "full" | "away";

/**
 * Groups agents by availability. The `look` group needs a supervisor's attention: its agents are signed out
 * but still have conversations, which nobody is answering. Other signed-out agents are omitted.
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

/**
 * How much of the agent's capacity is in use. A node of the previous release does not report `load`, so the
 * number of conversations is used instead.
 */
export const loadOf = ({ load, busy }: AgentRow): number => load ?? busy;

function groupOf(row: AgentRow): Group | null {
  const { state, busy, capacity } = row;
  if (state === "signed_out" || state === "unknown") return busy > 0 ? "look" : null;
  if (state === "not_ready") return "away";
  return loadOf(row) < capacity ? "room" : "full";
}
