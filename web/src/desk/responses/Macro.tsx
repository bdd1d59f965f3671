/** The steps that Send takes, as chips in the composer. */

import { useEffect, useLayoutEffect } from "preact/hooks";
import { loadChoices } from "../../staff/choices.ts";
import { tMacro } from "../../staff/macros/i18n.ts";
import { type Step, stepLabel } from "../../staff/macros/steps.ts";
import { CloseIcon } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import { isImpossible } from "./steps.ts";

export function Macro({ conversation }: { conversation: Conversation }) {
  const draft = conversation.fullDraft("all");
  const { macro, steps } = draft;
  useLayoutEffect(() => draft.followText(), [draft.text.value]);
  // An admin may have deleted a tag or disabled a colleague since the page last asked.
  useEffect(() => void (macro.steps.length && loadChoices()), [JSON.stringify(macro.steps)]);
  if (steps.length === 0) return null;
  const skip = (step: Step) => {
    draft.setMacro({ ...macro, steps: steps.filter((other) => other !== step) });
    conversation.sendError.value = "";
  };
  const chip = (step: Step) => {
    const label = stepLabel(step);
    return (
      <span key={label} class={`chip ${isImpossible(conversation, step) ? "impossible" : ""}`}>
        <span class="cut">{isImpossible(conversation, step) ? tMacro("macro.impossible", { step: label }) : label}</span>
        <button
          type="button"
          aria-label={tMacro("macro.drop", { step: label })}
          disabled={conversation.isSending.value}
          onClick={() => skip(step)}
        >
          <CloseIcon size="small" />
        </button>
      </span>
    );
  };
  return (
    <div class="tags macro" role="status">
      <span class="small-text soft">{tMacro("macro.also")}</span>
      {steps.map(chip)}
    </div>
  );
}
