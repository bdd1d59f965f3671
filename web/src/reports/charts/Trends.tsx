/** Charts over time. */

import type { ComponentProps } from "preact";
import type { Report } from "../../api/index.ts";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { type Metric, t } from "../i18n.ts";
import { timestamp } from "../logic/calendar.ts";
import { formatInterval, formatTick, MISSING } from "../logic/format.ts";
import { isProvisional, type Step, stepsFor } from "../logic/ranges.ts";
import { oneOf } from "../logic/selection.ts";
import type { Cell } from "../logic/table.ts";
import { Select } from "../parts/controls.tsx";
import type { Tab } from "../tabs.ts";
import type { View } from "../view.ts";
import { Chart, type Series } from "./Chart.tsx";

const STRIDES: Record<Step, number[]> = {
  "15m": [4, 8, 12, 24, 48, 96],
  hour: [1, 2, 3, 4, 6, 12, 24],
  day: [1, 2, 7],
  week: [1],
  month: [1, 2, 3, 6, 12],
};
const COLORS = ["first", "second", "third"];
const NO_VALUE: Cell = { value: null, text: MISSING };

const intervalsOf = (report: Report | null) =>
  (report?.rows ?? []).map((row) => ({ row, start: Date.parse(row.start ?? ""), end: Date.parse(row.end ?? "") }));

/** One cell for each interval of the current period. Those in the future have no value. */
function cellsOf(view: View, metric: Metric, report: Report | null): Cell[] {
  const intervals = intervalsOf(report);
  return view.data.series.rows.map((_, index) => {
    const interval = intervals[index];
    if (!interval || interval.start > view.data.now) return NO_VALUE;
    return view.cell(metric, interval.row, { from: timestamp(interval.start), to: timestamp(interval.end) });
  });
}

function TimeChart({ view, ...props }: { view: View } & Omit<ComponentProps<typeof Chart>, "slots" | "strides" | "axis">) {
  const { selection, series, now } = view.data;
  const { step, zone, range } = selection;
  const slots = intervalsOf(series).map(({ start, end }) => ({
    name: formatInterval(start, end, step, zone),
    tick: formatTick(start, step, zone, range.from === range.to),
    isProvisional: isProvisional(start, end, now),
  }));
  return <Chart half slots={slots} strides={STRIDES[step]} axis={t("step")} {...props} />;
}

function StepSelect({ view }: { view: View }) {
  const { range, step } = view.data.selection;
  const steps = stepsFor(range);
  const options = steps.map((one) => [one, t(`step.${one}`)] as const);
  const value = oneOf([step, ...steps], urlQuery.value["step"]);
  return <Select label={t("step")} value={value} options={options} onChange={(next) => updateQuery({ step: next })} />;
}

export function Volume({ view, volume: { title, bars, line, more = [] } }: { view: View; volume: NonNullable<Tab["volume"]> }) {
  const series = [...bars, ...more].map(
    (metric, index): Series => ({
      ...view.column(metric),
      mark: bars.includes(metric) ? "bar" : "none",
      color: COLORS[index] ?? "",
      cells: cellsOf(view, metric, view.data.series),
    }),
  );
  if (line) series.push({ ...view.column(line), mark: "line", color: "third", cells: cellsOf(view, line, view.data.series) });
  return (
    <TimeChart
      view={view}
      title={t(title)}
      download={{ title: t("download.series"), file: `report-by-${view.data.selection.step}` }}
      series={series}
      kind={view.kind(oneOf(bars, ""))}
      controls={<StepSelect view={view} />}
    />
  );
}

export function Trend({ view }: { view: View }) {
  const { trends, volume } = view.tab;
  const metric = oneOf(trends, urlQuery.value["trend"]);
  const series: Series[] = [
    { ...view.column(metric), mark: "line", color: "current", cells: cellsOf(view, metric, view.data.series) },
  ];
  const previous = cellsOf(view, metric, view.data.previousSeries).map((cell): Cell => ({ ...cell, heat: "" }));
  if (previous.some(({ value }) => value)) {
    series.push({ key: "previous", title: t("chart.previous"), mark: "line", color: "previous", cells: previous });
  }
  const options = trends.map((one) => [one, t(`metric.${one}`)] as const);
  return (
    <TimeChart
      view={view}
      title={t("chart.trend")}
      series={series}
      kind={view.kind(metric)}
      target={metric === "service_level" ? view.target : null}
      controls={
        <>
          <Select label={t("chart.metric")} value={metric} options={options} onChange={(trend) => updateQuery({ trend })} />
          {!volume && <StepSelect view={view} />}
        </>
      }
    />
  );
}
