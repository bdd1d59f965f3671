/** The range of a report: presets, the period that it is compared with, and the intervals of its charts. */

import { addDays, dayCount, endOfMonth, instantOf, localTime, startOfMonth, startOfWeek, timestamp } from "./calendar.ts";

/** The `from` and `to` of a query: inclusive local dates, or instants of which `to` is exclusive. */
export interface Bounds {
  from: string;
  to: string;
}

/** Local dates, and the distance to the previous period. */
export interface Range extends Bounds {
  previousOffset: { days: number } | { months: number };
}

/** The server's limit. */
export const MAX_DAYS = 1100;

const lastDays = (days: number) => (today: string) => ({ from: addDays(today, 1 - days), to: today, previousOffset: { days } });

const PRESETS = {
  today: lastDays(1),
  yesterday: (today) => lastDays(1)(addDays(today, -1)),
  "7d": lastDays(7),
  "30d": lastDays(30),
  "90d": lastDays(90),
  week: (today) => ({ from: startOfWeek(today), to: today, previousOffset: { days: 7 } }),
  last_week: (today) => lastDays(7)(addDays(startOfWeek(today), -1)),
  month: (today) => ({ from: startOfMonth(today), to: today, previousOffset: { months: 1 } }),
  last_month: (today) => customRange(startOfMonth(today, -1), addDays(startOfMonth(today), -1)),
  year: (today) => ({ from: `${today.slice(0, 4)}-01-01`, to: today, previousOffset: { months: 12 } }),
} satisfies Record<string, (today: string) => Range>;

export type Preset = keyof typeof PRESETS;
export const PRESET_NAMES = Object.keys(PRESETS) as Preset[];

export const presetRange = (preset: Preset, today: string): Range => PRESETS[preset](today);

/** Whole calendar months are compared with whole months, and anything else with as many days. */
export function customRange(from: string, to: string): Range {
  const days = dayCount(from, to);
  const isWholeMonths = from === startOfMonth(from) && to === endOfMonth(to);
  return { from, to, previousOffset: isWholeMonths ? { months: Math.round(days / 30.44) } : { days } };
}

function moveBack(date: string, back: Range["previousOffset"]): string {
  if ("days" in back) return addDays(date, -back.days);
  return addDays(startOfMonth(date, -back.months), Number(date.slice(8)) - 1);
}

/**
 * The period before `range`. If the range is unfinished, that period ends at the same local day and time, rounded
 * to a quarter hour. Null if the range has not begun.
 */
export function previousPeriod({ from, to, previousOffset: back }: Range, now: number, zone: string): Bounds | null {
  const { date: today, minutes } = localTime(now, zone);
  if (today < from) return null;
  const whole = { from: moveBack(from, back), to: addDays(from, -1) };
  const sameDay = moveBack(today, back);
  // On 31 March, all of February has passed.
  if (today > to || sameDay > whole.to) return whole;
  const end = instantOf(sameDay, Math.max(15, Math.round(minutes / 15) * 15), zone);
  return { from: timestamp(instantOf(whole.from, 0, zone)), to: timestamp(end) };
}

export const STEPS = ["15m", "hour", "day", "week", "month"] as const;
export type Step = (typeof STEPS)[number];

/** For each step: the fewest days that fill a chart, the most for which it is the default, and the most that fit. */
const STEP_DAYS: Record<Step, [fewest: number, preferred: number, most: number]> = {
  "15m": [1, 0, 2],
  hour: [1, 2, 14],
  day: [2, 92, 366],
  week: [8, 366, MAX_DAYS],
  month: [32, MAX_DAYS, MAX_DAYS],
};

export function stepsFor({ from, to }: Bounds): Step[] {
  const days = dayCount(from, to);
  return STEPS.filter((step) => days >= STEP_DAYS[step][0] && days <= STEP_DAYS[step][2]);
}

export const defaultStep = ({ from, to }: Bounds): Step =>
  STEPS.find((step) => dayCount(from, to) <= STEP_DAYS[step][1]) ?? "month";

/** Figures this recent can still change, because open conversations are counted with a delay. */
const PROVISIONAL_MS = 15 * 60_000;

export const isProvisional = (start: number, end: number, now: number): boolean => start <= now && end > now - PROVISIONAL_MS;
