/** The requests behind a tab. They are shown together, so that no view mixes two selections. */

import type { Report } from "../api/index.ts";
import { callStaff } from "../staff/index.ts";
import type { Metric } from "./i18n.ts";
import { type Bounds, previousPeriod } from "./logic/ranges.ts";
import { baseQuery, type Selection } from "./logic/selection.ts";
import { withoutEmptyWaits, withWitness } from "./logic/waits.ts";
import { TABS } from "./tabs.ts";

/** A report may wait five seconds for its turn, and a long one takes several more. */
const TIMEOUT_MS = 60_000;

export interface Loaded {
  selection: Selection;
  now: number;
  previous: Bounds | null;
  /** One row for each value of the selected dimension. */
  table: Report;
  /** One row for each interval. */
  series: Report;
  previousSeries: Report | null;
  weekdays: Report | null;
  /** The figures of the tiles and breakdowns. */
  total: Report["total"];
  previousTotal: Report["total"] | undefined;
}

export async function load(selection: Selection, now: number): Promise<Loaded> {
  const { range, zone, step, group } = selection;
  const { tiles, activity, volume, trends, tables, breakdowns, heatMap, tilesFromTable } = TABS[selection.tab];
  const previous = previousPeriod(range, now, zone);
  const report = (metrics: Metric[], more: Partial<Bounds & Record<"of" | "step" | "service" | "channel", string>>) => {
    const query = { ...baseQuery(selection), ...more, metrics: [...new Set(withWitness(metrics))].join() };
    return callStaff("GET /v1/statistics", { query, timeoutMs: TIMEOUT_MS }).then(withoutEmptyWaits);
  };
  const totals = [...tiles, ...activity, ...breakdowns];
  const charted = [...trends, ...(volume?.bars ?? []), ...(volume?.more ?? [])];
  // A tab without tables needs only the queues' targets, which a second dimension would make expensive to read.
  const grouped = tables.length ? { of: group } : { of: group, service: "", channel: "" };
  const [table, series, previousSeries, previousTable, weekdays] = await Promise.all([
    report([...totals, ...tables.flatMap(({ columns }) => columns)], grouped),
    report([...totals, ...charted], { step }),
    previous ? report([...tiles, ...trends], { ...previous, step }) : null,
    previous && tilesFromTable ? report(tiles, { ...previous, of: group }) : null,
    heatMap ? report(heatMap, { step: "weekday_hour" }) : null,
  ]);
  const [total, previousTotal] = tilesFromTable ? [table.total, previousTable?.total] : [series.total, previousSeries?.total];
  return { selection, now, previous, table, series, previousSeries, weekdays, total, previousTotal };
}
