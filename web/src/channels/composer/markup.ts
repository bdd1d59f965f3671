/** Predicts what becomes of a message's Markdown on a channel. */

import { inMarkup, loadMarkdown } from "../../conversation/index.ts";

export function textOnChannel(text: string, kind: string): string {
  if (kind === "open" || kind === "email") return text;
  void loadMarkdown();
  return inMarkup(text, kind === "whatsapp" ? "whatsapp" : "plain");
}
