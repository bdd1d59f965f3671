/** The steps that Send takes, as chips in the composer. */

import { useEffect, useLayoutEffect } from "preact/hooks";
import { learnChoices } from "../../staff/choices.ts";
import { tMacro } from "../../staff/macros/i18n.ts";
import { type Step, stepLabel } from "../../staff/macros/steps.ts";
import { CloseIcon } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import { isImpossible, isSame, owed, setOwed, withOwed } from "./steps.ts";

const isHeldBack = ({ model }: Conversation): boolean =>
  model.outbox.value.some(({ frame, state }) => frame.op === "send" && state === "refused");

export const waitingSteps = (one: Conversation): Step[] =>
  one.takingSteps.value ? one.written("all").steps : withOwed(one, one.written("all").steps);

export function Macro({ one }: { one: Conversation }) {
  const draft = one.written("all");
  const { macro } = draft;
  useLayoutEffect(() => draft.followText(), [draft.text.value]);
  // An admin may have deleted a tag or disabled a colleague since the page last asked.
  useEffect(() => void (macro.steps.length && learnChoices()), [JSON.stringify(macro.steps)]);
  const waiting = waitingSteps(one);
  const isHeld = waiting.length === 0 && isHeldBack(one);
  const steps = isHeld ? macro.steps : waiting;
  if (steps.length === 0) return null;
  const hasFailed = isHeld || (owed(one).length > 0 && !one.takingSteps.value);
  const skip = (step: Step) => {
    const others = (all: Step[]) => all.filter((other) => !isSame(other, step));
    draft.setMacro({ ...macro, steps: others(macro.steps) });
    setOwed(one, others(owed(one)));
    one.trouble.value = "";
  };
  const chip = (step: Step) => {
    const label = stepLabel(step);
    return (
      <span key={label} class={`chip ${isImpossible(one, step) ? "impossible" : ""}`}>
        <span class="cut">{isImpossible(one, step) ? tMacro("macro.impossible", { step: label }) : label}</span>
        <button
          type="button"
          aria-label={tMacro("macro.drop", { step: label })}
          disabled={one.isSending.value}
          onClick={() => skip(step)}
        >
          <CloseIcon size="small" />
        </button>
      </span>
    );
  };
  return (
    <div key={hasFailed} class="tags macro" role={hasFailed ? "alert" : "status"}>
      <span class={`small-text ${hasFailed ? "failed" : "soft"}`}>
        {tMacro(!hasFailed ? "macro.also" : isHeld ? "macro.held" : "macro.notDone")}
      </span>
      {steps.map(chip)}
    </div>
  );
}
