/** A flow as TOML, beside the diagram of its last valid state. */

import { useRef } from "preact/hooks";
import { Button, PlusIcon } from "../../../ui/index.tsx";
import { tAdmin as t } from "../../i18n.ts";
import type { Finding, Graph } from "../../model/api.ts";
import { useDraft } from "../../model/draft.ts";
import { choiceLabel } from "../../model/words.ts";
import { Prose } from "../../parts/Prose.tsx";
import { Diagram } from "./Diagram.tsx";
import { lineOfStep, STEPS, stepText } from "./steps.ts";

import "./flow.css";

interface FlowEditorProps {
  name: string;
  text: string;
  /** The graph of the stored flow. */
  stored: Graph | undefined;
  errors: Finding[];
  warnings: Finding[];
  onChange: (text: string) => void;
}

export function FlowEditor({ name, text, stored, errors, warnings, onChange }: FlowEditorProps) {
  const draft = useDraft();
  const editor = useRef<HTMLTextAreaElement>(null);
  const lastValid = useRef(stored);
  const isEdited = draft.find({ section: "flow", name }) !== undefined;
  const graph = isEdited ? draft.check.value?.outcome?.graphs[name] : stored;
  if (graph) lastValid.current = graph;
  const lines = text.split("\n");
  const select = (line: number) => {
    const start = lines.slice(0, line - 1).reduce((length, one) => length + one.length + 1, 0);
    editor.current?.focus({ preventScroll: true });
    editor.current?.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    editor.current?.previousElementSibling?.children[line - 1]?.scrollIntoView({ block: "nearest" });
  };
  const findings = [...errors, ...warnings];
  const severity = (finding: Finding | undefined) => (!finding ? "" : errors.includes(finding) ? "error" : "warning");
  return (
    <>
      <div class="row wrap" role="group" aria-label={t("flow.add")}>
        {(Object.keys(STEPS) as (keyof typeof STEPS)[]).map((action) => (
          <Button
            key={action}
            small
            icon={PlusIcon}
            onClick={() => onChange(`${text.trimEnd()}\n\n${stepText(name, action, text)}`)}
          >
            {choiceLabel(`step.${action}`)}
          </Button>
        ))}
      </div>
      <div class="admin-flow">
        <div class="admin-rows">
          <div class="editor" dir="ltr">
            <div class="numbers" aria-hidden="true">
              {lines.map((_, index) => (
                <div key={index} class={severity(findings.find(({ line }) => line === index + 1))}>
                  {index + 1}
                </div>
              ))}
            </div>
            <textarea
              ref={editor}
              aria-label={t("flow.text")}
              aria-describedby="flow-findings"
              aria-invalid={errors.length > 0 || undefined}
              wrap="off"
              spellcheck={false}
              autocapitalize="off"
              rows={lines.length + 1}
              value={text}
              onInput={({ currentTarget }) => onChange(currentTarget.value)}
            />
          </div>
          <div id="flow-findings" class="admin-notes">
            {findings.map((finding, index) => (
              <p key={index} class={severity(finding)}>
                {finding.line !== undefined && (
                  <button type="button" onClick={() => select(finding.line ?? 1)}>
                    {t("flow.line", { line: finding.line })}
                  </button>
                )}
                <Prose text={finding.message} />
              </p>
            ))}
          </div>
        </div>
        <div class="admin-rows picture">
          {lastValid.current && <Diagram graph={lastValid.current} onSelect={(step) => select(lineOfStep(text, step) || 1)} />}
          {!graph && draft.isChecked.value && <p class="soft small-text">{t("flow.stale")}</p>}
        </div>
      </div>
    </>
  );
}
