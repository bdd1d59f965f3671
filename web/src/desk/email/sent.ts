/** What becomes of a draft that has left its composer: it is sent, returned by undo, or moved by a merge. */

import { effect } from "@preact/signals";
import { tChannel } from "../../channels/i18n.ts";
import { viewOf } from "../../channels/timeline/view.ts";
import { filesIn, sweepFiles } from "../../staff/draftFiles.ts";
import type { Step } from "../../staff/macros/steps.ts";
import { requestStep } from "../responses/steps.ts";
import { resumeUploads } from "../sheet/uploads.ts";
import type { Conversation } from "../state/conversation.ts";
import { Draft, union } from "./draft.ts";

/** A sent email is the agent's first message after `after`. Undo returns it to the draft `scope`, by default the reply. */
export interface Sent {
  after: number;
  scope?: string | undefined;
  parts: string[];
  /** The steps that take its macro back. */
  undo?: Step[] | undefined;
}

export function takeReply(one: Conversation, after: number): Sent {
  const reply = one.written("all");
  const { parts, macro } = reply;
  reply.clear();
  one.trouble.value = "";
  one.draft("began").value = "";
  return { after, parts, undo: macro.undo };
}

/** Empties the reply that the server has stored at `seq`. */
export function finishReply(one: Conversation, seq: number, isEmail: boolean): void {
  const sent = takeReply(one, seq - 1);
  if (isEmail) keepUntilSent(one, sent);
  else void sweepFiles();
}

export function keepUntilSent(one: Conversation, sent: Sent): void {
  const kept = one.draft("sent");
  kept.value = JSON.stringify([...JSON.parse(kept.value || "[]"), sent]);
  settleSent(one);
}

function giveBack(one: Conversation, { scope, parts, undo = [] }: Sent): void {
  (scope ? new Draft(one.store, scope) : one.written("all")).restore(parts);
  for (const step of undo) requestStep(one, step);
  if (one.to.value === "staff") one.trouble.value = tChannel("email.undone");
  // The server closes a forward that is undone.
  const source = scope && one.desk.open?.(scope.split(".")[1] ?? "", "visit");
  if (!source) return;
  source.trouble.value = tChannel("email.forwardUndone");
  if (one.desk.chosen?.peek() === one.session) one.desk.choose?.(source.session);
}

/** Continues what a reload has interrupted, and follows the emails from then on. */
export function resume(one: Conversation): void {
  if (one.draft("attempt").value && one.written("all").keyOf()) one.trouble.value = tChannel("unconfirmed");
  void resumeUploads(one);
  for (const changed of [one.model.events, one.isSending]) changed.subscribe(() => settleSent(one));
  effect(() => appendTypedAhead(one));
}

/** Waits while the outcome of a Send is unknown, because a changed draft would be sent a second time. */
function appendTypedAhead(one: Conversation): void {
  const ahead = one.written("ahead");
  if (!ahead.parts.some(Boolean) || one.isSending.value) return;
  const reply = one.written("all");
  if (!reply.keyOf()) reply.append(ahead);
}

/** Returns each canceled email to its draft, and forgets those that have left. */
function settleSent(one: Conversation): void {
  const { model } = one;
  // The response to a Send was lost, for example in a reload.
  const key = one.draft("attempt").value && !one.isSending.value && one.written("all").keyOf();
  const stored = key && model.events.value.find(({ id }) => id === key);
  if (stored) finishReply(one, stored.seq, "envelope" in stored);
  const kept = one.draft("sent");
  if (!kept.value) return;
  const { deliveries } = viewOf(model).value;
  const own = model.events.value.filter(
    ({ seq, by, by_staff }) => deliveries.has(seq) && (by_staff === one.agent || model.isMine(by)),
  );
  const canceled: Sent[] = [];
  const waiting = (JSON.parse(kept.value) as Sent[]).filter((sent) => {
    const [first, ...later] = own.filter(({ seq }) => seq > sent.after);
    const { status = "sending", reason } = deliveries.get(first?.seq ?? 0) ?? {};
    if (status !== "skipped" || reason !== "cancelled")
      return ["sending", "retrying"].includes(status) && !one.facts.value.isClosed;
    canceled.push(sent);
    // Without an envelope, each file of the email is canceled by itself.
    const [, listed = "", response] = sent.parts;
    const files = first && "envelope" in first ? [] : later.slice(0, filesIn(listed).length + (response ? 1 : 0));
    for (const { seq } of files) if (deliveries.get(seq)?.status === "sending") model.thread.post({ op: "retract", seq });
    return false;
  });
  const before = kept.value;
  kept.value = waiting.length ? JSON.stringify(waiting) : "";
  for (const sent of canceled) giveBack(one, sent);
  if (kept.value !== before) void sweepFiles();
}

/** Takes over the drafts of a conversation that is merged into this one, whose userdata is `data`. */
export function adoptDrafts(one: Conversation, source: string, data: Record<string, string>): void {
  for (const to of ["all", "staff"] as const) {
    const [from, into] = [new Draft(one.store, `session.${source}.draft`, to), one.written(to)];
    if (!from.parts.some(Boolean)) continue;
    const cc = union(into.cc(data), from.cc({}));
    from.quote.value = "";
    into.restore(from.parts);
    if (to === "all") into.change({ cc });
    from.clear();
  }
}

/** Takes over the reply that was unfinished when the thread's previous conversation closed, unless it started this one. */
export function inheritReply(one: Conversation, previous: string): void {
  const scope = `session.${previous}.draft`;
  const has = (part: string) => one.store.get(`${scope}.${part}`);
  if (!(has("all") || has("files.all")) || has("attempt")) return;
  const from = new Draft(one.store, scope);
  from.quote.value = "";
  one.written("all").restore(from.parts);
  from.clear();
}
