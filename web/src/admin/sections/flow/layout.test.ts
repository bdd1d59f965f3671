import { expect, test } from "vitest";
import { layOut } from "./layout.ts";

test("a branch to the next step goes down, and overlapping jumps get their own lanes", () => {
  const steps = ["a", "b", "c"].map((name) => ({ name, action: "say", after_chat: false }));
  const { boxes, arrows } = layOut({
    steps,
    branches: [
      { from: "a", to: "b", kind: "below" },
      { from: "a", to: "c", kind: "result", result: "timeout" },
      { from: "b", kind: "next" },
      { from: "c", to: "a", kind: "next" },
    ],
  });
  expect(boxes.map(({ exits }) => exits.length)).toEqual([1, 1, 1, 0]);
  const lanes = arrows.flatMap((arrow) => /H(\d+)V/.exec(arrow)?.[1] ?? []);
  expect([arrows.length, new Set(lanes).size]).toEqual([4, 3]);
});
