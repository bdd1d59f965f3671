import { expect, test } from "vitest";
import { layOut } from "./layout.ts";

test("a branch to the next step goes down, and overlapping jumps get their own lanes", () => {
  const { boxes, arrows } = layOut([
    { step: "a", ask: "Why?", on: { timeout: "c" } },
    { step: "b", close: "Bye" },
    { step: "c", next: "a" },
  ]);
  expect(boxes.map(({ exits }) => exits.length)).toEqual([1, 1, 1, 0]);
  const lanes = arrows.flatMap((arrow) => /H(\d+)V/.exec(arrow)?.[1] ?? []);
  expect([arrows.length, new Set(lanes).size]).toEqual([5, 3]);
});
