/** A flow's steps and branches. The boxes are a list that can be read and operated without seeing the arrows. */

import { PlusIcon, WarningIcon } from "../../../ui/index.tsx";
import { tFlow as t } from "./i18n.ts";
import { ACTION_ICONS } from "./icons.ts";
import { BOX_WIDTH, type Box, layOut } from "./layout.ts";
import { actionOf, type Exit, exitOf, isAfterChat, nameOf, type Step } from "./steps.ts";
import { conditions, exitText, type Flow, kindText, stepSummary } from "./words.ts";

import "./diagram.css";

interface DiagramProps {
  flow: Flow;
  selected: number;
  /** The step that the trial chat has reached. */
  reached: string | undefined;
  /** The steps to which no path leads. */
  unreachable: number[];
  hasError: (index: number) => boolean;
  onSelect: (index: number) => void;
  onAdd: (exit: Exit) => void;
}

const AddButton = ({ label, onClick }: { label: string; onClick: () => void }) => (
  <button type="button" class="flow-add" aria-label={label} title={label} onClick={onClick}>
    <PlusIcon size="small" />
  </button>
);

export function Diagram(props: DiagramProps) {
  const { steps } = props.flow;
  const { boxes, arrows, width, height } = layOut(steps);
  return (
    <div class="admin-diagram" dir="ltr" style={{ width: `${width}px`, height: `${height}px`, "--box": `${BOX_WIDTH}px` }}>
      <svg width={width} height={height} aria-hidden="true">
        <marker id="arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto">
          <path d="M1 1l6 3-6 3" />
        </marker>
        {arrows.map((path) => (
          <path key={path} d={path} marker-end="url(#arrow)" />
        ))}
      </svg>
      <AddButton label={t("add.first")} onClick={() => props.onAdd(exitOf(steps, -1))} />
      <ol aria-label={t("diagram")}>
        {boxes.map((box, index) => (
          <li
            key={index}
            class={!box.step ? "flow-end" : isAfterChat(steps, index) ? "after" : ""}
            style={{ top: `${box.top}px`, height: `${box.height}px` }}
          >
            {box.step ? <StepBox {...props} {...box} step={box.step} index={index} /> : t("end")}
          </li>
        ))}
      </ol>
    </div>
  );
}

function StepBox({
  flow,
  step,
  index,
  exits,
  down,
  selected,
  reached,
  unreachable,
  hasError,
  onSelect,
  onAdd,
}: DiagramProps & Box & { step: Step; index: number }) {
  const StepIcon = hasError(index) ? WarningIcon : ACTION_ICONS[actionOf(step)];
  const [number, text] = [index + 1, stepSummary(flow, step)];
  const condition = "if" in step && t("if", { condition: conditions(flow).get(String(step["if"])) ?? String(step["if"]) });
  const target = (to: number) => (to < 0 ? "?" : to === flow.steps.length ? t("end") : to + 1);
  return (
    <>
      <button type="button" class="flow-step" aria-current={index === selected} onClick={() => onSelect(index)}>
        <span class={`row ${hasError(index) ? "flow-error" : ""}`}>
          <StepIcon size="small" />
          <b class="grow cut">{`${number}. ${kindText(step)}`}</b>
          {hasError(index) ? (
            <span>{t("hasError")}</span>
          ) : unreachable.includes(index) ? (
            <span class="flow-unreachable">{t("unreachable")}</span>
          ) : reached === nameOf(step) ? (
            <span class="flow-reached">{t("reached")}</span>
          ) : (
            isAfterChat(flow.steps, index) && <span class="soft">{t("afterChat")}</span>
          )}
        </span>
        {condition && (
          <span class="cut soft" title={condition}>
            {condition}
          </span>
        )}
        <span class="cut" dir="auto" title={text}>
          {text}
        </span>
      </button>
      {exits.map((exit) => (
        <div key={`${exit.kind} ${exit.result}`} class="flow-exit">
          <span class="grow cut">{exitText(step, exit)}</span> <span class="soft">→ {target(exit.to)}</span>
          {exit.kind !== "closed" && (
            <AddButton label={t("add.branch", { number, branch: exitText(step, exit) })} onClick={() => onAdd(exit)} />
          )}
        </div>
      ))}
      {down && <AddButton label={t("add.after", { number })} onClick={() => onAdd(down)} />}
    </>
  );
}
