import { expect, test } from "vitest";
import { redactText } from "../../transport/index.ts";
import { locateSelection, toRanges } from "./ranges.ts";

test("a selection after emoji becomes a range of scalar values", () => {
  const text = "😀😀 pin 1234 👍";
  const ranges = toRanges(text, locateSelection(text, { before: "😀😀 pin ", text: "1234" }));
  expect(ranges).toEqual([{ start: 7, end: 11 }]);
  expect(redactText(text, ranges)).toBe("😀😀 pin **** 👍");
});

test("a span that splits a surrogate pair covers the character", () => {
  expect(toRanges("a😀b😀c", { from: 2, to: 5 })).toEqual([{ start: 1, end: 4 }]);
});

test("the selected occurrence is found despite Markdown", () => {
  expect(locateSelection("**11** or 111", { before: "11 or 1", text: "11" })).toEqual({ from: 11, to: 13 });
});

test("no selection, or one that is not in the text, means the whole message", () => {
  expect(toRanges("a **b** c", locateSelection("a **b** c", { before: "", text: "a b" }))).toEqual([]);
  expect(redactText("é😀\n", toRanges("é😀\n", locateSelection("é😀\n", null)))).toBe("***");
});
