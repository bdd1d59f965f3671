/** What becomes of a draft that has left its composer: it is sent, returned by undo, or moved by a merge. */

import { effect } from "@preact/signals";
import { tChannel } from "../../channels/i18n.ts";
import { viewOf } from "../../channels/timeline/view.ts";
import { parseFiles, sweepFiles } from "../../staff/draftFiles.ts";
import type { Step } from "../../staff/macros/steps.ts";
import { requestStep } from "../responses/steps.ts";
import { resumeUploads } from "../sheet/uploads.ts";
import type { Conversation } from "../state/conversation.ts";
import { Draft, unionAddresses } from "./draft.ts";

/** A sent email is the agent's first message after `after`. Undo returns it to the draft `scope`, by default the reply. */
export interface SentEmail {
  after: number;
  scope?: string | undefined;
  parts: string[];
  /** The steps that take its macro back. */
  undo?: Step[] | undefined;
}

export function takeReply(conversation: Conversation, after: number): SentEmail {
  const reply = conversation.fullDraft("all");
  const { parts, macro } = reply;
  reply.clear();
  conversation.sendError.value = "";
  conversation.draft("began").value = "";
  return { after, parts, undo: macro.undo };
}

/** Empties the reply that the server has stored at `seq`. */
export function finishReply(conversation: Conversation, seq: number, isEmail: boolean): void {
  const sent = takeReply(conversation, seq - 1);
  if (isEmail) keepUntilSent(conversation, sent);
  else void sweepFiles();
}

export function keepUntilSent(conversation: Conversation, sent: SentEmail): void {
  const kept = conversation.draft("sent");
  kept.value = JSON.stringify([...JSON.parse(kept.value || "[]"), sent]);
  settleSent(conversation);
}

function restoreDraft(conversation: Conversation, { scope, parts, undo = [] }: SentEmail): void {
  (scope ? new Draft(conversation.store, scope) : conversation.fullDraft("all")).restore(parts);
  for (const step of undo) requestStep(conversation, step);
  if (conversation.to.value === "staff") conversation.sendError.value = tChannel("email.undone");
  // The server closes a forward that is undone.
  const source = scope && conversation.desk.open?.(scope.split(".")[1] ?? "", "visit");
  if (!source) return;
  source.sendError.value = tChannel("email.forwardUndone");
  if (conversation.desk.chosen?.peek() === conversation.session) conversation.desk.choose?.(source.session);
}

/** Continues what a reload has interrupted, and follows the emails from then on. */
export function resume(conversation: Conversation): void {
  if (conversation.draft("attempt").value && conversation.fullDraft("all").pendingKey())
    conversation.sendError.value = tChannel("unconfirmed");
  void resumeUploads(conversation);
  for (const changed of [conversation.model.events, conversation.isSending]) changed.subscribe(() => settleSent(conversation));
  effect(() => appendTypedAhead(conversation));
}

/** Waits while the outcome of a Send is unknown, because a changed draft would be sent a second time. */
function appendTypedAhead(conversation: Conversation): void {
  const ahead = conversation.fullDraft("ahead");
  if (!ahead.parts.some(Boolean) || conversation.isSending.value) return;
  const reply = conversation.fullDraft("all");
  if (!reply.pendingKey()) reply.append(ahead);
}

/** Returns each canceled email to its draft, and forgets those that have left. */
function settleSent(conversation: Conversation): void {
  const { model } = conversation;
  // The response to a Send was lost, for example in a reload.
  const key = conversation.draft("attempt").value && !conversation.isSending.value && conversation.fullDraft("all").pendingKey();
  const stored = key && model.events.value.find(({ id }) => id === key);
  if (stored) finishReply(conversation, stored.seq, "envelope" in stored);
  const kept = conversation.draft("sent");
  if (!kept.value) return;
  const { deliveries } = viewOf(model).value;
  const own = model.events.value.filter(
    ({ seq, by, by_staff }) => deliveries.has(seq) && (by_staff === conversation.agent || model.isMine(by)),
  );
  const canceled: SentEmail[] = [];
  const waiting = (JSON.parse(kept.value) as SentEmail[]).filter((sent) => {
    const [first, ...later] = own.filter(({ seq }) => seq > sent.after);
    const { status = "sending", reason } = deliveries.get(first?.seq ?? 0) ?? {};
    if (status !== "skipped" || reason !== "cancelled")
      return ["sending", "retrying"].includes(status) && !conversation.facts.value.isClosed;
    canceled.push(sent);
    // Without an envelope, each file of the email is canceled by itself.
    const [, listed = "", response] = sent.parts;
    const files = first && "envelope" in first ? [] : later.slice(0, parseFiles(listed).length + (response ? 1 : 0));
    for (const { seq } of files) if (deliveries.get(seq)?.status === "sending") model.thread.post({ op: "retract", seq });
    return false;
  });
  const before = kept.value;
  kept.value = waiting.length ? JSON.stringify(waiting) : "";
  for (const sent of canceled) restoreDraft(conversation, sent);
  if (kept.value !== before) void sweepFiles();
}

/** Takes over the drafts of a conversation that is merged into this one, whose userdata is `data`. */
export function adoptDrafts(conversation: Conversation, source: string, data: Record<string, string>): void {
  for (const to of ["all", "staff"] as const) {
    const [from, into] = [new Draft(conversation.store, `session.${source}.draft`, to), conversation.fullDraft(to)];
    if (!from.parts.some(Boolean)) continue;
    const cc = unionAddresses(into.cc(data), from.cc({}));
    from.quote.value = "";
    into.restore(from.parts);
    if (to === "all") into.change({ cc });
    from.clear();
  }
}

/** Takes over the reply that was unfinished when the thread's previous conversation closed, unless it started this one. */
export function inheritReply(conversation: Conversation, previous: string): void {
  const scope = `session.${previous}.draft`;
  const has = (part: string) => conversation.store.get(`${scope}.${part}`);
  if (!(has("all") || has("files.all")) || has("attempt")) return;
  const from = new Draft(conversation.store, scope);
  from.quote.value = "";
  conversation.fullDraft("all").restore(from.parts);
  from.clear();
}
