import { afterEach, expect, test } from "vitest";
import { choose, day, duration, language, speaker } from "./index.ts";

afterEach(() => {
  language.value = "en";
});

test("plurals follow the language, numbers are written in it, and what is missing stays visible", () => {
  const say = speaker({ left: { one: "{count} is left", other: "{count} are left" }, hello: "Hello {name}" });
  expect(say("left", { count: 1 })).toBe("1 is left");
  expect(say("left", { count: 1200 })).toBe("1,200 are left");
  expect(say("hello")).toBe("Hello {name}");
});

test("the first language that we have is taken", () => {
  expect(choose(["sv-SE", "de-AT", "en"], ["en", "de"])).toBe("de");
  expect(choose(["sv"], ["en", "de"])).toBe("en");
});

test("days are those of the calendar, not of 24 hours", () => {
  const now = new Date(2026, 11, 24, 0, 10).getTime();
  expect(day(now - 5 * 60_000, now)).toBe("Today");
  expect(day(now - 20 * 60_000, now)).toBe("Yesterday");
  expect(day(now - 3 * 86_400_000, now)).toBe("Monday, December 21");
  expect(day(now - 400 * 86_400_000, now)).toContain("2025");
});

test("a time that runs is written like on a clock", () => {
  expect([372, 3850, 5].map(duration)).toEqual(["6:12", "1:04:10", "0:05"]);
});
