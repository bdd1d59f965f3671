/** Bulk actions. Each conversation gets its own ordinary request, so the server checks and decides each one. */

import type { InboxEntry } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { agentName, tagTitle } from "../../staff/choices.ts";
import { callStaff, me, retryStaff } from "../../staff/index.ts";
import { clock, Problem, uid } from "../../transport/index.ts";
import type { Invitee } from "../collaboration/invitees.ts";
import { type Action, Skipped } from "./bulk.ts";
import { tInbox as t } from "./i18n.ts";

/** The events that are searched for a message since the selection. */
const RECENT_EVENTS = 50;

const request = <Body>({ session }: InboxEntry, body: Body) => ({ path: { session }, body: { id: uid(), ...body } });

export const take: Action = async (entry) => {
  await retryStaff("POST /v1/sessions/{session}/pull", request(entry, entry.agent ? { from: entry.agent } : {}));
  return t("done.taken");
};

/** The list does not reload during a selection, so a colleague may have accepted the conversation since. */
export async function requireUnchanged({ session, status, agent, readable }: InboxEntry, except?: string): Promise<void> {
  if (!readable || status === "follow_up") return;
  const current = await callStaff("GET /v1/inbox/{session}", { path: { session } });
  const isTaken = (current.status === "active" || (current.inbox && current.agent)) && ![agent, except].includes(current.agent);
  if (isTaken) throw new Skipped(t("failed.taken", { name: isolate(agentName(current.agent ?? "")) }));
  if (status === "parked" && (current.status === "waiting" || current.status === "open")) throw new Skipped(t("failed.woken"));
}

/** Resolves to false for a live chat, which cannot be parked. */
async function moveToWorkbin(entry: InboxEntry, agent: string, keepMs: number): Promise<boolean> {
  const kept = keepMs ? { due: new Date(clock.now() + keepMs).toISOString() } : null;
  const parking = entry.status === "parked" ? await parkingOf(entry) : kept;
  if (!parking) return false;
  try {
    await retryStaff("POST /v1/sessions/{session}/park", request(entry, { ...parking, workbin: `agent:${agent}` }));
    return true;
  } catch (problem) {
    // A supervisor can be an assignee, but has no workbin.
    if (problem instanceof Problem && (problem.code === "not_async" || (entry.inbox && problem.code === "no_target")))
      return false;
    throw problem;
  }
}

/** With `keepMs`, a conversation waits that long in the agent's workbin. Otherwise any agent may get it. */
export const assign =
  ({ target, label }: Invitee, keepMs: number): Action =>
  async (entry) => {
    const name = isolate(label);
    await requireUnchanged(entry);
    // A transfer would end a snooze.
    const mayPark = !entry.inbox || entry.status === "parked";
    if ("agent" in target && mayPark && (await moveToWorkbin(entry, target.agent, keepMs)))
      return t(entry.inbox ? "done.assigned" : "done.moved", { name });
    await retryStaff("POST /v1/sessions/{session}/transfer", request(entry, target));
    return t("agent" in target ? (entry.inbox ? "done.assigned" : "done.offered") : "done.transferred", { name });
  };

export const addTag =
  (tag: string): Action =>
  async (entry) => {
    await retryStaff("POST /v1/sessions/{session}/tags", request(entry, { add: [tag] }));
    return t("done.tagged", { name: tagTitle(tag) });
  };

/** The last event up to this time. The rows of live chats and search results have no `seq`. */
export async function seqAt(entry: InboxEntry, time: number): Promise<number> {
  const { seq } = await stateOf(entry);
  const options = { path: { session: entry.session }, query: { from: Math.max(0, seq - RECENT_EVENTS) } };
  const { events } = await callStaff("GET /v1/sessions/{session}/events", options);
  return (events.find(({ at }) => Date.parse(at) > time)?.seq ?? seq + 1) - 1;
}

/** Resolves to whether it can be undone. */
async function conclude(entry: InboxEntry, selectedAt: number, body: { disposition?: string; spam?: boolean }): Promise<boolean> {
  await requireUnchanged(entry);
  const [undoable, after] = [!!entry.inbox, entry.seq || (await seqAt(entry, selectedAt))];
  await retryStaff("POST /v1/sessions/{session}/conclude", request(entry, { ...body, after, ...(undoable && { undoable }) }));
  return undoable;
}

export const close =
  (disposition: string): Action =>
  async (entry, selectedAt) => {
    if (entry.status === "follow_up") {
      await retryStaff("POST /v1/follow-ups/{session}/dismiss", { path: { session: entry.session } });
      return t("done.dismissed");
    }
    if (await conclude(entry, selectedAt, disposition ? { disposition } : {})) return { text: t("done.closed") };
    const state = await stateOf(entry).catch(() => null);
    return t(state?.state === "online" ? "done.left" : "done.closed");
  };

export const markSpam: Action = async (entry, selectedAt) => {
  if (entry.status === "follow_up") return close("")(entry, selectedAt);
  return (await conclude(entry, selectedAt, { spam: true })) ? { text: t("done.spam") } : t("done.spam");
};

/** After the close, the thread's next conversation takes its place, with the same assignee or queue. */
export const undo: Action = async (entry) => {
  try {
    await retryStaff("POST /v1/sessions/{session}/pull", request(entry, {}));
  } catch (problem) {
    if (!(problem instanceof Problem && problem.code === "already_closed")) throw problem;
    const options = { path: { session: entry.session }, header: { "Idempotency-Key": uid() }, body: {} };
    const { session } = await retryStaff("POST /v1/records/{session}/reopen", options);
    const target = entry.agent ? { agent: entry.agent } : entry.queue && { queue: entry.queue };
    if (target && entry.agent !== me.peek()?.agent)
      await retryStaff("POST /v1/sessions/{session}/transfer", request({ ...entry, session }, target));
  }
  return t("done.undone");
};

/** `seq` is the event that snoozed it. The server restores what that replaced. */
export async function unsnooze({ session }: InboxEntry, seq: number): Promise<void> {
  try {
    await retryStaff("POST /v1/sessions/{session}/messages/{seq}/retract", { path: { session, seq }, body: { id: uid() } });
  } catch (problem) {
    const isOver = problem instanceof Problem && (problem.code === "not_allowed" || problem.code === "not_in_session");
    throw isOver ? new Skipped(t("failed.changed")) : problem;
  }
}

/** A search result lacks the current state of its conversation. */
export const withCurrentEntry =
  (action: Action): Action =>
  async ({ session, seq }, selectedAt) =>
    action({ ...(await callStaff("GET /v1/inbox/{session}", { path: { session } })), seq }, selectedAt);

const stateOf = ({ session }: InboxEntry) => callStaff("GET /v1/sessions/{session}", { path: { session } });

/** Null if it has woken since the list was read: parking it again would hide the customer's message. */
async function parkingOf(entry: InboxEntry) {
  const { seq: after } = await stateOf(entry);
  const { parked } = await callStaff("GET /v1/records/{session}", { path: { session: entry.session } });
  return parked && Date.parse(parked.due) > clock.now() ? { after, due: parked.due, on_due: parked.on_due } : null;
}
