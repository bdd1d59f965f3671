/** Adds the answer bot to a flow, and removes it. Pure. */

import { child, withKey } from "../../model/values.ts";
import { closeWhenSolved, remove, withUniqueName } from "./edit.ts";
import { actionOf, CLOSED_STEP, exitsOf, indexOf, nameOf, type Step } from "./steps.ts";

/** The position of the first step of one of these bots, or -1. */
export const botStepIndex = (steps: Step[], bots: string[]): number =>
  steps.findIndex((step) => actionOf(step) === "bot" && bots.includes(String(step["bot"])));

const isOpening = (step: Step): boolean =>
  !["queue", "bot", "close"].includes(actionOf(step)) && !("on" in step || "next" in step) && nameOf(step) !== CLOSED_STEP;

/** The bot precedes the first branch or queue, so that every customer reaches it. If nothing follows, `queue` does. */
export function withBot(steps: Step[], bot: string, queue: string, ending: Step): Step[] {
  const found = steps.findIndex((step) => !isOpening(step));
  const index = found < 0 ? steps.length : found;
  const handover = found < 0 || nameOf(steps[index]) === CLOSED_STEP ? [withUniqueName(steps, { queue })] : [];
  return closeWhenSolved(steps.toSpliced(index, 0, withUniqueName(steps, { bot }), ...handover), index, ending);
}

/** Customers then continue where the bot handed them over. An ending that only the bot used is removed too. */
export function withoutBots(steps: Step[], bots: string[]): Step[] {
  const index = botStepIndex(steps, bots);
  const step = steps[index];
  if (!step) return steps;
  const next = child(step["on"], "agent") ?? step["next"];
  const ending = indexOf(steps, child(step["on"], "solved"));
  const bypassed = steps.with(index, withKey({ step: nameOf(step) }, "next", next));
  const isUsed = ending <= 0 || bypassed.some((_, from) => exitsOf(bypassed, from).some(({ to }) => to === ending));
  const rest = isUsed || actionOf(steps[ending] ?? {}) !== "close" ? bypassed : bypassed.toSpliced(ending, 1);
  const at = indexOf(rest, nameOf(step));
  // A jump over other steps stays, as a step of its own.
  const jumps = next !== undefined && next !== nameOf(rest[at + 1]) && next !== nameOf(step);
  return withoutBots(jumps ? rest : remove(rest.with(at, { step: nameOf(step) }), at), bots);
}
