/** Figures, changes and dates as text in the page's language. */

import { tStaff } from "../../i18n/staff.ts";
import { TIME } from "../../i18n/time.ts";
import { language } from "../../i18n/translate.ts";
import { duration } from "../../staff/time.ts";
import type { Bounds, Step } from "./ranges.ts";

/** How a value is shown. Durations are milliseconds, and ratios are fractions. */
export type Kind = "count" | "duration" | "ratio" | "decimal";

export const MISSING = "–";

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;

const formats = new Map<string, unknown>();

/** Formats are expensive to create, and a table uses each one hundreds of times. */
function cached<Format, Options>(Type: new (language: string, options: Options) => Format, options: Options): Format {
  const key = `${language.value} ${JSON.stringify(options)}`;
  if (!formats.has(key)) formats.set(key, new Type(language.value, options));
  return formats.get(key) as Format;
}

const number = (value: number, digits: number, options: Intl.NumberFormatOptions = {}): string =>
  cached<Intl.NumberFormat, Intl.NumberFormatOptions>(Intl.NumberFormat, {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
    ...options,
  }).format(value);

export function formatValue(value: number | null, kind: Kind): string {
  if (value === null) return MISSING;
  if (kind === "duration") return duration(value / 1000);
  if (kind === "ratio") return number(value, 1, { style: "percent" });
  return number(value, kind === "count" ? 0 : 2);
}

/** A short form for axes, targets and the heat map. */
export function formatShort(value: number, kind: Kind): string {
  if (kind === "ratio") return number(value, 0, { style: "percent" });
  if (kind === "duration" && value >= MINUTE_MS) {
    const [unit, size] = value >= HOUR_MS ? (["hours", HOUR_MS] as const) : (["minutes", MINUTE_MS] as const);
    return tStaff(`wait.${unit}`, { count: number(value / size, 0, { maximumFractionDigits: value < 10 * size ? 1 : 0 }) });
  }
  return kind === "duration" ? formatValue(value, kind) : number(value, 0, value < 10_000 ? {} : { notation: "compact" });
}

export interface Change {
  direction: "up" | "down" | "same";
  /** Without a sign. */
  amount: string;
  /** Whether `amount` is in percentage points. */
  isPoints: boolean;
}

/** Ratios and scores change by their difference, and other values by a percentage. Null if there is no basis. */
export function changeBetween(current: number | null, previous: number | null, kind: Kind): Change | null {
  if (current === null || previous === null) return null;
  const isRelative = kind === "count" || kind === "duration";
  const difference = current - previous;
  if (isRelative && previous === 0 && difference !== 0) return null;
  const text = (size: number) => {
    if (isRelative) return formatValue(size && size / previous, "ratio");
    return kind === "ratio" ? number(size * 100, 1) : number(size, 2);
  };
  const amount = text(Math.abs(difference));
  const looksEqual = amount === text(0) || formatValue(current, kind) === formatValue(previous, kind);
  const direction = looksEqual ? "same" : difference > 0 ? "up" : "down";
  return { direction, amount, isPoints: kind === "ratio" };
}

const dateFormat = (timeZone: string, options: Intl.DateTimeFormatOptions) =>
  cached<Intl.DateTimeFormat, Intl.DateTimeFormatOptions>(Intl.DateTimeFormat, { timeZone, ...options });

const DAY = { day: "numeric", month: "short" } as const;

/** "Mar 23 – 29, 2026", with the time if the bounds are instants. */
export function formatBounds({ from, to }: Bounds, zone: string): string {
  const format = from.includes("T") ? dateFormat(zone, { ...DAY, ...TIME }) : dateFormat("UTC", { ...DAY, year: "numeric" });
  return format.formatRange(new Date(from), new Date(to));
}

export const formatInstant = (at: number, zone: string): string => dateFormat(zone, { ...DAY, ...TIME }).format(at);

/** The name of an interval. Hours carry their offset, because one hour repeats when daylight saving time ends. */
export function formatInterval(start: number, end: number, step: Step, zone: string): string {
  if (step === "month") return dateFormat(zone, { month: "long", year: "numeric" }).format(start);
  if (step === "week") return dateFormat(zone, DAY).formatRange(start, end - 1);
  const time = step === "day" ? {} : ({ ...TIME, timeZoneName: "shortOffset" } as const);
  return dateFormat(zone, { weekday: "short", ...DAY, ...time }).format(start);
}

export const formatHour = (hour: number): string => dateFormat("UTC", TIME).format(hour * HOUR_MS);

/** "1 PM" or "13", for a narrow column. */
export function formatShortHour(hour: number): string {
  const format = dateFormat("UTC", { hour: "numeric" });
  return format.resolvedOptions().hour12 ? format.format(hour * HOUR_MS) : String(hour).padStart(2, "0");
}

/** The axis label of an interval. */
export function formatTick(start: number, step: Step, zone: string, isOneDay: boolean): string {
  if (step === "month") return dateFormat(zone, { month: "short", year: "numeric" }).format(start);
  const time = step === "hour" || step === "15m" ? dateFormat(zone, TIME).format(start) : "";
  return time && (isOneDay || time !== formatHour(0)) ? time : dateFormat(zone, DAY).format(start);
}

/** Day 1 is Monday, as was 1 January 2024. */
export const weekdayName = (day: number): string => dateFormat("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, day));
