/** Completes the figures that all channels share: it adds the backlog, and hides what was never counted. */

import type { Backlog, BacklogFigures, Report, ReportFigures } from "../../api/index.ts";

/** The metrics that are missing for conversations that were counted below storage level 6. */
const LEVEL_6_METRICS = ["received", "resolved", "first_reply_time"];
const COVERAGE_METRICS = ["started", "closed", "classified"];

/** The page's own metrics, which come from the backlog and not from the period. */
export const isBacklogMetric = (metric: string): metric is "backlog" | "oldest_wait" =>
  metric === "backlog" || metric === "oldest_wait";

/** The metrics to request, so that `lacksFigures` can tell. */
export const metricsToRequest = (metrics: string[]): string[] =>
  [...metrics, ...(metrics.some((metric) => LEVEL_6_METRICS.includes(metric)) ? COVERAGE_METRICS : [])].filter(
    (metric) => !isBacklogMetric(metric),
  );

/** Whether some conversations are missing from Received, Resolved and First reply. */
export function lacksFigures({ metrics }: ReportFigures): boolean {
  const classified = metrics["classified"];
  return classified != null && classified < (metrics["started"] ?? 0) + (metrics["closed"] ?? 0);
}

const lacksAll = (figures: ReportFigures): boolean => lacksFigures(figures) && !figures.metrics["classified"];

/** Removes those metrics where no conversation has them. A period that serves as a comparison must be complete. */
export function withoutUncounted(report: Report, isComparison: boolean): Report {
  const correct = <T extends ReportFigures>(figures: T): T =>
    lacksAll(report.total) || (isComparison ? lacksFigures(figures) : lacksAll(figures))
      ? { ...figures, metrics: { ...figures.metrics, ...Object.fromEntries(LEVEL_6_METRICS.map((metric) => [metric, null])) } }
      : figures;
  return { ...report, total: correct(report.total), rows: report.rows.map(correct) };
}

/** Whether a report by this dimension omits some figures, which its table shows in an extra row. */
export const hasRemainder = (group: string): group is "agent" | "queue" => group === "agent" || group === "queue";

/** The part of a count that is in no row of the table. */
export const remainder = (metric: string, all: ReportFigures, { rows }: Report): number =>
  Math.max(0, (all.metrics[metric] ?? 0) - rows.reduce((sum, row) => sum + (row.metrics[metric] ?? 0), 0));

/** Adds the backlog to the total and to each row, and rows for those who have nothing but a backlog. */
export function withBacklog(report: Report, backlog: Backlog, now: number): Report {
  const add = <T extends ReportFigures>(figures: T, waits: BacklogFigures | undefined): T => {
    const oldest = waits?.oldest_since ? Math.max(0, now - Date.parse(waits.oldest_since)) : null;
    return { ...figures, metrics: { ...figures.metrics, backlog: waits?.waiting ?? 0, oldest_wait: oldest } };
  };
  const [waits, known] = [new Map(Object.entries(backlog.rows)), new Set(report.rows.map(({ id }) => id))];
  const added = [...waits.keys()].filter((id) => !known.has(id)).map((id) => ({ id, metrics: {}, breakdowns: {} }));
  const rows = [...report.rows, ...added].map((row) => add(row, waits.get(row.id ?? "")));
  return { ...report, total: add(report.total, backlog.total), rows };
}
