/**
 * Takes the steps of a macro, as ordinary requests after the reply. From then on a step is owed until the server has
 * stored it, so that neither a failure nor a reload loses it.
 */

import { isUnknown, type Step } from "../../staff/macros/steps.ts";
import { clock } from "../../transport/index.ts";
import type { Conversation } from "../state/conversation.ts";

const HOUR_MS = 3_600_000;

export const isSame = (one: Step, other: Step): boolean => one.kind === other.kind && one.value === other.value;
export const isLast = ({ kind }: Step): boolean => kind === "snooze" || kind === "complete";

export const isImpossible = (one: Conversation, step: Step): boolean =>
  isUnknown(step, one.facts.value.unit) || (step.kind === "snooze" && !one.canPark);

export const owed = (one: Conversation): Step[] => JSON.parse(one.draft("macro").value || "[]");

export function setOwed(one: Conversation, steps: Step[]): void {
  one.draft("macro").value = steps.length ? JSON.stringify(steps) : "";
}

/** The owed steps and these, with one last step at most. */
export function withOwed(one: Conversation, steps: Step[]): Step[] {
  const all = [...owed(one).filter((step) => !steps.some((other) => isSame(step, other))), ...steps];
  return [...all.filter((step) => !isLast(step)), ...all.filter(isLast).slice(-1)];
}

export const owe = (one: Conversation, steps: Step[]): void => setOwed(one, withOwed(one, steps));

export function requestStep(one: Conversation, { kind, value }: Step, after = one.lastShown, hasReply = false): void {
  if (kind === "add" || kind === "remove") one.request({ op: "tags", [kind]: [value] });
  else if (kind === "complete") one.complete({ after, with_reply: hasReply });
  // The minute keeps the longest snooze within the server's limit.
  else if (kind === "snooze")
    one.park({ after, ...(value && { due: new Date(clock.now() + Number(value) * HOUR_MS - 60_000).toISOString() }) });
  else one.request({ op: "transfer", [kind]: value });
}

/** What restores the conversation as it is now. The server itself ends a snooze or a completion with its email. */
export function opposites(one: Conversation, steps: Step[]): Step[] {
  const { tags, queue, inbox } = one.facts.value;
  const assignee: Step = { kind: "agent", value: inbox?.assignee ?? one.agent };
  return steps.flatMap(({ kind, value }): Step[] => {
    if (kind === (tags.includes(value) ? "remove" : "add")) return [{ kind: kind === "add" ? "remove" : "add", value }];
    if (kind === "queue" && inbox) return [{ kind, value: queue }, assignee];
    return kind === "agent" && inbox ? [assignee] : [];
  });
}
