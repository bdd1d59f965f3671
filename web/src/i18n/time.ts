/** Times and days as the reader of the page writes them, in the reader's own time zone. */

import { language } from "./translate.ts";

const made = new Map<string, Intl.DateTimeFormat>();

/** Making a format takes longer than using it a hundred times. */
function format(name: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = `${language.value} ${name}`;
  const known = made.get(key);
  if (known) return known;
  const fresh = new Intl.DateTimeFormat(language.value, options);
  made.set(key, fresh);
  return fresh;
}

type When = string | number | Date;

/** "German" for "de"; what is no language stays as it is. */
export function languageName(code: string): string {
  try {
    return new Intl.DisplayNames([language.value], { type: "language" }).of(code) ?? code;
  } catch {
    return code;
  }
}

/** "12:02" */
export const time = (at: When): string => format("time", { hour: "numeric", minute: "2-digit" }).format(new Date(at));

/** "12:02:44" */
export const clockTime = (at: When): string =>
  format("clock", { hour: "2-digit", minute: "2-digit", second: "2-digit" }).format(new Date(at));

/** "Thursday, 24 December 2026 at 12:02" */
export const fullTime = (at: When): string => format("full", { dateStyle: "full", timeStyle: "short" }).format(new Date(at));

/** Days from one date to the other by the calendar, whatever the hour and whether a clock was changed between them. */
export function daysBetween(from: When, to: When): number {
  const noon = (at: When) => new Date(at).setHours(12, 0, 0, 0);
  return Math.round((noon(to) - noon(from)) / 86_400_000);
}

/** "Today", "Yesterday", "Monday, 21 December", with the year when it is another. */
export function day(at: When, now: When = Date.now()): string {
  const ago = daysBetween(at, now);
  if (ago === 0 || ago === 1) {
    const word = new Intl.RelativeTimeFormat(language.value, { numeric: "auto" }).format(-ago, "day");
    return word.charAt(0).toLocaleUpperCase(language.value) + word.slice(1);
  }
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const options: Intl.DateTimeFormatOptions = { weekday: "long", day: "numeric", month: "long" };
  return format(isThisYear ? "day" : "year", isThisYear ? options : { ...options, year: "numeric" }).format(new Date(at));
}

/** "6:12", "1:04:10": a time that runs. */
export function duration(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  const two = (part: number) => String(part).padStart(2, "0");
  const [hours, minutes, rest] = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60, whole % 60];
  return hours ? `${hours}:${two(minutes)}:${two(rest)}` : `${minutes}:${two(rest)}`;
}
