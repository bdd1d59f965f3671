/** Formats times and dates in the user's language and time zone. */

import { language } from "./translate.ts";

const formats = new Map<string, Intl.DateTimeFormat>();

/** Cached, because creating a format costs more than using it a hundred times. */
function format(name: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = `${language.value} ${name}`;
  const cached = formats.get(key);
  if (cached) return cached;
  const created = new Intl.DateTimeFormat(language.value, options);
  formats.set(key, created);
  return created;
}

type Instant = string | number | Date;

/** "German" for "de". An invalid code is returned unchanged. */
export function languageName(code: string): string {
  try {
    return new Intl.DisplayNames([language.value], { type: "language" }).of(code) ?? code;
  } catch {
    return code;
  }
}

/** The time of day on every page. The language decides between 12 and 24 hours. */
export const TIME = { hour: "numeric", minute: "2-digit" } as const;

/** "12:02" */
export const time = (at: Instant): string => format("time", TIME).format(new Date(at));

/** "12:02:44" */
export const clockTime = (at: Instant): string => format("clock", { ...TIME, second: "2-digit" }).format(new Date(at));

/** "Thursday, 24 December 2026 at 12:02" */
export const fullTime = (at: Instant): string => format("full", { dateStyle: "full", timeStyle: "short" }).format(new Date(at));

/** Calendar days between two dates, regardless of the hour and of daylight saving time. */
export function daysBetween(from: Instant, to: Instant): number {
  const noon = (at: Instant) => new Date(at).setHours(12, 0, 0, 0);
  return Math.round((noon(to) - noon(from)) / 86_400_000);
}

function relativeDay(days: number): string {
  const word = new Intl.RelativeTimeFormat(language.value, { numeric: "auto" }).format(days, "day");
  return word.charAt(0).toLocaleUpperCase(language.value) + word.slice(1);
}

/** "Today", "Yesterday" or "Monday, 21 December", with the year if it is not the current one. */
export function day(at: Instant, now: Instant = Date.now()): string {
  const ago = daysBetween(at, now);
  if (ago === 0 || ago === 1) return relativeDay(-ago);
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const options: Intl.DateTimeFormatOptions = { weekday: "long", day: "numeric", month: "long" };
  return format(isThisYear ? "day" : "year", isThisYear ? options : { ...options, year: "numeric" }).format(new Date(at));
}

/** "21 Dec", with the year if it is not the current one. */
export function shortDay(at: Instant, now: Instant = Date.now()): string {
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const options: Intl.DateTimeFormatOptions = { day: "numeric", month: "short" };
  return format(isThisYear ? "short" : "shortYear", isThisYear ? options : { ...options, year: "numeric" }).format(new Date(at));
}

/** A time near `now`: "13:00", "Tomorrow 8:00", "Mon 8:00" or "21 Dec 8:00". */
export function dayAndTime(at: Instant, now: Instant = Date.now()): string {
  const ahead = daysBetween(now, at);
  if (ahead === 0) return time(at);
  if (Math.abs(ahead) === 1) return `${relativeDay(ahead)} ${time(at)}`;
  const date = ahead > 0 && ahead < 7 ? format("weekday", { weekday: "short" }).format(new Date(at)) : shortDay(at, now);
  return `${date} ${time(at)}`;
}

const UNITS = { day: 86_400, hour: 3600, minute: 60, second: 1 };

/** "5 minutes" or "90 seconds": the largest unit that states the period exactly. */
export function period(seconds: number): string {
  const [unit, size] = Object.entries(UNITS).find(([, size]) => seconds % size === 0) ?? ["second", 1];
  return new Intl.NumberFormat(language.value, { style: "unit", unit, unitDisplay: "long" }).format(seconds / size);
}
