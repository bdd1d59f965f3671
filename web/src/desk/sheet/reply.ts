/** Sends the draft of a reply or a note, with its files and the steps of its macro. */

import { effect } from "@preact/signals";
import type { SessionChannel } from "../../api/index.ts";
import { REPLY_CC } from "../../channels/email.ts";
import type { Guard } from "../../conversation/files/files.ts";
import { isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { learnChoices } from "../../staff/choices.ts";
import { tMacro } from "../../staff/macros/i18n.ts";
import { type Step, stepLabel } from "../../staff/macros/steps.ts";
import { type OutboxEntry, uid } from "../../transport/index.ts";
import type { Draft } from "../email/draft.ts";
import { keepUntilSent, takeReply } from "../email/sent.ts";
import { attached } from "../responses/Attached.tsx";
import { beside, withChoices } from "../responses/choices.ts";
import { isImpossible, isLast, isSame, owe, owed, requestStep, setOwed, withOwed } from "../responses/steps.ts";
import type { Conversation } from "../state/conversation.ts";
import { upload } from "./uploads.ts";

export interface Reply {
  text: string;
  channel: SessionChannel | null;
  /** The last `seq` that was shown when the draft began. */
  after: number;
  /** Set by "Send and snooze" and "Send and complete". */
  next: "park" | "conclude" | null;
}

export const guardOf = (one: Conversation, after: number) =>
  one.facts.peek().inbox ? { unless_answered: true, after } : undefined;

/** Whether a part of the draft is known to fail. Nothing is sent then, and the composer says why. */
export function isBlocked(one: Conversation, draft: Draft, steps: Step[] = [], after = one.lastShown): boolean {
  const { inbox, last, customer } = one.facts.value;
  const step = steps.find((step) => isImpossible(one, step));
  const [file] = draft.files.flatMap((file, at) => {
    const error = !draft.deleted.includes(at) && one.model.files?.check(file).error;
    return error ? `${isolate(file.name)}: ${staffErrorText(error)}` : [];
  });
  const isBehind = !!inbox && steps.some(isLast) && last?.by === customer && last.seq > after;
  // The agent now knows of that message, so the next Send succeeds.
  if (isBehind) one.draft("began").value = "";
  const unread = isBehind ? staffErrorText({ code: "unread_messages", status: 409 }) : "";
  one.trouble.value = step ? tMacro("macro.blocked", { step: stepLabel(step) }) : (file ?? unread);
  return one.trouble.value !== "";
}

/** Every reply to the customer passes here. If a part of it is rejected, the conversation stays open. */
export async function sendReply(one: Conversation, reply: Reply): Promise<void> {
  if (one.isSending.peek()) return;
  const draft = one.written("all");
  // "Send and snooze" and "Send and complete" replace the macro's own last step.
  const ending: Step[] = reply.next ? [{ kind: reply.next === "park" ? "snooze" : "complete", value: "" }] : [];
  const hasSteps = withOwed(one, draft.steps).length > 0;
  // A translation replaces the text, and keeps its steps.
  const { steps } = draft;
  if (draft.text.value.trimEnd() !== reply.text) draft.text.value = reply.text;
  draft.setMacro({ steps, text: reply.text });
  const isReady = () => !isBlocked(one, draft, hasSteps ? withOwed(one, [...steps, ...ending]) : [], reply.after);
  const hasReply = !draft.isEmpty;
  const isEmail = hasReply && reply.channel?.kind === "email";
  if (!isReady()) return;
  const own = hasSteps ? { ...reply, next: null } : reply;
  const takes = hasSteps ? 1 : 0;
  one.takingSteps.value += takes;
  try {
    const whole = isEmail ? await sendWhole(one, own, async () => !hasSteps || learnChoices().then(isReady)) : null;
    if (!(whole ?? (await sendParts(one, own, hasReply)))) return;
    if (own.next && !whole) one.finishAfterReply(own.next, reply.after);
    if (!hasSteps) return;
    owe(one, ending);
    await takeSteps(one, reply.after, hasReply);
  } finally {
    one.takingSteps.value -= takes;
  }
}

/** Sends a rejected message again, and then takes the steps that were held back with it. */
export async function resendReply(one: Conversation, entry: OutboxEntry): Promise<void> {
  const draft = one.written("all");
  const { steps, text } = draft.macro;
  one.model.resend(entry);
  if (!steps.length || !text || !entry.frame.text?.startsWith(text)) return;
  draft.setMacro({ steps: [], text: "" });
  owe(one, steps);
  if (await whenStored(one, one.model.thread.outbox.at(-1)?.frame.id ?? "")) await takeSteps(one, one.lastShown, true);
}

/** Stops at a step that fails, or when the reply is undone. */
async function takeSteps(one: Conversation, after: number, hasReply: boolean): Promise<void> {
  for (let [step] = owed(one); step; [step] = owed(one)) {
    requestStep(one, step, after, hasReply);
    if (!(await whenStored(one, one.model.thread.outbox.at(-1)?.frame.id ?? ""))) return;
    const taken = step;
    setOwed(
      one,
      owed(one).filter((other) => !isSame(other, taken)),
    );
  }
}

/** Resolves to null if the email must be sent in parts. The draft stays until the server has stored it. */
async function sendWhole(one: Conversation, reply: Reply, isStillReady: () => Promise<boolean>): Promise<boolean | null> {
  one.isSending.value = true;
  try {
    if (!(await isStillReady())) return false;
    const isStored = await (await import("../email/index.ts")).sendWholeReply(one, reply);
    if (isStored !== null || !reply.channel?.cc) return isStored;
    // A file that is sent by itself goes to the conversation's Cc.
    const set = { [REPLY_CC]: one.written("all").cc(one.facts.value.data).join(", ") };
    return (await whenStored(one, one.model.thread.post({ op: "data", set }))) && null;
  } finally {
    one.isSending.value = false;
  }
}

/** Sends the text and each file as a message of its own. */
async function sendParts(one: Conversation, { text, channel, after }: Reply, hasReply: boolean): Promise<boolean> {
  const [draft, guard] = [one.written("all"), guardOf(one, after)];
  const { macro, quote, parts } = draft;
  const content = beside(draft.content.value, draft.choices.value);
  const more = {
    audience: "all" as const,
    ...(quote.value && { reply_to: Number(quote.value) }),
    ...guard,
    ...(channel?.kind === "email" && channel.cc && { cc: draft.cc(one.facts.value.data) }),
    ...(content && { content }),
  };
  const message = withChoices(text, content).trimStart() && one.model.send(withChoices(text, content), more);
  const files = sendFiles(one, draft, "all", guard);
  const sent = { ...takeReply(one, one.lastShown), parts };
  one.draft("began").value = "";
  const isStored = (await Promise.all([files, whenStored(one, message)])).every(Boolean);
  if (isStored && hasReply && channel?.kind === "email") keepUntilSent(one, sent);
  // The steps of a text that was not sent return with it.
  if (!isStored && macro.steps.length && !one.model.files?.uploads.value.some(({ error }) => error)) {
    setOwed(one, []);
    draft.setMacro({ ...macro, isDeleted: true });
  }
  return isStored;
}

/** Uploads the files of a draft. Resolves to whether all are stored. */
export async function sendFiles(one: Conversation, draft: Draft, audience = "all", guard?: Guard): Promise<boolean> {
  const [response, name] = audience === "all" && draft.file.value ? attached(draft.file.value) : [];
  if (response) draft.file.value = "";
  const files = [...(response && name ? [{ id: uid(), name, size: 0, response }] : []), ...draft.takeFiles()];
  await upload(
    one,
    files.map((file) => ({ ...file, audience, guard })),
  );
  return whenStored(one, "");
}

/** Resolves to true once the message, if any, and all files are stored, and to false if one is rejected. */
export function whenStored({ model }: Conversation, message: string): Promise<boolean> {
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
