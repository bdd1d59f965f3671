/** Sends the draft of a reply or a note, with its files and the steps of its macro. */

import { batch, effect } from "@preact/signals";
import type { SessionChannel } from "../../api/index.ts";
import { REPLY_CC } from "../../channels/email.ts";
import type { ReplyGuard } from "../../conversation/files/files.ts";
import { isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { loadChoices } from "../../staff/choices.ts";
import { tMacro } from "../../staff/macros/i18n.ts";
import { type Step, stepLabel } from "../../staff/macros/steps.ts";
import { uid } from "../../transport/index.ts";
import type { Draft } from "../email/draft.ts";
import { guardOf, sendWholeReply } from "../email/send.ts";
import { keepUntilSent, takeReply } from "../email/sent.ts";
import { parseAttachment } from "../responses/AttachedFile.tsx";
import { isFinalStep, isImpossible, requestStep, undoSteps } from "../responses/steps.ts";
import type { Conversation } from "../state/conversation.ts";
import { upload } from "./uploads.ts";

export interface Reply {
  text: string;
  channel: SessionChannel | null;
  /** The last `seq` that was shown when the draft began. */
  after: number;
  /** Set by "Send and snooze" and "Send and complete". */
  next: "snooze" | "complete" | null;
}

/** Whether a part of the draft is known to fail. Nothing is sent then, and the composer says why. */
export function isBlocked(conversation: Conversation, draft: Draft, steps: Step[] = []): boolean {
  const step = steps.find((step) => isImpossible(conversation, step));
  const [file] = draft.files.flatMap((file, at) => {
    const error = !draft.deletedPictures.includes(at) && conversation.model.files?.checkSize(file).error;
    return error ? `${isolate(file.name)}: ${staffErrorText(error)}` : [];
  });
  conversation.sendError.value = step ? tMacro("macro.blocked", { step: stepLabel(step) }) : (file ?? "");
  return conversation.sendError.value !== "";
}

/** Every reply to the customer passes here. One with several parts is a single request, which stores all or none. */
export async function sendReply(conversation: Conversation, reply: Reply): Promise<void> {
  if (conversation.isSending.peek()) return;
  const draft = conversation.fullDraft("all");
  // A translation replaces the text, and keeps its steps.
  const { steps: own, macro } = draft;
  if (draft.text.value.trimEnd() !== reply.text) draft.text.value = reply.text;
  // An attempt whose outcome is unknown may have taken the steps.
  draft.setMacro({ steps: own, text: reply.text, undo: draft.pendingKey() ? macro.undo : undoSteps(conversation, own) });
  // "Send and snooze" and "Send and complete" replace the macro's own last step.
  const steps = reply.next ? [...own.filter((step) => !isFinalStep(step)), { kind: reply.next, value: "" }] : own;
  if (isBlocked(conversation, draft, own.length ? steps : [])) return;
  const hasReply = !draft.isEmpty;
  const isEmail = hasReply && reply.channel?.kind === "email";
  const parts = [reply.text.trim() || draft.content.value || draft.choices.value, draft.file.value, ...draft.files];
  const isWhole = isEmail || parts.filter(Boolean).length + (own.length && steps.length) > 1;
  if (isWhole && (await sendWhole(conversation, reply, steps)) !== null) return;
  // Until an upgrade is complete, the server takes neither steps nor the files of a chat with the text.
  const email = isEmail && steps.length ? await sendWhole(conversation, reply, []) : null;
  if (!(email ?? (await sendParts(conversation, reply, hasReply)))) return;
  for (const step of steps) {
    requestStep(conversation, step, reply.after, hasReply);
    if (!(await whenStored(conversation, conversation.model.thread.outbox.at(-1)?.frame.id ?? ""))) return;
  }
}

/** Resolves to null if the reply must be sent in parts. The draft stays until the server has stored it. */
async function sendWhole(conversation: Conversation, reply: Reply, steps: Step[]): Promise<boolean | null> {
  const draft = conversation.fullDraft("all");
  conversation.isSending.value = true;
  try {
    if (draft.steps.length && (await loadChoices().then(() => isBlocked(conversation, draft, steps)))) return false;
    const isStored = await sendWholeReply(conversation, reply, steps);
    if (isStored !== null || !reply.channel?.cc) return isStored;
    // A file that is sent by itself goes to the conversation's Cc.
    const set = { [REPLY_CC]: draft.copies(conversation.facts.value.data).cc.join(", ") };
    return (await whenStored(conversation, conversation.model.thread.post({ op: "data", set }))) && null;
  } finally {
    conversation.isSending.value = false;
  }
}

/** Sends the text and each file as a message of its own. */
async function sendParts(conversation: Conversation, { channel, after }: Reply, hasReply: boolean): Promise<boolean> {
  const [draft, guard] = [conversation.fullDraft("all"), guardOf(conversation, after)];
  const { macro, parts } = draft;
  const { text, ...more } = draft.message;
  const cc = channel?.kind === "email" && channel.cc && { cc: draft.copies(conversation.facts.value.data).cc };
  const message = text.trimStart() && conversation.model.send(text, { audience: "all", after, ...more, ...guard, ...cc });
  // What was typed meanwhile joins the draft only once that is empty.
  const [files, sent] = batch(
    () => [sendFiles(conversation, draft, "all", guard), { ...takeReply(conversation, conversation.lastShown), parts }] as const,
  );
  const isStored = (await Promise.all([files, whenStored(conversation, message)])).every(Boolean);
  if (isStored && hasReply && channel?.kind === "email") keepUntilSent(conversation, sent);
  // The steps of a text that was not sent return with it.
  if (!isStored && macro.steps.length) draft.setMacro({ ...macro, isDeleted: true });
  return isStored;
}

/** Uploads the files of a draft. Resolves to whether all are stored. */
export async function sendFiles(
  conversation: Conversation,
  draft: Draft,
  audience = "all",
  guard?: ReplyGuard,
): Promise<boolean> {
  const [response, name] = audience === "all" && draft.file.value ? parseAttachment(draft.file.value) : [];
  if (response) draft.file.value = "";
  const files = [...(response && name ? [{ id: uid(), name, size: 0, response }] : []), ...draft.takeFiles()];
  await upload(
    conversation,
    files.map((file) => ({ ...file, audience, guard })),
  );
  return whenStored(conversation, "");
}

/** Resolves to true once the message, if any, and all files are stored, and to false if one is rejected. */
function whenStored({ model }: Conversation, message: string): Promise<boolean> {
  const find = () => model.thread.outbox.find(({ frame }) => frame.id === message);
  const queued = find();
  return new Promise((resolve) => {
    const end = effect(() => {
      model.outbox.value;
      const [entry, uploads] = [find(), model.files?.uploads.value ?? []];
      const isCanceled = !entry && !!queued && !queued.tried;
      const hasFailed = isCanceled || entry?.state === "refused" || uploads.some(({ error }) => error);
      if (!hasFailed && (entry || uploads.length > 0)) return;
      queueMicrotask(() => end());
      resolve(!hasFailed);
    });
  });
}
