import { afterEach, expect, test, vi } from "vitest";
import { period } from "../i18n/index.ts";
import { replyTime } from "./waiting.ts";

afterEach(() => vi.useRealTimers());

test("the time of a reply names the day as the customer's calendar has it", () => {
  vi.useFakeTimers({ now: new Date(2031, 0, 17, 0, 30) });
  const on = (day: number) => replyTime(new Date(2031, 0, day, 9).toISOString(), 3600).replace(/\s/g, " ");
  expect(on(17)).toBe("We will reply today from 9:00 AM");
  expect(on(18)).toBe("We will reply tomorrow from 9:00 AM");
  expect(on(20)).toBe("We will reply on Monday, January 20 from 9:00 AM");
});

test("an open service promises a time only if it has a reply deadline", () => {
  expect(replyTime(undefined)).toBe("We will reply as soon as we can");
  expect(replyTime(undefined, 7200)).toBe("We aim to reply within 2 hours");
});

test("a limit is never rounded up", () => {
  expect([60, 90, 300, 5400, 86_400].map(period)).toEqual(["1 minute", "90 seconds", "5 minutes", "90 minutes", "1 day"]);
});
