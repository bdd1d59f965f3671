/** Arithmetic on local dates (`2026-03-29`), and their instants in a named time zone. */

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/** Dates are calculated as UTC midnights, where every day has 24 hours. */
const utc = (date: string): Date => new Date(`${date}T00:00:00Z`);
const dateAt = (at: number): string => new Date(at).toISOString().slice(0, 10);

/** Rejects 30 February, and the years that a date field reports while the user is still typing. */
export const isDate = (text: string): boolean =>
  /^[12]\d{3}-\d\d-\d\d$/.test(text) && !Number.isNaN(+utc(text)) && dateAt(+utc(text)) === text;

export const addDays = (date: string, days: number): string => dateAt(+utc(date) + days * DAY_MS);

/** The number of days in an inclusive range. */
export const dayCount = (from: string, to: string): number => (+utc(to) - +utc(from)) / DAY_MS + 1;

export const startOfWeek = (date: string): string => addDays(date, -((utc(date).getUTCDay() + 6) % 7));

/** The first day of the date's month, or of the month that is `months` later. */
export function startOfMonth(date: string, months = 0): string {
  const at = utc(date);
  return dateAt(Date.UTC(at.getUTCFullYear(), at.getUTCMonth() + months, 1));
}

export const endOfMonth = (date: string): string => addDays(startOfMonth(date, 1), -1);

const clocks = new Map<string, Intl.DateTimeFormat>();

/** Throws a `RangeError` for an unknown zone. */
function clockOf(timeZone: string): Intl.DateTimeFormat {
  const numeric = "numeric";
  const fields = { year: numeric, month: numeric, day: numeric, hour: numeric, minute: numeric } as const;
  const clock = clocks.get(timeZone) ?? new Intl.DateTimeFormat("en-US", { timeZone, hourCycle: "h23", ...fields });
  clocks.set(timeZone, clock);
  return clock;
}

export function isZone(zone: string): boolean {
  try {
    clockOf(zone);
    // Browsers also accept offsets, which the server does not.
    return /^[a-z]/i.test(zone);
  } catch {
    return false;
  }
}

/** The zone's wall clock at an instant, to the minute, as if it were UTC. */
function wallClock(at: number, zone: string): number {
  const parts = clockOf(zone).formatToParts(at);
  const part = (name: string) => Number(parts.find(({ type }) => type === name)?.value);
  return Date.UTC(part("year"), part("month") - 1, part("day"), part("hour"), part("minute"));
}

/** The local date at an instant, and the time on the clock in minutes. */
export function localTime(at: number, zone: string): { date: string; minutes: number } {
  const wall = wallClock(at, zone);
  return { date: dateAt(wall), minutes: (wall % DAY_MS) / MINUTE_MS };
}

/** The instant of a local time. A repeated time gives its first instant, and a skipped one moves forward. */
export function instantOf(date: string, minutes: number, zone: string): number {
  const wall = +utc(date) + minutes * MINUTE_MS;
  const withOffsetAt = (near: number) => wall - (wallClock(near, zone) - near);
  const before = withOffsetAt(wall - DAY_MS);
  const after = withOffsetAt(wall + DAY_MS);
  return [before, after].find((at) => wallClock(at, zone) === wall) ?? before;
}

/** RFC 3339 in UTC, without fractions. */
export const timestamp = (at: number): string => `${new Date(at).toISOString().slice(0, 19)}Z`;
