/** What one conversation adds to a report's figure, and when. Pure. */

import type { Contribution, MetricInfo } from "../../api/index.ts";
import { language } from "../../i18n/index.ts";
import { duration } from "../../staff/time.ts";

export type Share = Pick<Contribution, "numerator" | "denominator">;

/** Joins the shares of a conversation that is listed on two pages. */
export function combineShares(metric: string, one: Share, other: Share): Share {
  if (metric.startsWith("longest_")) return one.numerator >= other.numerator ? one : other;
  const numerator = one.numerator + other.numerator;
  const denominator = (one.denominator ?? 0) + (other.denominator ?? 0);
  return one.denominator === undefined && other.denominator === undefined ? { numerator } : { numerator, denominator };
}

/** The share in the metric's unit. It is empty if it has no value, or if the conversation simply counts once. */
export function shareText({ numerator, denominator = 1 }: Share, unit: MetricInfo["unit"] | undefined): string {
  const value = numerator / denominator;
  if (!unit || !Number.isFinite(value) || (unit === "count" && value === 1)) return "";
  if (unit === "milliseconds") return duration(value / 1000);
  const style = unit === "ratio" ? "percent" : "decimal";
  return new Intl.NumberFormat(language.value, { style, maximumFractionDigits: 1 }).format(value);
}

/** The date and time of an instant in a report's zone. */
export function timeInZone(instant: string, timeZone: string): string {
  try {
    return new Intl.DateTimeFormat(language.value, { dateStyle: "medium", timeStyle: "short", timeZone }).format(
      new Date(instant),
    );
  } catch {
    return instant;
  }
}
