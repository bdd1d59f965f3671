/** The form of the selected step. Its keys come from the schema, so a new one appears under "More options". */

import { useSignal } from "@preact/signals";
import { Button, Field, UpIcon } from "../../../ui/index.tsx";
import type { Finding } from "../../model/api.ts";
import { nameFrom } from "../../model/name.ts";
import { Fold } from "../../parts/Fold.tsx";
import { Answers, Branches } from "./Branches.tsx";
import { makeSkippable, remove, rename } from "./edit.ts";
import { tFlow as t } from "./i18n.ts";
import { Condition, Findings, StepField, stepSchema } from "./StepField.tsx";
import { actionOf, answersOf, CLOSED_STEP, indexOf, nameOf, resultsOf, type Step } from "./steps.ts";
import { type Flow, kindText } from "./words.ts";

/** Shown at once, like the key of the step's action. */
const COMMON_KEYS = ["choices", "expect", "save", "announce", "add_tags", "send", "keep", "subject"];
/** These keys have dedicated controls. */
const STRUCTURAL_KEYS = ["step", "if", "on", "next"];

interface StepFormProps {
  flow: Flow;
  index: number;
  /** `selected` is the step to show afterwards, if it is another one. */
  onChange: (steps: Step[], selected?: number) => void;
}

function keysOfStep(step: Step): string[] {
  const own = stepSchema().anyOf?.find(({ title }) => title === actionOf(step));
  const isUseless = (key: string) =>
    (key === "within" && resultsOf(step).length === 0) || (key === "expect" && answersOf(step).length > 0);
  const all = [own, stepSchema()].flatMap((schema) => schema?.["x-order"] ?? []);
  return all.filter((key) => !STRUCTURAL_KEYS.includes(key) && (key in step || !isUseless(key)));
}

export function StepForm({ flow, index, onChange }: StepFormProps) {
  const { steps } = flow;
  const step = steps[index] ?? {};
  const initial = useSignal(step).value;
  const [action, keys] = [actionOf(step), keysOfStep(step)];
  const props = { flow, index, step, onChange: (changed: Step) => onChange(steps.with(index, changed)) };
  const shown = keys.filter((key) => key === action || COMMON_KEYS.includes(key) || key in initial);
  const field = (name: string) =>
    name === "choices" ? <Answers key={name} {...props} /> : <StepField key={name} {...props} name={name} />;
  const hasNoField = ({ key = "" }: Finding) => {
    const [number, name = ""] = key.split(".");
    return number === String(index + 1) && ![...keys, "if", "next"].includes(name);
  };
  const move = (to: number) => ({
    disabled: !steps[to] || [step, steps[to]].some((one) => nameOf(one) === CLOSED_STEP),
    onClick: () => onChange(steps.toSpliced(index, 1).toSpliced(to, 0, step), to),
  });
  return (
    <>
      <div class="row flow-head">
        <h2 id="flow-step-title" class="grow" tabIndex={-1}>{`${index + 1}. ${kindText(step)}`}</h2>
        <Button bare small icon={UpIcon} iconLabel={t("moveUp")} {...move(index - 1)} />
        <Button bare small icon={UpIcon} class="flow-down" iconLabel={t("moveDown")} {...move(index + 1)} />
        <Button bare small disabled={steps.length === 1} onClick={() => onChange(remove(steps, index), Math.max(0, index - 1))}>
          {t("remove")}
        </Button>
      </div>
      <div class="admin-notes">
        <Findings select={(all) => all.filter(hasNoField)} />
      </div>
      <div class="admin-fields">
        {shown.map(field)}
        <Condition
          {...props}
          onChange={"if" in step ? props.onChange : (changed) => onChange(makeSkippable(steps.with(index, changed), index))}
        />
        {action !== "close" && <Branches {...props} />}
        <Fold title={t("more")} reveal={false}>
          {keys.filter((key) => !shown.includes(key)).map(field)}
          {nameOf(step) !== CLOSED_STEP && <StepName flow={flow} index={index} onChange={onChange} />}
        </Fold>
      </div>
    </>
  );
}

function StepName({ flow: { steps }, index, onChange }: StepFormProps) {
  const typed = useSignal(nameOf(steps[index]));
  const isFree = (name: string) => name !== "" && name !== CLOSED_STEP && [-1, index].includes(indexOf(steps, name));
  const set = (text: string) => {
    typed.value = text;
    if (isFree(nameFrom("flow", text))) onChange(rename(steps, index, nameFrom("flow", text)));
  };
  const error = isFree(nameFrom("flow", typed.value)) ? undefined : t("nameTaken");
  return (
    <Field label={t("key.step")} value={typed.value} error={error} onInput={({ currentTarget }) => set(currentTarget.value)} />
  );
}
