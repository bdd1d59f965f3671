/**
 * Predicts the text that replaces content which a channel cannot display. The server decides
 * (`crates/channel-adapters/src/render`), and also considers the lengths of labels. Pure.
 */

import type { ChannelCapabilities, ChannelChoiceLimits, Content, ContentItem } from "../../api/index.ts";
import { introText } from "../../conversation/content/answers.ts";

export interface Fallback {
  kind: "menu" | "cards" | "link" | "form";
  text: string;
}

const joinLines = (parts: readonly (string | undefined)[]): string => parts.filter((part) => part?.trim()).join("\n");

/** Null if the channel displays the content natively. */
export function fallbackOf(text: string, content: Content | undefined, channel: ChannelCapabilities): Fallback | null {
  const first = content?.items[0];
  if (!content || !first) return null;
  switch (content.type) {
    case "quick_replies":
    case "list":
    case "time":
      return hasButtons(content, channel)
        ? null
        : { kind: "menu", text: joinLines([introText(text, content), menuText(content.items)]) };
    case "cards":
      return hasCarousel(content, channel) ? null : { kind: "cards", text: cardSequence(introText(text, content), content) };
    case "link":
      return channel.link && first.url ? null : textLink(text, first);
    case "media":
      return first.file || (isImage(first.url) && channel.files.length > 0) ? null : textLink(text, first);
    case "form":
      return channel.forms ? null : { kind: "form", text };
  }
}

function hasButtons({ type, items, multiple }: Content, channel: ChannelCapabilities): boolean {
  const holds = (limits: ChannelChoiceLimits | null) =>
    limits !== null && items.length >= limits.min_items && items.length <= limits.max_items && (limits.multiple || !multiple);
  return holds(channel.quick_replies) || holds(channel.list) || (type === "time" && holds(channel.time));
}

function hasCarousel({ items }: Content, { cards }: ChannelCapabilities): boolean {
  if (!cards || items.length < cards.min_cards || items.length > cards.max_cards) return false;
  return items.every(({ actions = [] }) => actions.length <= cards.max_actions);
}

function menuText(items: readonly Pick<ContentItem, "title" | "text" | "section">[], first = 1): string {
  return joinLines(
    items.flatMap(({ title, text, section }, at) => [
      section === items[at - 1]?.section ? undefined : section,
      `${first + at}. ${title}${text ? ` - ${text}` : ""}`,
    ]),
  );
}

function cardSequence(text: string, { items }: Content): string {
  let number = 1;
  const cards = items.map(({ title, text: description, image, actions = [] }) => {
    const answers = actions.filter(({ url }) => !url);
    const links = actions.filter(({ url }) => url).map((link) => `${link.title}: ${link.url}`);
    number += answers.length;
    return joinLines([title, description, image, ...links, menuText(answers, number - answers.length)]);
  });
  return [text, ...cards].filter(Boolean).join("\n\n");
}

function textLink(text: string, { title, text: description, url }: ContentItem): Fallback {
  return { kind: "link", text: joinLines([text, ...[title, description, url].filter((line) => line && !text.includes(line))]) };
}

const isImage = (url = ""): boolean => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(url);
