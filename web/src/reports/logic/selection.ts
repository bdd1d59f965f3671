/** What the page's address selects, and the query that it becomes. */

import type { UrlQuery } from "../../staff/address.ts";
import { type Dimension, TABS, type TabName, tabsFor, WAIT_CLASSES } from "../tabs.ts";
import { dayCount, isDate, isZone, localTime } from "./calendar.ts";
import {
  customRange,
  defaultStep,
  MAX_DAYS,
  PRESET_NAMES,
  type Preset,
  presetRange,
  type Range,
  type Step,
  stepsFor,
} from "./ranges.ts";

export const DEFAULT_PRESET: Preset = "7d";

export interface Selection {
  tab: TabName;
  preset: Preset | "custom";
  range: Range;
  zone: string;
  step: Step;
  group: Dimension;
  time: "clock" | "business";
  /** Seconds that replace the queues' thresholds, or empty. */
  threshold: string;
  /** Only those that apply to the tab. The others stay in the address. */
  filters: Partial<Record<Dimension, string>>;
  /** Why no report can be requested. The other fields still fill the controls. */
  error: "dates" | "reversed" | "long" | "zone" | null;
}

/** `wanted` if it is one of the options, or else the first option. */
export const oneOf = <T extends string>(options: readonly T[], wanted: string | undefined): T =>
  options.find((option) => option === wanted) ?? (options[0] as T);

export const hasThreshold = (tab: TabName): boolean => TABS[tab].tiles.includes("service_level");

function rangeError({ from, to }: Range): Selection["error"] {
  if (!isDate(from) || !isDate(to)) return "dates";
  if (to < from) return "reversed";
  return dayCount(from, to) > MAX_DAYS ? "long" : null;
}

export function parseSelection(asked: UrlQuery, context: { zone: string; now: number; isSupervisor: boolean }): Selection {
  const tab = oneOf(tabsFor(context.isSupervisor), asked["tab"]);
  const zone = asked["zone"] ?? context.zone;
  const today = localTime(context.now, isZone(zone) ? zone : "UTC").date;
  const { from = asked["to"], to = today } = asked;
  const preset = from ? "custom" : oneOf([DEFAULT_PRESET, ...PRESET_NAMES], asked["range"]);
  const dates = { from: from ?? today, to, previousOffset: { days: 1 } };
  const error = from ? rangeError(dates) : null;
  const range = preset !== "custom" ? presetRange(preset, today) : error ? dates : customRange(dates.from, to);
  const filters = TABS[tab].filters.filter((name) => asked[name] && (context.isSupervisor || name !== "agent"));
  return {
    tab,
    preset,
    range,
    zone,
    step: oneOf([defaultStep(range), ...stepsFor(range)], asked["step"]),
    // An agent's figures by another dimension are expensive to read, so they are not the default.
    group: oneOf<Dimension>(context.isSupervisor ? TABS[tab].groups : ["agent", ...TABS[tab].groups], asked["by"]),
    time: oneOf(["clock", "business"], asked["time"]),
    threshold: hasThreshold(tab) ? oneOf(["", ...WAIT_CLASSES], asked["service_level"]) : "",
    filters: Object.fromEntries(filters.map((name) => [name, asked[name]])),
    error: isZone(zone) ? error : "zone",
  };
}

/** The parameters that all requests and drill-down links of a selection share. */
export const baseQuery = ({ range, zone, time, threshold, filters }: Selection) => ({
  from: range.from,
  to: range.to,
  zone,
  time,
  service_level: Number(threshold) || undefined,
  ...filters,
});

export type Query = Record<string, string | number | undefined>;

/** A query string without the empty values. Spaces become `%20`, because the server reads a plus as a plus. */
export const queryString = (query: Query): string =>
  Object.entries(query)
    .flatMap(([name, value]) => (value ? `${encodeURIComponent(name)}=${encodeURIComponent(value)}` : []))
    .join("&");
