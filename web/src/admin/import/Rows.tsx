/** The rows of a preview, one page at a time. */

import { useSignal } from "@preact/signals";
import type { ImportProblem, ImportRow } from "../../api/index.ts";
import { quoteNames } from "../../i18n/names.ts";
import { serverText } from "../../i18n/server/index.ts";
import { Button } from "../../ui/index.tsx";
import { fieldLabel, t } from "./i18n.ts";
import { isRelevant } from "./templates.ts";

const PAGE_ROWS = 50;

function describeProblem({ column: letter, field, cause, value, message }: ImportProblem): string {
  const label = field ? fieldLabel(field) : "";
  const location = letter ? t(label ? "problem.column" : "problem.letter", { letter, field: label }) : label && `${label}:`;
  return `${location} ${t(`cause.${cause}`, { value, message: quoteNames(serverText(message)) })}`.trim();
}

/** `order` lists fields as the file has them; others follow. */
export function Rows({ rows, order, label }: { rows: ImportRow[]; order: string[]; label: string }) {
  const page = useSignal(0);
  const from = Math.min(page.value, Math.max(0, Math.ceil(rows.length / PAGE_ROWS) - 1)) * PAGE_ROWS;
  const shown = rows.slice(from, from + PAGE_ROWS);
  const fields = [...new Set([...order, ...shown.flatMap(({ values }) => Object.keys(values)).filter(isRelevant)])];
  const turn = (by: number) => (page.value = Math.max(0, from / PAGE_ROWS + by));
  if (rows.length === 0) return <p class="soft">{t("preview.empty")}</p>;
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it */}
      <section class="import-rows" tabIndex={0} aria-label={label}>
        <table class="admin-table">
          <thead>
            <tr>
              <th scope="col">{t("row")}</th>
              <th scope="col">{t("status")}</th>
              {fields.map((field) => (
                <th key={field} scope="col">
                  {fieldLabel(field)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map(({ row, status, values, changed, problems }) => (
              <tr key={row} class={status}>
                <th scope="row">{row}</th>
                <td class="import-status">
                  <b>{t(`status.${status}`)}</b>
                  {status === "changed" && <p class="soft">{t("changes", { fields: changed.map(fieldLabel).join(", ") })}</p>}
                  {problems.map((problem) => (
                    <p key={describeProblem(problem)}>{describeProblem(problem)}</p>
                  ))}
                </td>
                {fields.map((field) => (
                  <td key={field}>
                    <bdi>{/^(email|phone|mobile)/.test(field) ? values[field]?.replaceAll(" ::: ", ", ") : values[field]}</bdi>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {rows.length > PAGE_ROWS && (
        <div class="import-pages">
          <Button small aria-disabled={from === 0} onClick={() => turn(-1)}>
            {t("pages.previous")}
          </Button>
          <span role="status">{t("pages.position", { from: from + 1, to: from + shown.length, count: rows.length })}</span>
          <Button small aria-disabled={from + PAGE_ROWS >= rows.length} onClick={() => turn(1)}>
            {t("pages.next")}
          </Button>
        </div>
      )}
    </>
  );
}
