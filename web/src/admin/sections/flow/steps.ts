/** A flow's steps as values, and where each one leads. The steps may be unfinished or invalid. Pure. */

import { asList, asTable, child, type Values } from "../../model/values.ts";

export type Step = Values;

/** The first step after the chat. */
export const CLOSED_STEP = "closed";
/** `pass` has no action, and only jumps. */
export const ACTIONS = ["say", "ask", "queue", "pass", "close", "bot", "set", "wait", "call", "mail"] as const;
export type Action = (typeof ACTIONS)[number];

/** The keys that select each action. In a queue step, `bot` is an option, so `queue` is tested first. */
const SELECTORS: Partial<Record<Action, string[]>> = { say: ["say", "url"], set: ["set", "add_tags", "remove_tags"] };
const RESULTS: Partial<Record<Action, string[]>> = {
  ask: ["other", "timeout"],
  queue: ["timeout", "full"],
  bot: ["solved", "agent", "failed", "timeout"],
  call: ["ok", "refused", "timeout"],
  mail: ["ok", "refused", "timeout"],
};

export const nameOf = (step: Step | undefined): string => String(step?.["step"] ?? "");
export const indexOf = (steps: Step[], name: unknown): number => steps.findIndex((step) => nameOf(step) === String(name));
export const answersOf = (step: Step): string[] => asList(step["choices"]).map(String);

export const actionOf = (step: Step): Action =>
  ACTIONS.find((action) => (SELECTORS[action] ?? [action]).some((key) => key in step)) ?? "pass";

export const isAfterChat = (steps: Step[], index: number): boolean => indexOf(steps.slice(0, index + 1), CLOSED_STEP) >= 0;

/** The results that can have a branch, apart from the answers. */
export function resultsOf(step: Step): string[] {
  const all = new Set([...(RESULTS[actionOf(step)] ?? []), ...Object.keys(asTable(step["on"]))]);
  return [...all].filter((result) => !answersOf(step).includes(result));
}

/** Without `next`, such a question is repeated after an unrecognized answer. */
export const branchesEveryAnswer = (step: Step): boolean =>
  answersOf(step).length > 0 && answersOf(step).every((answer) => child(step["on"], answer) !== undefined);

/** Whether the step below follows once this one has run. */
export const continuesBelow = (step: Step): boolean =>
  !("next" in step) && actionOf(step) !== "close" && !branchesEveryAnswer(step);

/** A way out of a step: by a result, by any other result, by a false condition, or by closing the chat. */
export interface Exit {
  kind: "result" | "next" | "skipped" | "closed";
  result?: string;
  from: number;
  /** The number of steps stands for the end of the flow, and -1 for a step that does not exist. */
  to: number;
}

export function exitOf(steps: Step[], from: number, result?: string): Exit {
  const step = steps[from] ?? {};
  const name = (result === undefined ? undefined : child(step["on"], result)) ?? step["next"];
  return {
    kind: result === undefined ? "next" : "result",
    result,
    from,
    to: name === undefined ? from + 1 : indexOf(steps, name),
  };
}

export function exitsOf(steps: Step[], from: number): Exit[] {
  const step = steps[from] ?? {};
  const skipped: Exit[] = "if" in step && !continuesBelow(step) ? [{ kind: "skipped", from, to: from + 1 }] : [];
  if (actionOf(step) === "close") {
    const closed = indexOf(steps, CLOSED_STEP);
    return [{ kind: "closed", from, to: closed < 0 ? steps.length : closed }, ...skipped];
  }
  const results = new Set([...answersOf(step), ...Object.keys(asTable(step["on"]))]);
  const next = "next" in step || continuesBelow(step) ? [exitOf(steps, from)] : [];
  return [...[...results].map((result) => exitOf(steps, from, result)), ...next, ...skipped];
}

/** The steps to which no path leads. Transfers, the close of the chat and `entries` also start a path. */
export function unreachableSteps(steps: Step[], entries: string[] = []): number[] {
  const isEntry = (step: Step, index: number) =>
    index === 0 || "title" in step || [CLOSED_STEP, ...entries].includes(nameOf(step));
  const reached = new Set(steps.flatMap((step, index) => (isEntry(step, index) ? [index] : [])));
  for (const from of reached) {
    const step = steps[from];
    if (!step) continue;
    for (const { to } of exitsOf(steps, from)) reached.add(to);
    if ("within" in step && actionOf(step) === "ask") reached.add(exitOf(steps, from, "timeout").to);
  }
  return [...steps.keys()].filter((index) => !reached.has(index));
}

/** The steps that a step may jump to. After the chat, a flow can only jump forward. */
export function targetsOf(steps: Step[], from: number): number[] {
  const closed = indexOf(steps, CLOSED_STEP);
  return [...steps.keys()].filter((to) => closed < 0 || (from >= closed ? to > from : to <= closed));
}
