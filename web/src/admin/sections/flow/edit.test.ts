import { expect, test } from "vitest";
import { closeWhenSolved, insert, makeSkippable, remove, rename, withAnswers } from "./edit.ts";
import { exitOf, exitsOf, nameOf, type Step, unreachableSteps } from "./steps.ts";

const QUESTION = { step: "topic", ask: "Why?", choices: ["A", "B"] };
const QUEUE = { step: "agents", queue: "support" };
const add = (steps: Step[], from: number, result: string | undefined, step: string) =>
  insert(steps, exitOf(steps, from, result), { step, say: "Hi" }, { close: "Bye" });

/** The steps that a customer passes who gives this answer, or for whom conditions are `skipped`. */
function path(steps: Step[], answer: string, index = 0): string {
  const exits = exitsOf(steps, index);
  const to = (exits.find(({ kind, result }) => (result ?? kind) === answer) ?? exits[0])?.to ?? -1;
  return nameOf(steps[index]) + (steps[to] ? ` ${path(steps, answer, to)}` : "");
}

test("branches do not run into each other, also at the end of the flow", () => {
  for (const [steps, last] of [
    [[QUESTION, QUEUE], "agents"],
    [[QUESTION], "close"],
  ] as [Step[], string][]) {
    const one = add(steps, 0, "A", "a");
    expect(path(one, "B")).toBe(`topic ${last}`);
    const both = add(add(one, 0, "B", "b"), 1, undefined, "more");
    expect([path(both, "A"), path(both, "B")]).toEqual([`topic a more ${last}`, `topic b ${last}`]);
    expect(both[0]).not.toHaveProperty("next");
    expect(path(remove(both, 2), "A")).toBe(`topic a ${last}`);
    expect(path(remove(both, 3), "B")).toBe(`topic ${last}`);
  }
});

test("a step on one side of a condition is bypassed by the other", () => {
  const steps = add([{ step: "night", if: "x", next: "agents" }, QUEUE], 0, undefined, "sorry");
  expect([path(steps, "next"), path(steps, "skipped")]).toEqual(["night sorry agents", "night pass agents"]);
});

test("a skipped step at the end of a branch does not lead into the next branch", () => {
  const steps = makeSkippable(
    [{ ...QUESTION, on: { A: "a", B: "b" } }, { step: "a", say: "Hi", if: "x", next: "agents" }, { step: "b", say: "Hi" }, QUEUE],
    1,
  );
  expect(path(steps, "skipped")).toBe("topic a pass agents");
  expect(add(steps, 2, undefined, "more")[2]).toEqual({ step: "pass", next: "more" });
});

test("jumps follow a renamed step and a reworded answer", () => {
  const steps = add([QUESTION, QUEUE], 0, "A", "a");
  expect(path(rename(steps, 1, "order"), "A")).toBe("topic order agents");
  expect(rename(rename(steps, 1, "order"), 1, "a")).toEqual(steps);
  expect(withAnswers(steps[0] ?? {}, [{ text: "Order ", target: "a" }, { text: "" }])["on"]).toEqual({ Order: "a" });
});

test("the steps after the chat stay there when the first of them is removed", () => {
  const steps = remove([QUEUE, { step: "closed", ask: "Happy?" }, { step: "thanks", say: "Thanks" }], 1);
  expect(steps[1]).toEqual({ step: "closed", say: "Thanks", renamed_from: "thanks" });
});

test("a new bot ends a solved chat, and leaves the other paths as they were", () => {
  const bot = { step: "bot", bot: "help" };
  const first = closeWhenSolved([bot, QUESTION, QUEUE], 0, { close: "Bye" });
  expect([path(first, "solved"), path(first, "next")]).toEqual(["bot close", "bot topic agents"]);
  const branch = closeWhenSolved([{ ...bot, next: "agents" }, { step: "b", say: "Hi" }, QUEUE], 0, { close: "Bye" });
  expect([path(branch, "solved"), path(branch, "next"), path(branch, "next", 1)]).toEqual([
    "bot close",
    "bot agents",
    "b agents",
  ]);
});

const TEAMS: Step[] = [
  { step: "france", queue: "france", next: "sorry" },
  { step: "germany", queue: "germany" },
  { step: "sorry", close: "Sorry" },
];

test("a step is unreachable unless a path, a transfer, a wake or the close leads to it", () => {
  expect(unreachableSteps(TEAMS)).toEqual([1]);
  expect(unreachableSteps(TEAMS, ["germany"])).toEqual([]);
  expect(unreachableSteps(TEAMS.with(1, { ...TEAMS[1], title: "Germany" }))).toEqual([]);
  expect(unreachableSteps([...TEAMS, { step: "late", say: "Hi" }, { step: "closed", say: "Bye" }])).toEqual([1, 3]);
});

test("a new condition leads to the step below if nothing else does", () => {
  const steps = makeSkippable(TEAMS.with(0, { ...TEAMS[0], if: "speaks('fr')" }), 0);
  expect([path(steps, "next"), path(steps, "skipped")]).toEqual(["france sorry", "france germany sorry"]);
});
