import { tAdmin as t } from "../i18n.ts";
import type { TextDiff } from "../model/api.ts";
import { isTechnical } from "../model/view.ts";
import { Fold } from "../parts/Fold.tsx";

const SHOWN_LINES_MAX = 400;
const SIGNS = { same: " ", added: "+", removed: "-" };

/** As a patch, for pasting into a pull request. */
export const diffText = ({ hunks }: TextDiff): string =>
  hunks
    .flatMap(({ old_start, new_start, lines }) => {
      const count = (omitted: string) => lines.filter(({ kind }) => kind !== omitted).length;
      const head = `@@ -${old_start},${count("added")} +${new_start},${count("removed")} @@`;
      return [head, ...lines.map(({ kind, text }) => SIGNS[kind] + text)];
    })
    .join("\n");

/** The change of the configuration's text, with line numbers. */
export function Diff({ diff }: { diff: TextDiff }) {
  const rows = diff.hunks.flatMap(({ old_start, new_start, lines }) => {
    let [before, after] = [old_start, new_start];
    return lines.map(({ kind, text }, index) => {
      const number = kind === "removed" ? before : after;
      if (kind !== "added") before += 1;
      if (kind !== "removed") after += 1;
      return { kind, text, number, isFirst: index === 0 };
    });
  });
  if (rows.length === 0) return null;
  return (
    <Fold title={t("change.showText")} reveal={isTechnical.value}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it. */}
      <figure class="admin-diff" tabIndex={0} dir="ltr" aria-label={t("change.diff")}>
        {rows.slice(0, SHOWN_LINES_MAX).map(({ kind, text, number, isFirst }, index) => (
          <div key={index} class={`${kind} ${isFirst ? "first" : ""}`}>
            <span aria-hidden="true">{number}</span>
            <span>{SIGNS[kind]}</span>
            <code>{text}</code>
          </div>
        ))}
        {(diff.truncated || rows.length > SHOWN_LINES_MAX) && <figcaption>{t("change.truncated")}</figcaption>}
      </figure>
    </Fold>
  );
}
