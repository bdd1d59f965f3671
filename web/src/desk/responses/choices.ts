/**
 * Pure functions that build a message's structured content. The source is either a standard response or the
 * choices that the agent typed for the customer.
 */

import type { Content } from "../../api/index.ts";
import { introText, numberedList } from "../../conversation/index.ts";

/**
 * The maximum number of quick replies, and the maximum length of each reply. Choices that exceed either limit
 * are sent as a list instead.
 */
const QUICK_REPLY_LIMITS = { choices: 5, letters: 24 };

/**
 * Returns the structured content to send with a message. The parameter `contentJson` holds a standard response's
 * content as JSON. If that parameter is empty, the content is built from `lines`, with one choice per line.
 */
export function buildContent(contentJson: string, lines: string): Content | undefined {
  if (contentJson) return JSON.parse(contentJson) as Content;
  const titles = lines
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
  if (!titles.length) return undefined;
  const isFew =
    titles.length <= QUICK_REPLY_LIMITS.choices && titles.every((title) => title.length <= QUICK_REPLY_LIMITS.letters);
  return {
    type: isFew ? "quick_replies" : "list",
    items: titles.map((title, at) => ({ id: String(at + 1), title })),
  };
}

/** Appends the choices as numbered lines, unless the text already lists them. */
export function withChoices(text: string, content: Content | undefined): string {
  if (!content || !["quick_replies", "list"].includes(content.type) || introText(text, content) !== text) return text;
  return `${text}\n${numberedList(content.items.map(({ title = "" }) => title))}`;
}
