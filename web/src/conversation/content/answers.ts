/** What structured messages and their answers are in words. Pure. */

import type { Answer, Content, ContentItem } from "../../transport/index.ts";

/** What can be picked: choices, times, or the actions of cards that open no page. */
export function choices({ type, items }: Content): { id: string; title: string }[] {
  const all = type === "cards" ? items.flatMap(({ actions = [] }) => actions.filter(({ url }) => !url)) : items;
  return all.map(({ id = "", title = "" }) => ({ id, title }));
}

/** The words of an answer, for whoever sees no more than its text. */
export function wordsOf(content: Content, { picked = [], values = {} }: Omit<Answer, "to">): string {
  const titles = choices(content).filter(({ id }) => picked.includes(id));
  const filled = content.items.filter(({ id }) => id && values[id]);
  return [
    ...(titles.length ? [titles.map(({ title }) => title).join(", ")] : []),
    ...filled.map(({ id = "", title = "" }) => `${title}: ${values[id]}`),
  ].join("\n");
}

/** The choices as lines of text, each with its number. */
export const numbered = (titles: readonly string[]): string => titles.map((title, at) => `${at + 1} ${title}`).join("\n");

/**
 * The text above the items. Its last lines may name the items for those who see no more than the text: here they would be there twice.
 * A line is left out if it is the title of an item, with or without a number before it.
 */
export function lead(text: string, { items }: Content): string {
  const titles = new Set(items.map(({ title }) => title?.trim().toLowerCase()).filter(Boolean));
  const lines = text.split("\n");
  const names = (line: string) => {
    const plain = line.trim().toLowerCase();
    return !plain || titles.has(plain) || titles.has(plain.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
  };
  const last = lines.findLastIndex((line) => !names(line));
  return last < 0 ? text : lines.slice(0, last + 1).join("\n");
}

/** The items by what stands above them, in their order: the section of a list, the day of a time. */
export function grouped(items: readonly ContentItem[], above: (item: ContentItem) => string): [string, ContentItem[]][] {
  const groups: [string, ContentItem[]][] = [];
  for (const item of items) {
    const name = above(item);
    const last = groups.at(-1);
    if (last?.[0] === name) last[1].push(item);
    else groups.push([name, [item]]);
  }
  return groups;
}
