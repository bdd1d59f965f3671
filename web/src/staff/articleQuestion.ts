/** Passes a customer's question from the report to the article editor. A URL would put it into logs and history. */

import { Store } from "../transport/index.ts";

const store = new Store("sessionStorage", "holdfast.unanswered.");

export const offerQuestion = (text: string): void => void store.set("question", text.replace(/\s+/g, " "));

export function takeQuestion(): string {
  const text = store.get<string>("question") ?? "";
  store.remove("question");
  return text;
}
