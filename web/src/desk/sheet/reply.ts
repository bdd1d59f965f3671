/** Sends the draft of a reply or a note, with its files. */

import { effect } from "@preact/signals";
import type { SessionChannel } from "../../api/index.ts";
import { addressesIn, isAddress, REPLY_CC } from "../../channels/email.ts";
import type { Guard } from "../../conversation/files/files.ts";
import { isolate } from "../../i18n/index.ts";
import { readFile, sweepFiles } from "../../staff/draftFiles.ts";
import { type Draft, keepUntilSent } from "../email/draft.ts";
import { tDesk } from "../i18n.ts";
import { attached } from "../responses/Attached.tsx";
import { beside, withChoices } from "../responses/choices.ts";
import type { Conversation } from "../state/conversation.ts";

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

/** The channel to ask about whole emails. Empty outside the team inbox, which has none. */
export const mailboxOf = ({ facts }: Conversation): string => (facts.value.inbox ? facts.value.channel : "");

/** An email's Cc is stored with the conversation. This includes a change that the server has not confirmed yet. */
export function replyCc({ model, facts }: Conversation): string[] {
  const pending = model.outbox.value.flatMap(({ frame, state }) =>
    frame.op === "data" && state !== "refused" ? (frame.set?.[REPLY_CC] ?? []) : [],
  );
  return addressesIn(pending.at(-1) ?? facts.value.data[REPLY_CC]).filter(isAddress);
}

/** Every reply to the customer passes here. If a part of it is rejected, the conversation stays open. */
export async function sendReply(one: Conversation, reply: Reply): Promise<boolean> {
  const whole = reply.channel?.kind === "email" ? await sendWhole(one, reply) : null;
  const isStored = whole ?? (await sendParts(one, reply));
  if (isStored && reply.next && !whole) one.finishAfterReply(reply.next, reply.after);
  return isStored;
}

/** Resolves to null if the email must be sent in parts. The text stays in its box until the server has stored it. */
async function sendWhole(one: Conversation, reply: Reply): Promise<boolean | null> {
  one.draft("all").value = reply.text;
  if (one.isSending.peek()) return false;
  one.isSending.value = true;
  try {
    return await (await import("../email/index.ts")).sendWholeReply(one, reply);
  } finally {
    one.isSending.value = false;
  }
}

/** Sends the text and each file as a message of its own. */
async function sendParts(one: Conversation, { text, channel, after }: Reply): Promise<boolean> {
  const [quote, draft, guard] = [one.draft("quote").value, one.written("all"), guardOf(one, after)];
  const hasFiles = draft.files.length > 0;
  const sent = { after: one.lastShown, parts: draft.parts };
  const content = beside(one.draft("content").value, one.draft("choices").value);
  const cc = channel?.kind === "email" && channel.cc ? { cc: replyCc(one) } : {};
  const more = {
    audience: "all" as const,
    ...(quote && { reply_to: Number(quote) }),
    ...guard,
    ...cc,
    ...(content && { content }),
  };
  const message = withChoices(text, content).trimStart() && one.model.send(withChoices(text, content), more);
  for (const what of ["all", "began", "quote", "content", "choices"] as const) one.draft(what).value = "";
  const isStored = (await Promise.all([sendFiles(one, draft, "all", guard), whenStored(one, message)])).every(Boolean);
  if (isStored && channel?.kind === "email") keepUntilSent(one, sent);
  if (hasFiles) void sweepFiles();
  return isStored;
}

/** Uploads the files of a draft. Resolves to whether all are stored. */
export async function sendFiles(one: Conversation, draft: Draft, audience = "all", guard?: Guard): Promise<boolean> {
  if (audience === "all" && draft.file.value) {
    one.model.files?.addFromResponse(...attached(draft.file.value), guard);
    draft.file.value = "";
  }
  const listed = draft.takeFiles();
  const files = await Promise.all(listed.map(readFile));
  const lost = listed.find((_, at) => !files[at]);
  if (lost) one.trouble.value = tDesk("write.lostFile", { file: isolate(lost.name) });
  one.model.files?.add(
    files.filter((file) => !!file),
    audience,
    guard,
  );
  return (await whenStored(one, "")) && !lost;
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
