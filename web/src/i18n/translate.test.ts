import { afterEach, expect, test } from "vitest";
import { chooseLanguage, createTranslator, day, language } from "./index.ts";

afterEach(() => {
  language.value = "en";
});

test("plurals and numbers follow the language, and a missing value leaves its placeholder", () => {
  const t = createTranslator({ left: { one: "{count} is left", other: "{count} are left" }, hello: "Hello {name}" });
  expect(t("left", { count: 1 })).toBe("1 is left");
  expect(t("left", { count: 1200 })).toBe("1,200 are left");
  expect(t("hello")).toBe("Hello {name}");
});

test("the first available language is chosen", () => {
  expect(chooseLanguage(["sv-SE", "de-AT", "en"], ["en", "de"])).toBe("de");
  expect(chooseLanguage(["sv"], ["en", "de"])).toBe("en");
});

test("days are calendar days, not periods of 24 hours", () => {
  const now = new Date(2026, 11, 24, 0, 10).getTime();
  expect(day(now - 5 * 60_000, now)).toBe("Today");
  expect(day(now - 20 * 60_000, now)).toBe("Yesterday");
  expect(day(now - 3 * 86_400_000, now)).toBe("Monday, December 21");
  expect(day(now - 400 * 86_400_000, now)).toContain("2025");
});
