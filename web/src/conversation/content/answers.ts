/** Text forms of structured messages and their answers. Pure. */

import type { Answer, Content, ContentItem } from "../../api/index.ts";

/** The selectable items: choices, time slots, or card actions without a URL. */
export function choices({ type, items }: Content): { id: string; title: string }[] {
  const all = type === "cards" ? items.flatMap(({ actions = [] }) => actions.filter(({ url }) => !url)) : items;
  return all.map(({ id = "", title = "" }) => ({ id, title }));
}

/** An answer as plain text, for clients that show nothing else. */
export function answerText(content: Content, { picked = [], values = {} }: Omit<Answer, "to">): string {
  const titles = choices(content).filter(({ id }) => picked.includes(id));
  const filled = content.items.filter(({ id }) => id && values[id]);
  return [
    ...(titles.length ? [titles.map(({ title }) => title).join(", ")] : []),
    ...filled.map(({ id = "", title = "" }) => `${title}: ${values[id]}`),
  ].join("\n");
}

export const numberedList = (titles: readonly string[]): string => titles.map((title, at) => `${at + 1} ${title}`).join("\n");

/**
 * The text above the items. Trailing lines that repeat an item's title, numbered or not, are meant for
 * text-only clients and are removed.
 */
export function introText(text: string, { items }: Content): string {
  const titles = new Set(items.map(({ title }) => title?.trim().toLowerCase()).filter(Boolean));
  const lines = text.split("\n");
  const namesItem = (line: string) => {
    const normalized = line.trim().toLowerCase();
    return !normalized || titles.has(normalized) || titles.has(normalized.replace(/^(\d+|[-*•])[.):]?\s*/, ""));
  };
  const last = lines.findLastIndex((line) => !namesItem(line));
  return last < 0 ? text : lines.slice(0, last + 1).join("\n");
}

/** Groups consecutive items by heading: the section of a list, or the day of a time slot. */
export function groupByHeading(items: readonly ContentItem[], heading: (item: ContentItem) => string): [string, ContentItem[]][] {
  const groups: [string, ContentItem[]][] = [];
  for (const item of items) {
    const name = heading(item);
    const last = groups.at(-1);
    if (last?.[0] === name) last[1].push(item);
    else groups.push([name, [item]]);
  }
  return groups;
}
