/** Sends the draft of a reply or a note, with its files. */

import type { SessionChannel } from "../../api/index.ts";
import { replyCc } from "../../channels/index.ts";
import type { Guard } from "../../conversation/files/files.ts";
import { isolate } from "../../i18n/index.ts";
import { filesIn, readFile, sweepFiles } from "../../staff/draftFiles.ts";
import { tDesk } from "../i18n.ts";
import { attached } from "../responses/Attached.tsx";
import { beside, withChoices } from "../responses/choices.ts";
import type { Conversation, To } from "../state/conversation.ts";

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

/** Every reply to the customer passes here. If a part of it is rejected, the conversation stays open. */
export async function sendReply(one: Conversation, reply: Reply): Promise<void> {
  const isStored = await sendParts(one, reply);
  if (!isStored) return;
  if (reply.next) one.finishAfterReply(reply.next, reply.after);
}

/** Sends the text and each file as a message of its own. */
async function sendParts(one: Conversation, { text, channel, after }: Reply): Promise<boolean> {
  const [quote, file, guard] = [one.draft("quote").value, one.draft("file").value, guardOf(one, after)];
  const content = beside(one.draft("content").value, one.draft("choices").value);
  const cc = channel?.kind === "email" && channel.cc ? { cc: replyCc(one.model, one.facts.value.data) } : {};
  const more = {
    audience: "all" as const,
    ...(quote && { reply_to: Number(quote) }),
    ...guard,
    ...cc,
    ...(content && { content }),
  };
  const message = withChoices(text, content).trimStart() && one.model.send(withChoices(text, content), more);
  if (file) one.model.files?.addFromResponse(...attached(file), guard);
  for (const what of ["began", "quote", "file", "content", "choices"] as const) one.draft(what).value = "";
  const isStored = one.whenStored(message);
  return (await sendFiles(one, "all", guard)) && (await isStored) && one.whenStored("");
}

/** Starts the uploads. Resolves to false if the browser has lost a file. */
export async function sendFiles(one: Conversation, to: To, guard?: Guard): Promise<boolean> {
  const draft = one.draft(`files.${to}`);
  const listed = filesIn(draft.value);
  if (!listed.length) return true;
  const reading = Promise.all(listed.map(readFile));
  draft.value = "";
  const files = await reading;
  const lost = listed.find((_, at) => !files[at]);
  one.trouble.value = lost ? tDesk("write.lostFile", { file: isolate(lost.name) }) : "";
  one.model.files?.add(
    files.filter((file) => !!file),
    to,
    guard,
  );
  void sweepFiles();
  return !lost;
}
