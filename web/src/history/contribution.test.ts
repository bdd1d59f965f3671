import { expect, test } from "vitest";
import { combine, shareText } from "./contribution.ts";

test("the shares of two pages add up, except for a maximum", () => {
  const sum = combine("asa", { numerator: 10_000, denominator: 1 }, { numerator: 130_000, denominator: 1 });
  expect(shareText(sum, "milliseconds")).toBe("1:10");
  expect(combine("longest_wait", { numerator: 5 }, { numerator: 9 })).toEqual({ numerator: 9 });
  expect(combine("messages", { numerator: 5 }, { numerator: 9 })).toEqual({ numerator: 14 });
});

test("a share without a value, or a count of one, has no text", () => {
  expect(shareText({ numerator: 1, denominator: 2 }, "ratio")).toBe("50%");
  expect(shareText({ numerator: 1, denominator: 0 }, "ratio")).toBe("");
  expect(shareText({ numerator: 1 }, "count")).toBe("");
});
