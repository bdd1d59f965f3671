/** A flow's steps and branches. The boxes are a list that can be read and operated without seeing the arrows. */

import { tAdmin as t } from "../../i18n.ts";
import type { Graph } from "../../model/api.ts";
import { choiceLabel } from "../../model/words.ts";
import { BOX_WIDTH, type Box, layOut } from "./layout.ts";

function exitText({ kind, result, to }: Box["exits"][number]): string {
  const reason = kind === "result" ? result : t(kind === "skipped" || kind === "closed" ? `flow.${kind}` : "flow.then");
  return `${reason} → ${to ?? t("flow.end")}`;
}

export function Diagram({ graph, onSelect }: { graph: Graph; onSelect: (step: string) => void }) {
  const { boxes, arrows, width, height } = layOut(graph);
  return (
    <div class="admin-diagram" dir="ltr" style={{ width: `${width}px`, height: `${height}px` }}>
      <svg width={width} height={height} aria-hidden="true">
        <marker id="arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto">
          <path d="M1 1l6 3-6 3" />
        </marker>
        {arrows.map((path) => (
          <path key={path} d={path} marker-end="url(#arrow)" />
        ))}
      </svg>
      <ol aria-label={t("flow.diagram")}>
        {boxes.map(({ step, top, height: own, exits }) => (
          <li
            key={top}
            class={step?.after_chat ? "after" : ""}
            style={{ top: `${top}px`, width: `${BOX_WIDTH}px`, height: `${own}px` }}
          >
            {step ? (
              <button type="button" title={step.after_chat ? t("flow.afterChat") : undefined} onClick={() => onSelect(step.name)}>
                <span>
                  <b>{step.name}</b> <span class="soft">· {choiceLabel(`step.${step.action}`)}</span>
                </span>
                {step.condition && <span title={step.condition}>{t("flow.if", { condition: step.condition })}</span>}
                {exits.map(exitText).map((text) => (
                  <span key={text} class="soft" title={text}>
                    {text}
                  </span>
                ))}
              </button>
            ) : (
              <p>{t("flow.end")}</p>
            )}
          </li>
        ))}
      </ol>
    </div>
  );
}
