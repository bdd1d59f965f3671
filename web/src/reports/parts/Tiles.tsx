/** The main figures of a tab, each with its change from the previous period. */

import { type Metric, t } from "../i18n.ts";
import { changeBetween, formatShort, formatValue, type Kind } from "../logic/format.ts";
import { rateChange } from "../logic/verdict.ts";
import type { View } from "../view.ts";
import { DefinitionTip } from "./DefinitionTip.tsx";
import { Figure } from "./Table.tsx";

export function Tiles({ view }: { view: View }) {
  return (
    <dl class="report-tiles">
      {view.tab.tiles.map((metric) => (
        <Tile key={metric} view={view} metric={metric} />
      ))}
    </dl>
  );
}

const withSmallUnits = (text: string) => text.split(/( \D+)/).map((part, at) => (at % 2 ? <small key={at}>{part}</small> : part));

function Tile({ view, metric }: { view: View; metric: Metric }) {
  const { title, definition } = view.column(metric);
  const cell = view.cell(metric, view.data.total, view.totalScope);
  const kind = view.kind(metric);
  const target = metric === "service_level" && view.target !== null && formatShort(view.target, kind);
  return (
    <div class={cell.heat} data-metric={metric}>
      <dt>
        <DefinitionTip definition={definition}>{title}</DefinitionTip>
      </dt>
      <dd class="big">
        <Figure cell={cell}>{kind === "duration" ? <span>{withSmallUnits(cell.text)}</span> : cell.text}</Figure>
      </dd>
      <dd>
        {metric === "backlog" ? (
          t("backlog.oldest", { time: view.cell("oldest_wait", view.data.total, {}).text })
        ) : (
          <Change metric={metric} current={cell.value} previous={view.data.previousTotal?.metrics[metric] ?? null} kind={kind} />
        )}
      </dd>
      {target && <dd>{t(cell.heat ? "target.below" : "target.is", { target })}</dd>}
    </div>
  );
}

interface ChangeProps {
  metric: Metric;
  current: number | null;
  previous: number | null;
  kind: Kind;
}

function Change({ metric, current, previous, kind }: ChangeProps) {
  if (previous === null || (previous === 0 && kind === "count" && current !== 0)) return <>{t("change.none")}</>;
  const { direction, amount = "", isPoints } = changeBetween(current, previous, kind) ?? {};
  if (direction === "same") return <>{t("change.same")}</>;
  const verdict = direction && rateChange(metric, direction);
  return (
    <>
      {direction && (
        <b class={verdict} title={verdict && t(`change.${verdict}`)}>
          <span aria-hidden="true">{direction === "up" ? "↑" : "↓"}</span>
          <span class="unseen">{t(`change.${direction}`)}</span> {isPoints ? t("change.points", { amount }) : amount}
          {verdict && <span class="unseen"> ({t(`change.${verdict}`)})</span>}
        </b>
      )}{" "}
      {t("change.from", { value: formatValue(previous, kind) })}
    </>
  );
}
