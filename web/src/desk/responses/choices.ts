/** What goes along with a message: choices that the agent writes, one a line, or what a standard response shows. Pure. */

import type { Content } from "../../api/index.ts";
import { introText, numbered } from "../../conversation/index.ts";

/** As many short choices are pressed; more, or longer ones, are a list. */
const FEW = { choices: 5, letters: 24 };

/** The content of a message, from what a response shows (JSON) or from lines. */
export function beside(shown: string, lines: string): Content | undefined {
  if (shown) return JSON.parse(shown) as Content;
  const titles = lines
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
  if (!titles.length) return undefined;
  const isFew = titles.length <= FEW.choices && titles.every((title) => title.length <= FEW.letters);
  return {
    type: isFew ? "quick_replies" : "list",
    items: titles.map((title, at) => ({ id: String(at + 1), title })),
  };
}

/** The text with the choices in words below it, unless it names them already. */
export function withChoices(text: string, content: Content | undefined): string {
  if (!content || !["quick_replies", "list"].includes(content.type) || introText(text, content) !== text) return text;
  return `${text}\n${numbered(content.items.map(({ title = "" }) => title))}`;
}
