/**
 * Bulk replies and snoozes. Such a run is kept in the tab's storage until it ends, so a reload continues it. Its
 * request ids derive from the run and the conversation, so the server stores each request once.
 */

import type { Event, InboxEntry, StandardResponse, WholeEmail } from "../../api/index.ts";
import { addressesIn, isAddress, REPLY_CC } from "../../channels/email.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { channelOf } from "../../staff/choices.ts";
import { me, retryStaff } from "../../staff/index.ts";
import { stepLabel, stepsOf } from "../../staff/macros/steps.ts";
import { Problem, request, uid, withRetry } from "../../transport/index.ts";
import { withChoices } from "../responses/choices.ts";
import { fieldsOf } from "../responses/steps.ts";
import type { Desk } from "../state/desk.ts";
import { requireUnchanged, unsnooze } from "./actions.ts";
import { failureText, Skipped } from "./bulk.ts";
import { isQueuedChat } from "./entries.ts";
import { tInbox as t } from "./i18n.ts";

export const RUN_ENTRIES_MAX = 200;
/** A response is found by a search for its name, in which others may rank higher. */
const RESPONSE_SEARCH_LIMIT = 50;

/** `texts` has the typed text for each language of the selection. */
export type Plan = { texts: Record<string, string> } | { response: string } | { due: string };

/**
 * `chosen` replaces the conversation's language for this reply. A queued chat has `selectedSeq`, because its `seq`
 * is read later, when the dialog opens.
 */
export type Recipient = InboxEntry & { chosen?: string; selectedSeq?: number };

interface Run {
  id: string;
  plan: Plan;
  sessions: string[];
}

interface Outcome {
  text: string;
  /** The `seq` of the snooze. */
  parked?: number;
}

interface StoredRow {
  entry: InboxEntry;
  result?: Outcome & { isDone: boolean };
}

type Owner = Pick<Desk, "agent" | "bulk" | "tab">;

/** Signing out deletes the keys that start with `session.`, and an erasure those of its conversation. */
const RUN_KEY = "session.bulk.run";
export const TYPED_KEY = "session.bulk.typed";
const rowKey = (session: string) => `session.${session}.draft.bulk`;

/** "de" for "de-AT"; empty if it is unknown. */
export const languageOf = ({ chosen, language = "" }: { chosen?: string; language?: string }): string =>
  (chosen || language).toLowerCase().replace(/[-_].*/, "");

export const canSnooze = ({ inbox, status }: InboxEntry): boolean => !!inbox && (status === "open" || status === "parked");
export const canReply = (entry: InboxEntry): boolean => canSnooze(entry) || isQueuedChat(entry);

/** The response as this conversation's customer gets it. */
export async function renderResponse({ session, chosen }: Recipient, name: string): Promise<StandardResponse> {
  const query = { session, q: name, limit: RESPONSE_SEARCH_LIMIT, ...(chosen && { language: chosen }) };
  const { responses } = await retryStaff("GET /v1/responses", { query });
  const response = responses.find((one) => one.name === name);
  if (!response) throw new Skipped(t("failed.response"));
  return response;
}

async function eventsOf({ session }: InboxEntry): Promise<Event[]> {
  const events: Event[] = [];
  for (let from = 0, more = true; more;) {
    const page = await retryStaff("GET /v1/sessions/{session}/events", { path: { session }, query: { from } });
    events.push(...page.events);
    [from, more] = [page.next, page.more];
  }
  return events;
}

/** A reply without the conversation's Cc would remove it. */
function ccOf(events: readonly Event[]): string[] {
  let cc: string | undefined;
  for (const event of events) {
    if (event.type === "created") cc = event.data?.[REPLY_CC];
    if (event.type === "data") cc = event.removed?.includes(REPLY_CC) ? "" : (event.set?.[REPLY_CC] ?? cc);
  }
  return addressesIn(cc).filter(isAddress);
}

