/** From the address of the page to the question that the server is asked, and back. Pure. */

import type { Asked } from "../../staff/address.ts";

/** What the page lists: conversations, other interactions, or the conversations behind a report's figure. */
export type View = keyof typeof FILTERS;

const DIMENSIONS = ["agent", "queue", "service", "channel", "tag", "missed_deadline"] as const;

/** The filters of each view, in the order in which they are shown. */
export const FILTERS = {
  conversations: ["q", "from", "to", "contact", ...DIMENSIONS, "state", "disposition"],
  items: ["q", "from", "to"],
  figure: ["metric", "part", "of", "from", "to", "zone", "time", "service_level", "unit", "bot", ...DIMENSIONS],
} as const;
export type Filter = (typeof FILTERS)[View][number];

export const DEADLINES = ["first", "next", "idle", "none"] as const;
/** The channel of a web chat. */
export const WEB = "web";

export const viewOf = ({ metric, tab }: Asked): View => (metric ? "figure" : tab === "items" ? "items" : "conversations");

/** The zone of the report whose figure is listed; empty in other views. */
export const reportZone = (asked: Asked): string => (viewOf(asked) === "figure" && asked["zone"]) || "";

/** Several tags are separated by commas. */
export const tagsOf = ({ tag = "" }: Asked): string[] => [...new Set(tag.split(","))].filter(Boolean);

/** The active filters of the view, with one entry for each tag. */
export function filterValues(asked: Asked): [Filter, string][] {
  const values = (filter: Filter) => (filter === "tag" ? tagsOf(asked) : [asked[filter] ?? ""].filter(Boolean));
  return FILTERS[viewOf(asked)].flatMap((filter) => values(filter).map((value): [Filter, string] => [filter, value]));
}

/** The change of the address that removes one filter. */
export function without(asked: Asked, filter: Filter, value: string): Asked {
  const remaining = filter === "tag" ? tagsOf(asked).filter((tag) => tag !== value) : [];
  return { [filter]: remaining.join(",") };
}

/** The states of a record that people tell apart. */
export const STATES = ["open", "offline", "closed"] as const;

const DAY = /^\d{4}-\d{2}-\d{2}$/;

export const isDay = (text: string): boolean => DAY.test(text);

/** The beginning of a day in the reader's zone; null for what is no day. `2026-12-24` */
function midnight(day: string, later = 0): Date | null {
  if (!DAY.test(day)) return null;
  const [year = 0, month = 0, date = 0] = day.split("-").map(Number);
  const at = new Date(year, month - 1, date + later);
  return Number.isNaN(at.getTime()) ? null : at;
}

/** "2026-12-24" for a moment, in the reader's zone. */
export function dayOf(at: Date): string {
  const two = (part: number) => String(part).padStart(2, "0");
  return `${String(at.getFullYear()).padStart(4, "0")}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
}

/** "2026-12-24T00:00:00+01:00": with its zone, so that a colleague elsewhere finds the same. */
function moment(at: Date): string {
  const two = (part: number) => String(Math.floor(part)).padStart(2, "0");
  const offset = -at.getTimezoneOffset();
  const zone = `${offset < 0 ? "-" : "+"}${two(Math.abs(offset) / 60)}:${two(Math.abs(offset) % 60)}`;
  return `${dayOf(at)}T${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}${zone}`;
}

/** What the address says when somebody chooses a day; the last day counts whole. */
export function fromDay(filter: "from" | "to", day: string): string {
  const at = midnight(day, filter === "to" ? 1 : 0);
  return at ? moment(at) : "";
}

/** The day that a form shows for what the address says. */
export function toDay(filter: "from" | "to", said: string): string {
  if (DAY.test(said)) return said;
  const at = new Date(said);
  if (Number.isNaN(at.getTime())) return "";
  return dayOf(filter === "to" ? new Date(at.getTime() - 1) : at);
}

/** A person is looked for by what they gave: an address with @ is e-mail, digits are a phone, `order=48213` names the field. */
export function contactOf(text: string): [key: string, value: string] {
  const said = text.trim();
  const [, key, value] = said.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
  if (key && value) return [key, value];
  if (said.includes("@")) return ["email", said];
  return /^[+\d][\d\s()/-]{4,}$/.test(said) ? ["phone", said] : ["name", said];
}

/** The query of the view's route. Days are the reader's, except in a report, which names its zone. */
export function query(asked: Asked): URLSearchParams {
  const out = new URLSearchParams();
  const isLocal = viewOf(asked) !== "figure";
  for (const filter of FILTERS[viewOf(asked)]) {
    const value = asked[filter];
    if (!value) continue;
    if (filter === "contact") {
      const [key, said] = contactOf(value);
      out.set(`contact.${key}`, said);
    } else if (isLocal && DAY.test(value) && (filter === "from" || filter === "to")) out.set(filter, fromDay(filter, value));
    else out.set(filter, value);
  }
  return out;
}

/** Whether the end lies before the beginning. */
export function isBackwards({ from, to }: Asked): boolean {
  return !!from && !!to && Date.parse(to) <= Date.parse(from) && !(DAY.test(to) && to === from);
}
