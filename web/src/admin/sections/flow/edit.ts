/**
 * Changes a flow's steps without rerouting its other paths. A step continues at the one below by default, so a
 * plain insertion would let one branch run into the next. Pure.
 */

import { asTable, child, isEmpty, type Value, withKey } from "../../model/values.ts";
import {
  actionOf,
  answersOf,
  branchesEveryAnswer,
  CLOSED_STEP,
  continuesBelow,
  type Exit,
  exitOf,
  indexOf,
  nameOf,
  type Step,
  unreachableSteps,
} from "./steps.ts";

export function withUniqueName(steps: Step[], step: Step): Step {
  let name: string = actionOf(step);
  for (let number = 2; indexOf(steps, name) >= 0; number += 1) name = `${actionOf(step)}-${number}`;
  return { step: name, ...step };
}

/** Sets or removes the jump for a result, or without one for all other results. */
export function withJump(step: Step, result: string | undefined, target: Value | undefined): Step {
  if (result === undefined) return withKey(step, "next", target);
  const on = withKey(step["on"], result, target);
  return withKey(step, "on", isEmpty(on) ? undefined : on);
}

/** Makes the way into a position explicit, so that it bypasses a step that is inserted there. */
function detach(steps: Step[], position: number): Step[] {
  const [above = {}, next] = [steps[position - 1], nameOf(steps[position])];
  // A false condition always leads to the step below.
  if ("if" in above) return steps.toSpliced(position, 0, withUniqueName(steps, { next }));
  return continuesBelow(above) ? steps.with(position - 1, { ...above, next }) : steps;
}

/** Puts a named step on an exit. If paths must bypass it to reach the end of the flow, they meet at `ending`. */
export function insert(steps: Step[], { kind, result, from, to }: Exit, step: Step, ending: Step): Step[] {
  const source = steps[from];
  const leadingTo = (next: Value | undefined) => (actionOf(step) === "close" || next === undefined ? step : { ...step, next });
  if (!source || kind === "skipped") return steps.toSpliced(from + 1, 0, step);
  if (kind === "next" && !("if" in source && "next" in source)) {
    return steps.toSpliced(
      from,
      1,
      withKey(source, "next", actionOf(source) === "pass" ? nameOf(step) : undefined),
      leadingTo(source["next"]),
    );
  }
  let jumping = withJump(source, result, nameOf(step));
  if (kind === "result" && branchesEveryAnswer(jumping) && !branchesEveryAnswer(source))
    jumping = withKey(jumping, "next", undefined);
  const position = Math.max(to, from + 1);
  const all = [...steps.with(from, jumping), ...(position < steps.length ? [] : [withUniqueName([...steps, step], ending)])];
  const detached = detach([...all, step], position).slice(0, -1);
  return detached.toSpliced(position + detached.length - all.length, 0, leadingTo(to > from ? undefined : steps[to]?.["step"]));
}

function redirect(steps: Step[], from: string, to: Value | undefined): Step[] {
  return steps.map((step) => {
    const results = Object.keys(asTable(step["on"])).filter((result) => child(step["on"], result) === from);
    return results.reduce((own, result) => withJump(own, result, to), step["next"] === from ? withKey(step, "next", to) : step);
  });
}

/** `renamed_from` lets the server find the step's comments. */
export function rename(steps: Step[], index: number, name: string): Step[] {
  const original = steps[index]?.["renamed_from"] ?? nameOf(steps[index]);
  const step = withKey({ ...steps[index], step: name }, "renamed_from", original === name ? undefined : original);
  return redirect(steps.with(index, step), nameOf(steps[index]), name);
}

/** Whatever led to the step then leads to its successor. */
export function remove(steps: Step[], index: number): Step[] {
  const [above, step = {}, below] = [steps[index - 1], steps[index], steps[index + 1]];
  const rest = steps.toSpliced(index, 1);
  if (nameOf(step) === CLOSED_STEP && below) return rename(rest, index, CLOSED_STEP);
  const next = step["next"] === step["step"] || "if" in step ? undefined : step["next"];
  if (above && next !== undefined && continuesBelow(above)) rest[index - 1] = { ...above, next };
  return redirect(rest, nameOf(step), actionOf(step) === "close" ? undefined : (next ?? below?.["step"]));
}

/** Sets a question's answers. One that is reworded keeps its branch, and one that is removed loses it. */
export function withAnswers(step: Step, answers: { text: string; target?: Value }[]): Step {
  const filled = answers.filter(({ text }) => text.trim());
  const bare = answersOf(step).reduce((own, answer) => withJump(own, answer, undefined), step);
  const branched = filled.reduce((own, { text, target }) => withJump(own, text.trim(), target), bare);
  if (filled.length === 0) return withKey(branched, "choices", undefined);
  return { ...withKey(branched, "expect", undefined), choices: filled.map(({ text }) => text.trim()) };
}

/**
 * Keeps a step's path when its new condition skips it: its jump becomes a step of its own. If nothing else
 * leads to the step below, that one is the alternative instead.
 */
export function makeSkippable(steps: Step[], index: number): Step[] {
  const { next, ...step } = steps[index] ?? {};
  if (next === undefined || !("if" in step) || actionOf(step) === "pass") return steps;
  const split = steps.toSpliced(index, 1, step, withUniqueName(steps, { next }));
  return unreachableSteps(split).includes(index + 2) ? steps : split;
}

/** Lets both sides of a newly inserted condition lead to where its path led before. */
export function forkCondition(steps: Step[], index: number, ending: Step): Step[] {
  const next = steps[index]?.["next"];
  if (next !== undefined) return steps.toSpliced(index + 1, 0, withUniqueName(steps, { next }));
  const all = steps[index + 1] ? steps : [...steps, withUniqueName(steps, ending)];
  return all.with(index, { ...steps[index], next: nameOf(all[index + 1]) });
}

/** Ends the chat when a newly inserted bot has solved it, so that the customer is not queued afterward. */
export function closeWhenSolved(steps: Step[], index: number, ending: Step): Step[] {
  if (actionOf(steps[index] ?? {}) !== "bot") return steps;
  const exit = exitOf(steps, index, "solved");
  return steps[exit.to] ? insert(steps, exit, withUniqueName(steps, ending), ending) : steps;
}
