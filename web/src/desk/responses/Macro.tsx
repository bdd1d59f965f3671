/**
 * The steps of a macro: chips in the composer, and ordinary requests after the reply. A step stays in the draft
 * until the server has stored it, so that neither a failure nor a reload loses it.
 */

import { signal } from "@preact/signals";
import { tMacro } from "../../staff/macros/i18n.ts";
import { isUnknown, type Step, stepLabel } from "../../staff/macros/steps.ts";
import { clock } from "../../transport/index.ts";
import { CloseIcon } from "../../ui/index.tsx";
import { type Reply, sendReply, whenStored } from "../sheet/reply.ts";
import type { Conversation } from "../state/conversation.ts";

type Drafted = Step & { isTried?: boolean };

const HOUR_MS = 3_600_000;
/** The steps that this page is taking now. */
const running = signal<readonly string[]>([]);

const idOf = (one: Conversation, { kind, value }: Step) => `${one.session} ${kind} ${value}`;
const drafted = (one: Conversation): Drafted[] => JSON.parse(one.draft("macro").value || "[]");
const keep = (one: Conversation, steps: Drafted[]) => (one.draft("macro").value = steps.length ? JSON.stringify(steps) : "");
const drop = (one: Conversation, step: Step) =>
  keep(
    one,
    drafted(one).filter((other) => idOf(one, other) !== idOf(one, step)),
  );
const isLast = ({ kind }: Step) => kind === "snooze" || kind === "complete";

const isHeldBack = ({ model }: Conversation) =>
  model.outbox.value.some(({ frame, state }) => frame.op === "send" && state === "refused");

/** The steps that the next Send takes. */
export const waitingSteps = (one: Conversation): Drafted[] =>
  drafted(one).filter((step) => !running.value.includes(idOf(one, step)));

/** Resolves to whether the server stored it. */
function take(one: Conversation, { kind, value }: Step, after: number, hasReply: boolean): Promise<boolean> {
  if (kind === "add" || kind === "remove") one.request({ op: "tags", [kind]: [value] });
  else if (kind === "complete") one.complete({ after, with_reply: hasReply });
  // The minute keeps the longest snooze within the server's limit.
  else if (kind === "snooze")
    one.park({ after, ...(value && { due: new Date(clock.now() + Number(value) * HOUR_MS - 60_000).toISOString() }) });
  else one.request({ op: "transfer", [kind]: value });
  return whenStored(one, one.model.thread.outbox.at(-1)?.frame.id ?? "");
}

/** Sends the reply, if there is one, and then takes the steps until one fails. */
export async function runMacro(one: Conversation, reply: Reply): Promise<void> {
  // "Send and snooze" and "Send and complete" replace the macro's own last step.
  const ending: Step[] = reply.next ? [{ kind: reply.next === "park" ? "snooze" : "complete", value: "" }] : [];
  const steps = [...waitingSteps(one).filter((step) => !(reply.next && isLast(step))), ...ending];
  const ids = steps.map((step) => idOf(one, step));
  const hasReply = reply.text.trim() !== "" || one.written("all").files.length > 0;
  // A second Enter must not complete a conversation whose reply was just held back.
  if (!hasReply && isHeldBack(one)) return;
  running.value = [...running.value, ...ids];
  keep(
    one,
    steps.map((step) => ({ ...step, isTried: true })),
  );
  try {
    if (hasReply && !(await sendReply(one, { ...reply, next: null }))) return;
    for (const step of steps) {
      if (!(await take(one, step, reply.after, hasReply))) return;
      drop(one, step);
    }
  } finally {
    running.value = running.value.filter((id) => !ids.includes(id));
  }
}

export function Macro({ one }: { one: Conversation }) {
  const steps = waitingSteps(one);
  if (steps.length === 0) return null;
  const hasFailed = steps.some(({ isTried }) => isTried);
  const chip = (step: Step) => {
    const label = stepLabel(step);
    const isImpossible = isUnknown(step, one.facts.value.unit) || (step.kind === "snooze" && !one.canPark);
    return (
      <span key={label} class={`chip ${isImpossible ? "impossible" : ""}`}>
        <span class="cut">{isImpossible ? tMacro("macro.impossible", { step: label }) : label}</span>
        <button type="button" aria-label={tMacro("macro.drop", { step: label })} onClick={() => drop(one, step)}>
          <CloseIcon size="small" />
        </button>
      </span>
    );
  };
  return (
    <div key={hasFailed} class="tags macro" role={hasFailed ? "alert" : "status"}>
      <span class={`small-text ${hasFailed ? "failed" : "soft"}`}>
        {tMacro(!hasFailed ? "macro.also" : isHeldBack(one) ? "macro.held" : "macro.notDone")}
      </span>
      {steps.map(chip)}
    </div>
  );
}
