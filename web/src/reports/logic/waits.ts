/** The API reports a longest wait of 0 where nobody waited. The pages show no value there. */

import type { Report, ReportFigures } from "../../api/index.ts";
import type { Metric } from "../i18n.ts";

/** Has a value exactly if a wait ended. */
const WAIT_INDICATOR = "average_wait";

/** The metrics to request, so that `withoutEmptyWaits` can tell. */
export const withWaitIndicator = (metrics: Metric[]): string[] =>
  metrics.includes("longest_wait") ? [...metrics, WAIT_INDICATOR] : metrics;

function clearEmptyWait<T extends ReportFigures>(figures: T): T {
  const { metrics } = figures;
  const isEmpty = metrics.longest_wait === 0 && (metrics[WAIT_INDICATOR] ?? null) === null;
  return isEmpty ? { ...figures, metrics: { ...metrics, longest_wait: null } } : figures;
}

export const withoutEmptyWaits = (report: Report): Report => ({
  ...report,
  total: clearEmptyWait(report.total),
  rows: report.rows.map(clearEmptyWait),
});
