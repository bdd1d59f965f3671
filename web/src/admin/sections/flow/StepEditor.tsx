/** The diagram beside the form of the selected step. */

import { type Signal, useSignal } from "@preact/signals";
import { useContext, useLayoutEffect } from "preact/hooks";
import { FormDialog } from "../../../staff/parts/FormDialog.tsx";
import { Button, PlusIcon } from "../../../ui/index.tsx";
import { FormContext, findingsAt } from "../../form/context.ts";
import { Notice } from "../../parts/Notice.tsx";
import { Tile } from "../../parts/Tile.tsx";
import { Diagram } from "./Diagram.tsx";
import { closeWhenSolved, forkCondition, insert, makeSkippable, withUniqueName } from "./edit.ts";
import { tFlow as t } from "./i18n.ts";
import { ACTION_ICONS } from "./icons.ts";
import { StepForm } from "./StepForm.tsx";
import { ACTIONS, actionOf, CLOSED_STEP, type Exit, indexOf, isAfterChat, nameOf, type Step, unreachableSteps } from "./steps.ts";
import { endingStep, newStep } from "./templates.ts";
import { type Flow, firstText } from "./words.ts";

interface StepEditorProps {
  flow: Flow;
  selected: Signal<number>;
  reached: string | undefined;
  /** A structural change adds, moves or removes a step. */
  onChange: (steps: Step[], isStructural: boolean) => void;
}

export function StepEditor({ flow, selected, reached, onChange }: StepEditorProps) {
  const { steps } = flow;
  const { errors } = useContext(FormContext);
  const adding = useSignal<Exit | typeof CLOSED_STEP | null>(null);
  const selections = useSignal(0);
  const [index, insertAt] = [Math.min(selected.value, steps.length - 1), adding.value];
  useLayoutEffect(() => {
    if (selections.value === 0) return;
    document.querySelector(".flow-step[aria-current=true]")?.scrollIntoView({ block: "nearest" });
    document.getElementById("flow-step-title")?.focus();
  }, [selections.value]);
  const select = (next: number) => {
    selected.value = next;
    selections.value += 1;
  };
  const change = (changed: Step[], next?: number) => {
    onChange(changed, next !== undefined);
    if (next !== undefined) select(next);
  };
  const isAfter = insertAt === CLOSED_STEP || (insertAt !== null && isAfterChat(steps, insertAt.from));
  const add = (at: Exit | typeof CLOSED_STEP, values: Step) => {
    const step = at === CLOSED_STEP ? { ...values, step: CLOSED_STEP } : withUniqueName(steps, values);
    const all = at === CLOSED_STEP ? [...steps, step] : insert(steps, at, step, endingStep(isAfter));
    const added = indexOf(all, nameOf(step));
    adding.value = null;
    const linked = actionOf(step) === "pass" ? forkCondition(all, added, endingStep(isAfter)) : makeSkippable(all, added);
    change(closeWhenSolved(linked, added, endingStep(isAfter)), added);
  };
  const wakeSteps = flow.catalog("service").map(({ values }) => String(values["wake_step"] ?? ""));
  const unused = unreachableSteps(steps, wakeSteps);
  return (
    <>
      <div class="flow-picture">
        {unused.length > 0 && (
          <Notice kind="warning">
            {t("unreachable.about", { count: unused.length, numbers: unused.map((at) => at + 1).join(", ") })}
          </Notice>
        )}
        <Diagram
          flow={flow}
          selected={index}
          reached={reached}
          unreachable={unused}
          hasError={(at) => findingsAt(errors, [String(at + 1)], true).length > 0}
          onSelect={select}
          onAdd={(exit) => (adding.value = exit)}
        />
        {indexOf(steps, CLOSED_STEP) < 0 && (
          <Button small bare icon={PlusIcon} onClick={() => (adding.value = CLOSED_STEP)}>
            {t("add.afterChat")}
          </Button>
        )}
      </div>
      <section class="flow-form" aria-labelledby="flow-step-title">
        <StepForm key={`${selections.value} ${index}`} flow={flow} index={index} onChange={change} />
      </section>
      {insertAt && (
        <FormDialog title={t("add")} onClose={() => (adding.value = null)}>
          <div class="admin-choice-tiles">
            {ACTIONS.filter((action) => !isAfter || !["bot", "close"].includes(action)).map((action) => {
              const step = newStep(action, flow);
              const detail = (!step && firstText(`needs.${action}`)) || t(`action.${action}.detail`);
              return (
                <Tile
                  key={action}
                  icon={ACTION_ICONS[action]}
                  title={t(`action.${action}`)}
                  detail={detail}
                  onSelect={step && (() => add(insertAt, step))}
                />
              );
            })}
          </div>
        </FormDialog>
      )}
    </>
  );
}
