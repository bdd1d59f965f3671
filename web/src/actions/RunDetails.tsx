/** What an action was asked to do, and what came of it. */

import { t } from "./i18n.ts";
import { isObject, parametersOf } from "./parameters.ts";
import { parseShown, type Run } from "./runs.ts";
import { Values } from "./Values.tsx";

/** `schema` supplies the labels and their order. */
export function Arguments({ run: { proposed }, schema }: { run: Run; schema?: unknown }) {
  const labels = new Map(parametersOf(schema).map(({ name, label }) => [name, label]));
  return (
    <>
      <Values value={parseShown(proposed.arguments)} labels={labels} />
      {Object.keys(proposed.bound).length > 0 && (
        <div class="soft small-text">
          {t("bound")}
          <Values value={proposed.bound} />
        </div>
      )}
    </>
  );
}

/** The only key of `{"orders": […]}` would repeat the action's title. */
function unwrapped(result: unknown): unknown {
  const values = isObject(result) ? Object.values(result) : [];
  return values.length === 1 && Array.isArray(values[0]) && isObject(values[0][0]) ? values[0] : result;
}

export function Result({ run: { ended } }: { run: Run }) {
  return (
    <>
      {ended?.result && <Values value={unwrapped(parseShown(ended.result))} isResult />}
      {ended?.is_cut && <p class="soft small-text">{t("cut")}</p>}
    </>
  );
}

export function RunDetails({ run }: { run: Run }) {
  return (
    <div class="action-details">
      <Arguments run={run} />
      {run.ended?.result && <b>{t("result")}</b>}
      <Result run={run} />
    </div>
  );
}