/** One request, of which the server stores all parts or none. */
async function reply(entry: Recipient, id: string, { name, text, content, file, effects }: StandardResponse): Promise<string> {
  // Any other step would cost a queued chat its position.
  const steps = stepsOf(effects).filter(({ kind }) => entry.inbox || kind === "add" || kind === "remove");
  if (!text && !file && steps.length === 0) throw new Skipped(t("failed.live"));
  const isEmail = channelOf(entry.channel ?? "")?.kind === "email";
  const events = isEmail || !entry.inbox ? await eventsOf(entry) : [];
  const whole = withChoices(text, content);
  // A queued chat looks the same after a reply. A later event may be this run's attempt before a reload.
  const isSame = (event: Event) => event.type === "message" && event.seq <= entry.seq && event.text === whole;
  if (!entry.inbox && events.some(isSame)) throw new Skipped(t("failed.same"));
  const fields: WholeEmail = {
    text: whole,
    after: entry.selectedSeq ?? entry.seq,
    unless_answered: true,
    bulk: true,
    ...(file && { response: name }),
    ...(isEmail ? { cc: ccOf(events) } : content && { content }),
    ...fieldsOf(steps),
  };
  const form = new FormData();
  form.append(isEmail ? "email" : "message", JSON.stringify(fields));
  const options = { path: { session: entry.session }, header: { "Idempotency-Key": id }, file: form as unknown as Blob };
  const token = me.peek()?.token;
  await withRetry(() => request("POST /v1/sessions/{session}/messages", { ...options, token })).catch((problem) => {
    // The attempt before a reload was stored, and the rendered text has changed since.
    if (!(problem instanceof Problem && problem.code === "message_id_reused")) throw problem;
  });
  return [(text || file) && t("done.replied"), ...steps.map(stepLabel)].filter(Boolean).join(" · ");
}

async function perform({ id: run, plan }: Run, entry: InboxEntry, agent: string): Promise<Outcome> {
  const { session, seq: after } = entry;
  const id = `${run}-${session}`;
  if (!("due" in plan ? canSnooze : canReply)(entry))
    throw new Skipped(t(["closed", "follow_up"].includes(entry.status) ? "failed.ended" : "failed.live"));
  if ("response" in plan) return { text: await reply(entry, id, await renderResponse(entry, plan.response)) };
  if ("texts" in plan) return { text: await reply(entry, id, { name: "", text: plan.texts[languageOf(entry)] ?? "" }) };
  await withRetry(() => requireUnchanged(entry, agent));
  const { seq } = await retryStaff("POST /v1/sessions/{session}/park", { path: { session }, body: { id, after, due: plan.due } });
  return { text: t("done.snoozed", { due: dayAndTime(plan.due) }), parked: seq };
}

async function executeRun(owner: Owner, run: Run, rows: StoredRow[]): Promise<void> {
  const { agent, bulk, tab } = owner;
  const isSignedIn = () => me.peek()?.agent === agent;
  const attempt = async (entry: InboxEntry): Promise<Outcome & { isDone: boolean }> => {
    const result = await perform(run, entry, agent).then(
      (outcome) => ({ isDone: true, ...outcome }),
      (problem) => ({ isDone: false, text: failureText(problem) }),
    );
    if (!isSignedIn()) bulk.stop();
    else if (tab.get(rowKey(entry.session))) tab.set(rowKey(entry.session), { entry, result });
    return result;
  };
  const snoozes = new Map<string, number>();
  const undo = async (entry: InboxEntry) => {
    await unsnooze(entry, snoozes.get(entry.session) as number);
    return entry.status === "parked" ? t("done.restored") : t("done.undone");
  };
  await bulk.run(
    rows.map(({ entry }) => entry),
    async (entry) => {
      const { isDone, text, parked } = rows.find((row) => row.entry.session === entry.session)?.result ?? (await attempt(entry));
      if (!isDone) throw new Skipped(text);
      if (!parked) return text;
      snoozes.set(entry.session, parked);
      return { text, undo };
    },
  );
  // After a sign-in has expired, the next one continues the run.
  if (!isSignedIn()) return;
  forgetRun(owner);
  if ("texts" in run.plan && bulk.selected.peek().length === 0) tab.remove(TYPED_KEY);
}

export function startRun(owner: Owner, entries: readonly InboxEntry[], plan: Plan): Promise<void> {
  const rows = entries.map((entry) => ({ entry: owner.bulk.asSelected(entry) }));
  // A request id has at most 64 characters.
  const run = { id: uid().slice(0, 16), plan, sessions: entries.map(({ session }) => session) };
  for (const row of rows) owner.tab.set(rowKey(row.entry.session), row);
  owner.tab.set(RUN_KEY, run);
  return executeRun(owner, run, rows);
}

/** Continues the run that a reload has interrupted, and resolves to whether there was one. */
export async function continueRun(owner: Owner): Promise<boolean> {
  const run = owner.tab.get<Run>(RUN_KEY);
  if (!run || owner.bulk.isRunning) return false;
  const rows = run.sessions.flatMap((session) => owner.tab.get<StoredRow>(rowKey(session)) ?? []);
  owner.bulk.restore(rows.map(({ entry }) => entry));
  await executeRun(owner, run, rows);
  return true;
}

export function forgetRun({ tab }: Owner): void {
  for (const session of tab.get<Run>(RUN_KEY)?.sessions ?? []) tab.remove(rowKey(session));
  tab.remove(RUN_KEY);
}
