import { expect, test } from "vitest";
import { occurrences } from "./highlight.ts";

test("a word is not highlighted inside a longer one", () => {
  expect(occurrences("valid lid, lids (lid)", "lid")).toEqual([
    [6, 9],
    [17, 20],
  ]);
  expect(occurrences("AB1234 12345", "1234")).toEqual([[2, 6]]);
  expect(occurrences("text", "")).toEqual([]);
});

test("scripts without spaces match anywhere", () => {
  expect(occurrences("我想退款谢谢", "退款")).toEqual([[2, 4]]);
  expect(occurrences("我的iPhone坏了", "iPhone")).toEqual([[2, 8]]);
});
