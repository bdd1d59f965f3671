/** The steps of a macro, as fields of the reply or as requests of their own. */

import type { WholeEmail } from "../../api/index.ts";
import { isUnknown, type Step } from "../../staff/macros/steps.ts";
import { clock } from "../../transport/index.ts";
import type { Conversation } from "../state/conversation.ts";

const HOUR_MS = 3_600_000;

export const isFinalStep = ({ kind }: Step): boolean => kind === "snooze" || kind === "complete";

export const isImpossible = (conversation: Conversation, step: Step): boolean =>
  isUnknown(step, conversation.facts.value.unit) || (step.kind === "snooze" && !conversation.canPark);

/** The minute keeps the longest snooze within the server's limit. */
const dueOf = (hours: string) => (hours ? { due: new Date(clock.now() + Number(hours) * HOUR_MS - 60_000).toISOString() } : {});

export function fieldsOf(steps: Step[]): WholeEmail {
  const fields: WholeEmail = {};
  for (const { kind, value } of steps) {
    if (kind === "add" || kind === "remove") fields[`${kind}_tags`] = [...(fields[`${kind}_tags`] ?? []), value];
    else if (kind === "queue" || kind === "agent") fields[kind] = value;
    else fields[kind] = dueOf(value);
  }
  return fields;
}

export function requestStep(
  conversation: Conversation,
  { kind, value }: Step,
  after = conversation.lastShown,
  hasReply = false,
): void {
  if (kind === "add" || kind === "remove") conversation.request({ op: "tags", [kind]: [value] });
  else if (kind === "queue" || kind === "agent") conversation.request({ op: "transfer", [kind]: value });
  else if (conversation.isPending(kind === "snooze" ? "park" : "conclude")) return;
  else if (kind === "snooze") conversation.park({ after, ...dueOf(value) });
  else conversation.complete({ after, with_reply: hasReply });
}

/** What restores the conversation as it is now. The server itself ends a snooze or a completion with its email. */
export function undoSteps(conversation: Conversation, steps: Step[]): Step[] {
  const { tags, queue, inbox } = conversation.facts.value;
  const assignee: Step = { kind: "agent", value: inbox?.assignee ?? conversation.agent };
  return steps.flatMap(({ kind, value }): Step[] => {
    if (kind === (tags.includes(value) ? "remove" : "add")) return [{ kind: kind === "add" ? "remove" : "add", value }];
    if (kind === "queue" && inbox) return [{ kind, value: queue }, assignee];
    return kind === "agent" && inbox ? [assignee] : [];
  });
}
