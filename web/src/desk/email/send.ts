/** Sends a draft in one request. */

import { signal } from "@preact/signals";
import type { EmailChannel, ProblemDetails, Route, WholeEmail, Written } from "../../api/index.ts";
import { tChannel } from "../../channels/index.ts";
import { isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { tStaff } from "../../i18n/staff.ts";
import { readFile } from "../../staff/draftFiles.ts";
import type { Step } from "../../staff/macros/steps.ts";
import { callStaff, me } from "../../staff/me.ts";
import { problemText } from "../../staff/requests.ts";
import { Problem, request, withRetry } from "../../transport/index.ts";
import { tDesk } from "../i18n.ts";
import { parseAttachment } from "../responses/AttachedFile.tsx";
import { fieldsOf } from "../responses/steps.ts";
import type { Reply } from "../sheet/reply.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Draft } from "./draft.ts";
import { finishReply } from "./sent.ts";

/** Automatic retries of a request whose outcome is unknown. */
const RETRIES_MAX = 2;
/** A request fails after this time without progress. It includes the virus scan. */
const TIMEOUT_MS = 120_000;

/** The statuses which show that no attempt was stored. */
const NOT_STORED_STATUSES = [409, 413, 415, 422];

/** The server does not format a text with more markers. */
const MARKUP_MAX = 1000;

/** By channel. */
export const emailSettings = signal<Record<string, EmailChannel>>({});

export async function readSettings(channel: string): Promise<EmailChannel> {
  const read = await callStaff("GET /v1/channels/{name}/email", { path: { name: channel } });
  emailSettings.value = { ...emailSettings.value, [channel]: read };
  return read;
}

export const sendsWhole = async (channel: string): Promise<boolean> =>
  !!channel && !!(channel in emailSettings.value ? emailSettings.value[channel] : await readSettings(channel))?.whole;

export const guardOf = (conversation: Conversation, after: number) =>
  conversation.facts.peek().inbox ? { unless_answered: true, after } : undefined;

/** `data` is the userdata of the conversation that it answers. */
export function emailOf(draft: Draft, data: Readonly<Record<string, string>> = {}): WholeEmail {
  draft.dropDeleted();
  const [text, { quote, signature }] = [draft.text.value.trim(), draft.options];
  if (text.split(/[*_`[]/).length > MARKUP_MAX && /\*|\\|\]\(/.test(text)) throw tChannel("email.tooMuch");
  return { text, quote: quote ?? true, signature: signature ?? true, ...draft.copies(data) };
}

export async function sendWhole<T>(
  route: Route<"staff">,
  session: string,
  draft: Draft,
  fields: WholeEmail,
  part = "email",
): Promise<T> {
  const response = draft.file.value ? parseAttachment(draft.file.value)[0] : undefined;
  const form = new FormData();
  form.append(part, JSON.stringify({ response, ...fields }));
  for (const listed of draft.files) {
    const file = await readFile(listed);
    if (!file) throw tDesk("write.lostFile", { file: isolate(listed.name) });
    form.append("file", file, listed.name || "file");
  }
  const options = {
    path: { session },
    header: draft.idempotencyHeader(),
    file: form as unknown as Blob,
    timeoutMs: TIMEOUT_MS,
    onProgress() {},
  };
  let retries = 0;
  return withRetry(
    () => request(route, { ...options, token: me.peek()?.token }) as Promise<T>,
    (problem) => {
      if (problem.code === "no_file_store" || problem.status === 429) throw problem;
      if (retries++ >= RETRIES_MAX) throw tChannel("unconfirmed");
    },
  );
}

/** Like `staffErrorText`, for a reply. */
export const replyErrorText = (problem: ProblemDetails): string =>
  problem.code === "unread_messages" ? tStaff("refused.unreadReply") : staffErrorText(problem);

/** Names the file or field that the server rejected. */
export function emailErrorText(problem: ProblemDetails, { files }: Draft): string {
  const file = files[Number(problem.field?.match(/^file\.(\d+)$/)?.[1]) - 1];
  if (file) return `${isolate(file.name)}: ${staffErrorText({ ...problem, field: "text" })}`;
  return problem.status === 422 && /^b?cc$/.test(problem.field ?? "") ? tChannel("email.badCc") : replyErrorText(problem);
}

/** Resolves to whether the server has stored the reply, or to null if it must be sent in parts. Until then, the draft stays. */
export async function sendWholeReply(
  conversation: Conversation,
  { after, channel }: Reply,
  steps: Step[],
): Promise<boolean | null> {
  const [draft, isEmail] = [conversation.fullDraft("all"), channel?.kind === "email"];
  try {
    if (isEmail && !(await sendsWhole(conversation.facts.value.channel))) return null;
    const own = isEmail ? emailOf(draft, conversation.facts.value.data) : draft.message;
    const fields = { ...own, after, ...guardOf(conversation, after), ...fieldsOf(steps) };
    const route = "POST /v1/sessions/{session}/messages";
    const { seq } = await sendWhole<Written>(route, conversation.session, draft, fields, isEmail ? "email" : "message");
    finishReply(conversation, seq, isEmail && !draft.isEmpty);
    return true;
  } catch (problem) {
    const { code, status = 0 } = problem instanceof Problem ? problem : {};
    if (code === "level_too_low") return null;
    conversation.sendError.value = problemText(problem, (details) => emailErrorText(details, draft));
    // The agent now knows of the message that held the reply back, so the next Send succeeds.
    if (status === 409) conversation.draft("began").value = "";
    if (NOT_STORED_STATUSES.includes(status) && code !== "message_id_reused") conversation.draft("attempt").value = "";
    return false;
  }
}
