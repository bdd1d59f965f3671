/** The requests behind a tab. They are shown together, so that no view mixes two selections. */

import type { Backlog, Report } from "../api/index.ts";
import { callStaff } from "../staff/index.ts";
import { Problem } from "../transport/index.ts";
import type { Metric } from "./i18n.ts";
import { hasRemainder, metricsToRequest, withBacklog, withoutUncounted } from "./logic/overview.ts";
import { type Bounds, previousPeriod } from "./logic/ranges.ts";
import { baseQuery, type Selection } from "./logic/selection.ts";
import { withoutEmptyWaits, withWaitIndicator } from "./logic/waits.ts";
import { TABS } from "./tabs.ts";

/** A report may wait five seconds for its turn, and a long one takes several more. */
const TIMEOUT_MS = 60_000;

export interface LoadedReport {
  selection: Selection;
  now: number;
  previous: Bounds | null;
  /** One row for each value of the selected dimension. */
  table: Report;
  /** One row for each interval. */
  series: Report;
  previousSeries: Report | null;
  weekdays: Report | null;
  /** Null if the tab does not show it, or it could not be read. */
  backlog: Backlog | null;
  /** The figures of the tiles and breakdowns. */
  total: Report["total"];
  previousTotal: Report["total"] | undefined;
}

/** The period's figures are shown even if this fails. */
async function loadBacklog({ filters, group }: Selection): Promise<Backlog | null> {
  const read = (more: Partial<Record<"of", string>>) =>
    callStaff("GET /v1/statistics/backlog", { query: { ...filters, ...more }, timeoutMs: TIMEOUT_MS });
  try {
    const [grouped, all] = await Promise.all([read({ of: group }), hasRemainder(group) ? read({}) : null]);
    return { ...(all ?? grouped), rows: grouped.rows };
  } catch (problem) {
    if (problem instanceof Problem) return null;
    throw problem;
  }
}

export async function loadReport(selection: Selection, now: number): Promise<LoadedReport> {
  const { range, zone, step, group } = selection;
  const { tiles, activity, volume, trends, tables, breakdowns, heatMap, tilesFromTable } = TABS[selection.tab];
  const previous = previousPeriod(range, now, zone);
  const report = async (metrics: Metric[], more: Partial<Bounds & Record<"of" | "step", string>>) => {
    const query = {
      ...baseQuery(selection),
      ...more,
      metrics: [...new Set(metricsToRequest(withWaitIndicator(metrics)))].join(),
    };
    const figures = await callStaff("GET /v1/statistics", { query, timeoutMs: TIMEOUT_MS });
    return withoutUncounted(withoutEmptyWaits(figures), "from" in more);
  };
  const totals = [...tiles, ...activity, ...breakdowns];
  const columns = tables.flatMap((layout) => layout.columns);
  const charted = [...trends, ...(volume?.bars ?? []), ...(volume?.more ?? []), ...(volume?.line ? [volume.line] : [])];
  const [grouped, series, previousSeries, previousTable, weekdays, backlog] = await Promise.all([
    report([...totals, ...columns], { of: group }),
    report([...totals, ...charted, ...(hasRemainder(group) ? columns : [])], { step }),
    previous ? report([...tiles, ...trends], { ...previous, step }) : null,
    previous && tilesFromTable ? report(tiles, { ...previous, of: group }) : null,
    heatMap ? report(heatMap, { step: "weekday_hour" }) : null,
    tiles.includes("backlog") ? loadBacklog(selection) : null,
  ]);
  const complete = (figures: Report) => (backlog ? withBacklog(figures, backlog, now) : figures);
  const table = complete(grouped);
  const [total, previousTotal] = tilesFromTable
    ? [table.total, previousTable?.total]
    : [complete(series).total, previousSeries?.total];
  return { selection, now, previous, table, series, previousSeries, weekdays, backlog, total, previousTotal };
}
