import { expect, test } from "vitest";
import type { ChannelCapabilities, ChannelChoice, Content } from "../../api/index.ts";
import { addressOn, defaultChannel, type Recipient, startableChannels } from "../contact/recipient.ts";
import { fallbackOf } from "./fallback.ts";
import { obstacleOf, timeLeft } from "./limits.ts";
import { defaultValue, fillTemplate, placeholderCount } from "./template.ts";

const CLOSES = "2026-12-24T12:00:00Z";
const END = Date.parse(CLOSES);

test("the window closes by the clock, and an opt-out outranks it", () => {
  const open = { window: { open: true, closes_at: CLOSES }, quota: null, opted_out: false };
  expect(obstacleOf(open, END - 1)).toBeNull();
  expect(obstacleOf(open, END)).toBe("window");
  expect(obstacleOf({ ...open, window: null }, END)).toBeNull();
  expect(obstacleOf({ ...open, window: { open: false, closes_at: null } }, 0)).toBe("window");
  expect(obstacleOf({ ...open, window: { open: false, closes_at: CLOSES }, quota: { limit: 5, left: 0 } }, 0)).toBe("quota");
  expect(obstacleOf({ ...open, opted_out: true }, END)).toBe("optedOut");
});

test("the time left is rounded down", () => {
  const left = (minutes: number) => Object.values(timeLeft(CLOSES, END - minutes * 60_000)).join(" ");
  expect([0.2, 59.9, 60, 359, 2879, 2880].map(left)).toEqual([
    "minutes 1",
    "minutes 59",
    "hours 1",
    "hours 5",
    "hours 47",
    "days 2",
  ]);
});

test("a template is filled as the server fills it", () => {
  expect(placeholderCount("{{2}} and {{ 1 }}, {{2}}")).toBe(2);
  expect(placeholderCount("Hello")).toBe(0);
  expect(fillTemplate("Hi {{1}}, {{2}} {{3}}", [" A \n b ", "$& {{1}}", " "])).toBe("Hi A b, $& {{1}} {{3}}");
  expect(["Dear {{ nick }}", "your order", "{{ contact.email }}"].map((value) => defaultValue(value, "Kim"))).toEqual([
    "Dear Kim",
    "your order",
    "",
  ]);
});

const TEXT_ONLY: ChannelCapabilities = {
  unit: "chars",
  text: 1600,
  files: [],
  quick_replies: null,
  list: null,
  time: null,
  cards: null,
  link: false,
  forms: false,
  quotes: false,
  typing: false,
};

test("choices become a menu unless some kind of buttons holds them", () => {
  const items = [
    { id: "a", title: "Today", text: "until 18:00", section: "Courier" },
    { id: "b", title: "Tomorrow", section: "Courier" },
  ];
  const list: Content = { type: "list", items };
  expect(fallbackOf("When?\n1 Today\n2 Tomorrow", list, TEXT_ONLY)).toEqual({
    kind: "menu",
    text: "When?\nCourier\n1. Today - until 18:00\n2. Tomorrow",
  });
  const buttons = { ...TEXT_ONLY, quick_replies: { min_items: 1, max_items: 2, title: 20, multiple: false } };
  expect(fallbackOf("When?", list, buttons)).toBeNull();
  expect(fallbackOf("When?", { ...list, multiple: true }, buttons)?.kind).toBe("menu");
  expect(fallbackOf("When?", { ...list, items: [...items, { id: "c", title: "Later" }] }, buttons)?.kind).toBe("menu");
  expect(fallbackOf("When?", undefined, TEXT_ONLY)).toBeNull();
});

test("cards, links and forms become text", () => {
  const url = "https://example.com/a";
  const cards: Content = {
    type: "cards",
    items: [
      {
        title: "Red",
        actions: [
          { title: "Details", url },
          { id: "r", title: "Buy" },
        ],
      },
      { title: "Blue", actions: [{ id: "b", title: "Buy" }] },
    ],
  };
  expect(fallbackOf("Pick", cards, TEXT_ONLY)?.text).toBe(`Pick\n\nRed\nDetails: ${url}\n1. Buy\n\nBlue\n2. Buy`);
  const link: Content = { type: "link", items: [{ title: "Terms", url }] };
  expect(fallbackOf("Our Terms", link, TEXT_ONLY)?.text).toBe(`Our Terms\n${url}`);
  expect(fallbackOf("Our Terms", link, { ...TEXT_ONLY, link: true })).toBeNull();
  expect(fallbackOf("Name?", { type: "form", items: [{ id: "n", title: "Name" }] }, TEXT_ONLY)).toEqual({
    kind: "form",
    text: "Name?",
  });
});

test("a new message can use channels that start, and those on which the person has written", () => {
  const choice = (channel: string, canStart: boolean) => ({ channel, can_start: canStart }) as ChannelChoice;
  const [sms, telegram, wechat] = [choice("sms", true), choice("telegram", false), choice("wechat", false)];
  const person: Recipient = {
    name: "Kim",
    identifiers: [
      { kind: "phone", scope: null, value: "+4930111", verified: false },
      { kind: "phone", scope: null, value: "+4930222", verified: true },
      { kind: "channel", scope: "telegram", value: "77", verified: true },
    ],
  };
  expect(startableChannels([sms, telegram, wechat], person).map((one) => addressOn(one, person))).toEqual(["+4930222", "77"]);
  expect(startableChannels(undefined, person)).toEqual([]);
});

test("a new message starts on the conversation's channel, or else on one that fits the person", () => {
  const channels = ["open", "telegram", "whatsapp"].map((kind) => ({ channel: kind, kind }) as ChannelChoice);
  const chosen = (known: Partial<Recipient>) => defaultChannel(channels, { name: "Kim", identifiers: [], ...known })?.channel;
  const phone = { kind: "phone", scope: null, value: "+4930111", verified: false } as const;
  expect(chosen({ channel: "telegram", identifiers: [phone] })).toBe("telegram");
  expect(chosen({ channel: "", identifiers: [phone] })).toBe("whatsapp");
  expect(chosen({ identifiers: [{ kind: "channel", scope: "telegram", value: "77", verified: true }] })).toBe("telegram");
});
