/** The answers of a question, and where each result of a step leads. */

import { useSignal } from "@preact/signals";
import { Button, PlusIcon } from "../../../ui/index.tsx";
import { RemoveButton } from "../../form/Collections.tsx";
import { child, deepEqual, type Value } from "../../model/values.ts";
import { withAnswers, withJump } from "./edit.ts";
import { tFlow as t } from "./i18n.ts";
import { Row, type StepProps } from "./StepField.tsx";
import { actionOf, answersOf, branchesEveryAnswer, exitOf, indexOf, nameOf, resultsOf, targetsOf } from "./steps.ts";
import { exitText, kindText, resultText, stepSummary } from "./words.ts";

const ANSWERS_MAX = 20;
const SUMMARY_CHARS_MAX = 40;

const shortened = (text: string) => (text.length > SUMMARY_CHARS_MAX ? `${text.slice(0, SUMMARY_CHARS_MAX)}…` : text);

/** Chooses the step that follows a result, or without one all other results. */
function Jump({ flow, index, step, result, onChange }: StepProps & { result?: string }) {
  const { steps } = flow;
  const target = result === undefined ? step["next"] : child(step["on"], result);
  const targets = targetsOf(steps, index);
  const label = result === undefined ? exitText(step, exitOf(steps, index)) : resultText(step, result);
  const defaultLabelKey = branchesEveryAnswer(step) ? "jump.askAgain" : index + 1 < steps.length ? "jump.below" : "end";
  return (
    <label class="flow-jump">
      <span dir="auto">{label}</span>
      <select
        class="field"
        value={String(target ?? "")}
        onChange={({ currentTarget }) => onChange(withJump(step, result, currentTarget.value || undefined))}
      >
        <option value="">{t(result === undefined ? defaultLabelKey : "jump.none")}</option>
        {target !== undefined && !targets.includes(indexOf(steps, target)) && <option>{String(target)}</option>}
        {targets.map((to) => {
          const other = steps[to] ?? {};
          return (
            <option key={to} value={nameOf(other)}>
              {[`${to + 1}. ${kindText(other)}`, shortened(stepSummary(flow, other))].filter(Boolean).join(": ")}
            </option>
          );
        })}
      </select>
    </label>
  );
}

export function Branches(props: StepProps) {
  const { step } = props;
  const typed = useSignal("");
  const added = useSignal<string[]>([]);
  const results = new Set([...answersOf(step), ...resultsOf(step), ...added.value]);
  const add = () => {
    added.value = [...added.value, typed.value.trim()].filter(Boolean);
    typed.value = "";
  };
  return (
    <Row {...props} name="next" isGroup>
      {() => (
        <div class="admin-rows">
          {[...results].map((result) => (
            <Jump key={result} {...props} result={result} />
          ))}
          <Jump {...props} />
          {actionOf(step) === "bot" && (
            <div class="flow-custom">
              <label class="labelled grow">
                <span class="soft">{t("jump.custom")}</span>
                <input
                  class="field"
                  value={typed.value}
                  onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
                  onKeyDown={({ key }) => key === "Enter" && add()}
                />
              </label>
              <Button icon={PlusIcon} iconLabel={t("jump.add")} onClick={add} />
            </div>
          )}
        </div>
      )}
    </Row>
  );
}

export function Answers(props: StepProps) {
  const { step, onChange } = props;
  const stored = answersOf(step).map((text) => ({ text, target: child(step["on"], text) }));
  // A row keeps its branch while it is empty or repeats another, which the step's values cannot express.
  const typed = useSignal<{ text: string; target?: Value }[]>(stored);
  const rows = deepEqual(withAnswers(step, typed.value), step) ? typed.value : stored;
  const set = (next: typeof rows) => {
    typed.value = next;
    onChange(withAnswers(step, next));
  };
  const shown = rows.at(-1)?.text === "" || rows.length >= ANSWERS_MAX ? rows : [...rows, { text: "" }];
  return (
    <Row {...props} name="choices" isGroup>
      {() => (
        <div class="admin-rows">
          {shown.map((row, at) => (
            <div key={at} class="row">
              <input
                class="field"
                dir="auto"
                aria-label={t("answer", { number: at + 1 })}
                placeholder={t("answer.new")}
                value={row.text}
                onInput={({ currentTarget }) => set(rows.toSpliced(at, 1, { ...row, text: currentTarget.value }))}
              />
              {row.text && <RemoveButton label={row.text} onRemove={() => set(rows.toSpliced(at, 1))} />}
            </div>
          ))}
        </div>
      )}
    </Row>
  );
}
