import { expect, test } from "vitest";
import type { RecordHead } from "../../api/index.ts";
import { channelTitle } from "../../staff/choices.ts";
import { combineShares, shareText, timeInZone } from "./contribution.ts";
import { append } from "./results.ts";

test("the shares of two pages add up, except for a maximum", () => {
  const sum = combineShares("asa", { numerator: 10_000, denominator: 1 }, { numerator: 130_000, denominator: 1 });
  expect(shareText(sum, "milliseconds")).toBe("1 min 10 s");
  expect(combineShares("longest_wait", { numerator: 5 }, { numerator: 9 })).toEqual({ numerator: 9 });
  expect(combineShares("messages", { numerator: 5 }, { numerator: 9 })).toEqual({ numerator: 14 });
});

test("a share without a value, or a count of one, has no text", () => {
  expect(shareText({ numerator: 1, denominator: 2 }, "ratio")).toBe("50%");
  expect(shareText({ numerator: 1, denominator: 0 }, "ratio")).toBe("");
  expect(shareText({ numerator: 1 }, "count")).toBe("");
});

test("a figure's conversations are sorted by their start, across pages", () => {
  const page = (...times: string[]) => times.map((id) => ({ id, head: { started: `2026-12-26T${id}:00Z` } as RecordHead }));
  const listed = append(append([], page("10:19", "10:02"), "answered"), page("10:23", "10:06"), "answered");
  expect(listed.map(({ id }) => id)).toEqual(["10:23", "10:19", "10:06", "10:02"]);
});

test("a row has the report's zone and spelling of channels", () => {
  expect(timeInZone("2026-12-25T23:30:00Z", "Europe/Berlin")).toMatch(/^Dec 26, 2026, 12:30\sAM$/);
  expect(["whatsapp", "sms", "telegram"].map(channelTitle)).toEqual(["WhatsApp", "SMS", "Telegram"]);
});
