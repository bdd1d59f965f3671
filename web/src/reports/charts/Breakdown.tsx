/** How a total divides into parts: the wait histogram, scores, dispositions, bot results and not-ready reasons. */

import { t } from "../i18n.ts";
import { formatValue } from "../logic/format.ts";
import { type Cell, isAllOther } from "../logic/table.ts";
import { lookupName, outcomeName, partName, resultName } from "../names.ts";
import { Card } from "../parts/Card.tsx";
import { Table } from "../parts/Table.tsx";
import { type BreakdownName, WAIT_CLASSES } from "../tabs.ts";
import type { View } from "../view.ts";
import { Chart } from "./Chart.tsx";

const PART_NAMERS: Partial<Record<BreakdownName, (key: string) => string>> = {
  action_outcomes: outcomeName,
  bot_lookups: lookupName,
  bot_results: resultName,
};

const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);

function share(part: number, whole: number): Cell {
  const value = whole ? part / whole : null;
  return { value, text: formatValue(value, "ratio") };
}

export function Breakdown({ view, metric, half }: { view: View; metric: BreakdownName; half: boolean }) {
  if (metric === "wait_histogram") return <WaitHistogram view={view} half={half} />;
  const { title, definition } = view.column(metric);
  const parts = Object.entries(view.data.total.breakdowns[metric] ?? {});
  const whole = sum(parts.map(([, value]) => value));
  // Numeric scores keep their order, best first. Everything else is sorted by size.
  parts.sort(([a, first], [b, second]) => (metric === "survey_scores" && Number(b) - Number(a)) || second - first);
  const rows = parts.map(([key, value]) => {
    const name = (PART_NAMERS[metric] ?? partName)(key);
    return { key, name, cells: [view.partCell(metric, key, name), share(value, whole)] };
  });
  const columns = [
    { key: metric, title: t(view.kind(metric) === "duration" ? "table.duration" : "table.count") },
    { key: "share", title: t("table.share") },
  ];
  const lacksCodes = metric === "dispositions" && isAllOther(parts.map(([key]) => key));
  return (
    <Card title={title} definition={definition} half={half}>
      {rows.length ? (
        <Table label={title} name={t(`part.${metric}`)} columns={columns} rows={rows} bars />
      ) : (
        <p>{t("table.empty")}</p>
      )}
      {metric === "bot_results" && <p class="soft small-text">{t("bots.all")}</p>}
      {lacksCodes && <p class="soft small-text">{t("table.noDispositions")}</p>}
    </Card>
  );
}

function WaitHistogram({ view, half }: { view: View; half: boolean }) {
  const { key, title, definition } = view.column("wait_histogram");
  const time = (seconds: string | undefined) => formatValue(Number(seconds) * 1000, "duration");
  const classes = [...WAIT_CLASSES, "longer"].map((part, index) => {
    const [lower, upper] = [WAIT_CLASSES[index - 1], WAIT_CLASSES[index]];
    const sign = upper ? "≤" : ">";
    const bound = Number(upper ?? lower);
    const tick = `${sign}${bound < 120 ? `${bound}s` : `${bound / 60}m`}`;
    const name = lower && upper ? `${time(lower)} – ${time(upper)}` : `${sign} ${time(upper ?? lower)}`;
    return { name, tick, cell: view.partCell("wait_histogram", part, name) };
  });
  const counts = classes.map(({ cell }) => cell.value ?? 0);
  const cumulative = counts.map((_, index) => share(sum(counts.slice(0, index + 1)), sum(counts)));
  return (
    <Chart
      half={half}
      title={title}
      definition={definition}
      axis={t("part.wait_histogram")}
      slots={classes}
      kind="count"
      strides={[1]}
      labelWidth={37}
      series={[
        { key, title: t("metric.answered"), mark: "bar", color: "first", cells: classes.map(({ cell }) => cell) },
        { key: "cumulative", title: t("chart.cumulative"), mark: "none", color: "", cells: cumulative },
      ]}
    />
  );
}
