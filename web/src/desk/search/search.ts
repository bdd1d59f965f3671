/** Pure functions that convert search filters between the form, the page's URL and the API query. */

import type { UrlQuery } from "../../staff/address.ts";

/**
 * What the page lists: `conversations`, other interactions (`items`), or a drill-down into one number of a
 * report (`figure`).
 */
export type View = keyof typeof FILTERS;

const DIMENSIONS = ["agent", "queue", "service", "channel", "tag", "missed_deadline"] as const;

/** The filters of each view, in display order. */
export const FILTERS = {
  conversations: ["q", "from", "to", "contact", ...DIMENSIONS, "state", "disposition"],
  items: ["q", "from", "to"],
  figure: ["metric", "part", "of", "from", "to", "zone", "time", "service_level", "unit", "bot", ...DIMENSIONS],
} as const;
export type Filter = (typeof FILTERS)[View][number];

export const DEADLINES = ["first", "next", "idle", "none"] as const;
/** The channel of a web chat. */
export const WEB_CHANNEL = "web";

export const viewOf = ({ metric, tab }: UrlQuery): View => (metric ? "figure" : tab === "items" ? "items" : "conversations");

/** The report's time zone in the `figure` view, or an empty string in other views. */
export const reportZone = (asked: UrlQuery): string => (viewOf(asked) === "figure" && asked["zone"]) || "";

/** Splits the comma-separated `tag` filter into distinct tags. */
export const tagsOf = ({ tag = "" }: UrlQuery): string[] => [...new Set(tag.split(","))].filter(Boolean);

/** The active filters of the view, with one entry for each tag. */
export function filterValues(asked: UrlQuery): [Filter, string][] {
  const values = (filter: Filter) => (filter === "tag" ? tagsOf(asked) : [asked[filter] ?? ""].filter(Boolean));
  return FILTERS[viewOf(asked)].flatMap((filter) => values(filter).map((value): [Filter, string] => [filter, value]));
}

/** Returns a URL query update that clears one filter. For the `tag` filter, removes only the given tag. */
export function withoutFilter(asked: UrlQuery, filter: Filter, value: string): UrlQuery {
  const remaining = filter === "tag" ? tagsOf(asked).filter((tag) => tag !== value) : [];
  return { [filter]: remaining.join(",") };
}

/** The choices of the `state` filter. */
export const STATES = ["open", "offline", "closed"] as const;

const DAY = /^\d{4}-\d{2}-\d{2}$/;

export const isDay = (text: string): boolean => DAY.test(text);

/** The start of a day such as `2026-12-24` in the user's time zone; null for an invalid date. */
function midnight(day: string, daysLater = 0): Date | null {
  if (!DAY.test(day)) return null;
  const [year = 0, month = 0, date = 0] = day.split("-").map(Number);
  const at = new Date(year, month - 1, date + daysLater);
  return Number.isNaN(at.getTime()) ? null : at;
}

/** The date of an instant in the user's time zone, such as "2026-12-24". */
export function dayOf(at: Date): string {
  const two = (part: number) => String(part).padStart(2, "0");
  return `${String(at.getFullYear()).padStart(4, "0")}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
}

/**
 * Formats a time with its UTC offset, such as "2026-12-24T00:00:00+01:00". With the offset, a shared link
 * returns the same results in every time zone.
 */
function isoWithOffset(at: Date): string {
  const two = (part: number) => String(Math.floor(part)).padStart(2, "0");
  const offset = -at.getTimezoneOffset();
  const zone = `${offset < 0 ? "-" : "+"}${two(Math.abs(offset) / 60)}:${two(Math.abs(offset) % 60)}`;
  return `${dayOf(at)}T${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}${zone}`;
}

/**
 * Converts a day from the form to a timestamp for the URL. The `to` filter gets the following midnight, so
 * that the range includes the last day.
 */
export function fromDay(filter: "from" | "to", day: string): string {
  const at = midnight(day, filter === "to" ? 1 : 0);
  return at ? isoWithOffset(at) : "";
}

/** Converts a timestamp from the URL to a day for the form. */
export function toDay(filter: "from" | "to", value: string): string {
  if (DAY.test(value)) return value;
  const at = new Date(value);
  if (Number.isNaN(at.getTime())) return "";
  return dayOf(filter === "to" ? new Date(at.getTime() - 1) : at);
}

/**
 * Parses a search text into a contact attribute and a value. A text such as `order=48213` specifies the
 * attribute explicitly. Otherwise the attribute is inferred: `email` for a text that contains @, `phone` for
 * digits, and `name` for anything else.
 */
export function contactOf(text: string): [key: string, value: string] {
  const trimmed = text.trim();
  const [, key, value] = trimmed.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
  if (key && value) return [key, value];
  if (trimmed.includes("@")) return ["email", trimmed];
  return /^[+\d][\d\s()/-]{4,}$/.test(trimmed) ? ["phone", trimmed] : ["name", trimmed];
}

/**
 * Builds the query string of the API request for the current view. Days are interpreted in the user's time
 * zone. In the `figure` view, the `zone` filter sets the time zone instead.
 */
export function buildQuery(asked: UrlQuery): URLSearchParams {
  const out = new URLSearchParams();
  const isLocal = viewOf(asked) !== "figure";
  for (const filter of FILTERS[viewOf(asked)]) {
    const value = asked[filter];
    if (!value) continue;
    if (filter === "contact") {
      const [key, attribute] = contactOf(value);
      out.set(`contact.${key}`, attribute);
    } else if (isLocal && DAY.test(value) && (filter === "from" || filter === "to")) out.set(filter, fromDay(filter, value));
    else out.set(filter, value);
  }
  return out;
}

/** Whether the period ends before it starts. */
export function isBackwards({ from, to }: UrlQuery): boolean {
  return !!from && !!to && Date.parse(to) <= Date.parse(from) && !(DAY.test(to) && to === from);
}
