/** Passes a customer's question from the report to the article editor. A URL would put it into logs and history. */

import { Store } from "../transport/index.ts";

const store = new Store("sessionStorage", "holdfast.unanswered.");

/** The key names the conversation, so that its erasure also deletes a question that no editor has taken. */
export function offerQuestion(session: string, text: string): void {
  store.clear("");
  store.set(`session.${session}.draft.question`, text.replace(/\s+/g, " "));
}

export function takeQuestion(): string {
  const [key = ""] = store.keys("");
  const text = store.get<string>(key) ?? "";
  store.clear("");
  return text;
}
