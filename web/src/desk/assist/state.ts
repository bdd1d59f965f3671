/** What agent assist keeps for a conversation. It is in memory only, and never shared between conversations. */

import { signal } from "@preact/signals";
import type { ProblemDetails, SuggestedArticle } from "../../api/index.ts";
import type { ConversationView } from "../../conversation/index.ts";
import { language } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { callStaff } from "../../staff/index.ts";
import type { Conversation } from "../state/conversation.ts";
import { tAssist as t } from "./i18n.ts";

/** Longer than any model's deadline on the server. */
const timeoutMs = 310_000;
/** Browsers open six connections to a host, and a hung model must not take them all. */
const CONCURRENT_REQUESTS = 3;

export interface Suggestion {
  kind: "draft" | "summary" | "translation";
  /** Absent while the model works, and after a failure. */
  text?: string;
  error?: string;
  sources?: SuggestedArticle[];
  /** What the agent had typed when they asked for the translation. */
  original?: string;
}

const create = () => ({
  suggestion: signal<Suggestion | null>(null),
  translatesIncoming: signal(false),
  /** The agent's choice in place of the customer's language. */
  target: signal(""),
  /** By `seq`, with the text that was translated. */
  incoming: new Map<number, { source: string; text: string }>(),
});

const states = new WeakMap<ConversationView, ReturnType<typeof create>>();

export function stateOf(model: ConversationView) {
  const state = states.get(model) ?? create();
  states.set(model, state);
  return state;
}

const waiting: (() => void)[] = [];
let running = 0;

/** Runs the newest request first, and skips one that nobody needs any more. */
export async function runQueued<T>(isWanted: () => boolean, request: () => Promise<T>): Promise<T | undefined> {
  if (running < CONCURRENT_REQUESTS) running += 1;
  else await new Promise<void>((start) => waiting.push(start));
  try {
    return isWanted() ? await request() : undefined;
  } finally {
    const next = waiting.pop();
    if (next) next();
    else running -= 1;
  }
}

export const assistErrorText = (problem: ProblemDetails): string =>
  problem.code === "model_failed" ? t("failed") : staffErrorText(problem);

export const draftReply = (session: string) =>
  callStaff("POST /v1/sessions/{session}/assist/draft", { path: { session }, body: {}, timeoutMs });

export async function summarize(session: string): Promise<string> {
  const body = { language: language.peek() };
  const { text, cut } = await callStaff("POST /v1/sessions/{session}/assist/summary", { path: { session }, body, timeoutMs });
  return cut ? `${text}\n${t("summary.cut")}` : text;
}

export async function translate(session: string, text: string, target: string): Promise<string> {
  const body = { text, language: target };
  return (await callStaff("POST /v1/sessions/{session}/assist/translation", { path: { session }, body, timeoutMs })).text;
}

export const appendText = (typed: string, text: string): string => (typed.trim() ? `${typed.trimEnd()}\n\n${text}` : text);

/** Adds a text below whatever the agent has typed for the customer. */
export function insertIntoReply(conversation: Conversation, text: string): void {
  conversation.to.value = "all";
  conversation.draft("all").value = appendText(conversation.draft("all").value, text);
  document.getElementById("write")?.focus();
}
