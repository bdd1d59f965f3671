/** Bulk actions. Each conversation gets its own ordinary request, so the server checks and decides each one. */

import { signal } from "@preact/signals";
import type { InboxEntry, ProblemDetails } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { agentName, tagTitle } from "../../staff/choices.ts";
import { callStaff, me, retryStaff } from "../../staff/index.ts";
import { problemText } from "../../staff/requests.ts";
import { clock, Problem, uid } from "../../transport/index.ts";
import type { Invitee } from "../collaboration/invitees.ts";
import { tInbox as t } from "./i18n.ts";

/** Resolves to the text of its result. */
export type Action = (entry: InboxEntry, selectedAt: number) => Promise<string | Undoable>;

/** The result of a completion that can still be undone. */
interface Undoable {
  text: string;
}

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

/** The page has left a conversation out. The message is the reason. */
export class Skipped extends Error {}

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
async function seqAt(entry: InboxEntry, time: number): Promise<number> {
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
const undo: Action = async (entry) => {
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

/** A search result lacks the current state of its conversation. */
export const onCurrent =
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

export function explain(problem: ProblemDetails): string {
  const { code } = problem;
  if (code === "unread_messages") return t("failed.unread");
  if (code === "not_assigned" || code === "not_in_session") return t("failed.notYours");
  if (code === "session_closed" || code === "session_stopped") return t("failed.ended");
  return code === "no_target" ? t("failed.target") : staffErrorText(problem);
}

export const failureText = (problem: unknown): string =>
  problem instanceof Skipped ? problem.message : problemText(problem, explain);

interface Result {
  entry: InboxEntry;
  isDone: boolean;
  text: string;
  isUndoable?: boolean;
}

/** An undo races the close of each conversation. */
const UNDONE_AT_ONCE = 4;

/** The selection, and the results of the last action on it. */
export class Bulk {
  readonly selected = signal<readonly string[]>([]);
  readonly results = signal<readonly Result[]>([]);
  /** The number of conversations of the last action. */
  readonly total = signal(0);

  /** The rows that were selected before a reload. The list may no longer have them. */
  restored: readonly InboxEntry[] = [];

  private running: Promise<unknown> = Promise.resolve();
  /** When the selection began, or the last action on it did. */
  private selectedAt = 0;
  /** The `seq` of each row when it was selected. A list may reload meanwhile, and nobody reads such a row again. */
  private readonly seen = new Map<string, number>();
  private readonly rows: () => readonly InboxEntry[];

  constructor(rows: () => readonly InboxEntry[]) {
    this.rows = rows;
  }

  get isRunning(): boolean {
    return this.results.value.length < this.total.value;
  }

  clear(): void {
    this.restored = [];
    this.selected.value = [];
    if (!this.isRunning) this.total.value = 0;
  }

  select(sessions: string[], isOn: boolean): void {
    const [changed, before] = [new Set(sessions), new Set(this.selected.value)];
    if (before.size === 0) {
      this.selectedAt = clock.now();
      this.seen.clear();
    }
    for (const { session, seq } of this.rows()) if (changed.has(session) && !before.has(session)) this.seen.set(session, seq);
    const others = this.selected.value.filter((session) => !changed.has(session));
    this.selected.value = isOn ? [...others, ...sessions] : others;
  }

  restore(entries: readonly InboxEntry[]): void {
    this.restored = entries;
    this.selected.value = entries.map(({ session }) => session);
  }

  asSelected(entry: InboxEntry): InboxEntry {
    return { ...entry, seq: this.seen.get(entry.session) ?? entry.seq };
  }

  /** In list order, so that limited capacity goes to the longest waits. Those that fail stay selected. */
  run(entries: readonly InboxEntry[], action: Action, atOnce = 1): Promise<unknown> {
    this.results.value = [];
    this.total.value = entries.length;
    const remaining = entries.map((entry) => this.asSelected(entry)).values();
    const { selectedAt } = this;
    // The results name each skipped row, so a second try goes by what the list shows then.
    this.seen.clear();
    this.selectedAt = clock.now();
    this.running = Promise.all(
      Array.from({ length: atOnce }, () => this.runEach(remaining, (entry) => action(entry, selectedAt))),
    );
    return this.running;
  }

  /** Ends the action after its current conversation. The others stay selected. */
  stop(): void {
    this.total.value = Math.min(this.total.value, this.results.value.length + 1);
  }

  /** Stops the action, and takes it back. The latest come first, because they have not closed yet. */
  async undo(): Promise<void> {
    this.stop();
    await this.running;
    const entries = this.results.value.filter(({ isUndoable }) => isUndoable).map(({ entry }) => entry);
    if (entries.length > 0) await this.run(entries.reverse(), undo, UNDONE_AT_ONCE);
  }

  private async runEach(entries: Iterable<InboxEntry>, action: (entry: InboxEntry) => ReturnType<Action>): Promise<void> {
    for (const entry of entries) {
      if (!this.isRunning) return;
      const result = await action(entry).then(
        (done): Result =>
          typeof done === "string" ? { entry, isDone: true, text: done } : { entry, isDone: true, ...done, isUndoable: true },
        (problem): Result => ({ entry, isDone: false, text: failureText(problem) }),
      );
      this.results.value = [...this.results.value, result];
      if (result.isDone) this.select([entry.session], false);
    }
  }
}
