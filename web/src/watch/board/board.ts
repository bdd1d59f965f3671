/** Pure functions that sort and group the queues and agents on the supervisor's board. */

import type { AgentRow, OpenRow, QueueRow } from "../../api/index.ts";

/**
 * Sorts queues by their longest wait. In a tie, a queue without a ready agent comes first. Remaining ties are
 * broken by the number of waiting customers.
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
 * Whether the team still has to work on a conversation. Returns false for a closed conversation that has no
 * agent. Such a conversation only waits for the customer to answer a survey.
 */
export const isActive = ({ state, agent }: OpenRow): boolean => state === "online" || !!agent;

export type Group = "look" | "room" | "full" | "away";

/**
 * Groups agents by availability. The `look` group needs a supervisor's attention: its agents have signed out
 * and left conversations unattended. Other signed-out agents are omitted.
 */
export function groupAgents(agents: readonly AgentRow[]): Map<Group, AgentRow[]> {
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
