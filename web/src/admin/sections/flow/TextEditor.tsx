/** A flow as TOML, with the server's findings at their lines. */

import { useContext, useRef } from "preact/hooks";
import { quoteNames } from "../../../i18n/names.ts";
import { serverLanguage, serverText } from "../../../i18n/server/index.ts";
import { FormContext } from "../../form/context.ts";
import type { Finding } from "../../model/api.ts";
import { tFlow as t } from "./i18n.ts";

export function TextEditor({ text, onChange }: { text: string; onChange: (text: string) => void }) {
  const { errors, warnings } = useContext(FormContext);
  const editor = useRef<HTMLTextAreaElement>(null);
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
    <div class="flow-wide">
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
          aria-label={t("text")}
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
                {t("line", { line: finding.line })}
              </button>
            )}
            <span lang={serverLanguage(finding.message)}>{quoteNames(serverText(finding.message))}</span>
          </p>
        ))}
      </div>
    </div>
  );
}
