/** The effects of a standard response as single steps, in the order in which the desk takes them. */

import type { ResponseEffects } from "../../api/index.ts";
import { agentName, availableTags, choices, colleague, isLargeCenter, queueTitle, tagTitle } from "../choices.ts";
import { tMacro } from "./i18n.ts";

export interface Step {
  kind: "add" | "remove" | "queue" | "agent" | "snooze" | "complete";
  /** The tag, queue or agent, or the hours of a snooze. */
  value: string;
}

export function stepsOf({ add_tags = [], remove_tags = [], queue, agent, then, snooze_hours }: ResponseEffects = {}): Step[] {
  const steps = (kind: Step["kind"], values: (string | null | undefined)[]) =>
    values.flatMap((value) => (value ? [{ kind, value }] : []));
  const last = then ? [{ kind: then, value: String(snooze_hours ?? "") }] : [];
  return [
    ...steps("add", add_tags),
    ...steps("remove", remove_tags),
    ...steps("queue", [queue]),
    ...steps("agent", [agent]),
    ...last,
  ];
}

export function stepLabel({ kind, value }: Step): string {
  const hours = Number(value);
  if (kind === "snooze" && hours)
    return hours % 24 ? tMacro("macro.hours", { count: hours }) : tMacro("macro.days", { count: hours / 24 });
  const title = kind === "queue" ? queueTitle : kind === "agent" ? agentName : tagTitle;
  return tMacro(`macro.${kind}`, { name: title(value) });
}

/** Whether a step names a tag, queue or colleague that the unit does not have, or a disabled account. */
export function isUnknown({ kind, value }: Step, unit: string): boolean {
  if (kind === "add") return !availableTags(unit).includes(value);
  if (kind === "queue") return !choices.value?.queues.some((one) => one.queue === value && one.unit === unit);
  // In a large center, a colleague may not have been looked up yet.
  return kind === "agent" && (!!colleague(value)?.disabled || !(colleague(value)?.units.includes(unit) ?? isLargeCenter.value));
}
