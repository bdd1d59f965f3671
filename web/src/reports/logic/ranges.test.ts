import { expect, test } from "vitest";
import { addDays, instantOf, isDate, isZone, localTime, timestamp } from "./calendar.ts";
import {
  customRange,
  defaultStep,
  isProvisional,
  PRESET_NAMES,
  type Preset,
  presetRange,
  previousPeriod,
  stepsFor,
} from "./ranges.ts";

const BERLIN = "Europe/Berlin";
const HOUR = 3_600_000;
const day = (date: string) => ({ from: date, to: date });

function previous(preset: Preset, now: string, zone = BERLIN) {
  const at = Date.parse(now);
  return previousPeriod(presetRange(preset, localTime(at, zone).date), at, zone);
}

test("presets are counted from today, and weeks start on Monday", () => {
  const ranges = PRESET_NAMES.map((preset) => presetRange(preset, "2026-03-01")).map(({ from, to }) => `${from} ${to}`);
  expect(Object.fromEntries(PRESET_NAMES.map((preset, index) => [preset, ranges[index]]))).toEqual({
    today: "2026-03-01 2026-03-01",
    yesterday: "2026-02-28 2026-02-28",
    "7d": "2026-02-23 2026-03-01",
    "30d": "2026-01-31 2026-03-01",
    "90d": "2025-12-02 2026-03-01",
    week: "2026-02-23 2026-03-01",
    last_week: "2026-02-16 2026-02-22",
    month: "2026-03-01 2026-03-01",
    last_month: "2026-02-01 2026-02-28",
    year: "2026-01-01 2026-03-01",
  });
});

test("today is the date in the report's zone", () => {
  const at = Date.parse("2026-03-01T18:15:00Z");
  expect(localTime(at, "Asia/Kathmandu")).toEqual({ date: "2026-03-02", minutes: 0 });
  expect(localTime(at, "America/Los_Angeles")).toEqual({ date: "2026-03-01", minutes: 615 });
});

test("a finished range is compared with the whole period before it", () => {
  const now = "2026-04-15T10:00:00Z";
  expect(previous("yesterday", now)).toEqual(day("2026-04-13"));
  expect(previous("last_week", now)).toEqual({ from: "2026-03-30", to: "2026-04-05" });
  expect(previous("last_month", now)).toEqual({ from: "2026-02-01", to: "2026-02-28" });
  const before = (from: string, to: string) => previousPeriod(customRange(from, to), Date.parse(now), BERLIN);
  expect(before("2026-01-01", "2026-03-31")).toEqual({ from: "2025-10-01", to: "2025-12-31" });
  expect(before("2026-03-02", "2026-03-11")).toEqual({ from: "2026-02-20", to: "2026-03-01" });
  expect(before("2026-04-16", "2026-04-20")).toBeNull();
});

test("an unfinished range is compared up to the same local time", () => {
  expect(previous("week", "2026-04-15T10:07:00Z")).toEqual({ from: "2026-04-05T22:00:00Z", to: "2026-04-08T10:00:00Z" });
  expect(previous("month", "2026-04-15T10:08:00Z")).toEqual({ from: "2026-02-28T23:00:00Z", to: "2026-03-15T11:15:00Z" });
  // Noon in summer time is compared with noon in winter time, 23 hours earlier.
  expect(previous("today", "2026-03-29T10:00:00Z")).toEqual({ from: "2026-03-27T23:00:00Z", to: "2026-03-28T11:00:00Z" });
  expect(previous("month", "2026-03-30T10:00:00Z")).toEqual({ from: "2026-02-01", to: "2026-02-28" });
  // Just after midnight, the period is still not empty.
  expect(previous("today", "2026-03-01T00:01:00Z", "UTC")).toEqual({ from: "2026-02-28T00:00:00Z", to: "2026-02-28T00:15:00Z" });
});

test("days on which the clocks change have 23 or 25 hours, and a day may start on a quarter hour", () => {
  const hours = (date: string) => (instantOf(addDays(date, 1), 0, BERLIN) - instantOf(date, 0, BERLIN)) / HOUR;
  expect(["2026-03-28", "2026-03-29", "2026-10-25"].map(hours)).toEqual([24, 23, 25]);
  expect(timestamp(instantOf("2026-03-02", 0, "Asia/Kathmandu"))).toBe("2026-03-01T18:15:00Z");
});

test("a skipped time moves forward, and a repeated time is its first occurrence", () => {
  expect(timestamp(instantOf("2026-03-29", 150, BERLIN))).toBe("2026-03-29T01:30:00Z");
  expect(timestamp(instantOf("2026-10-25", 150, BERLIN))).toBe("2026-10-25T00:30:00Z");
  // Santiago skips midnight itself.
  expect(timestamp(instantOf("2026-09-06", 0, "America/Santiago"))).toBe("2026-09-06T04:00:00Z");
});

test("every range offers its default step", () => {
  for (const to of ["2026-01-01", "2026-01-02", "2026-01-03", "2026-04-02", "2026-04-03", "2027-01-02", "2029-01-04"]) {
    const range = { from: "2026-01-01", to };
    expect(stepsFor(range)).toContain(defaultStep(range));
  }
  expect(stepsFor(day("2026-01-01"))).toEqual(["15m", "hour"]);
});

test("intervals that reach into the last 15 minutes are provisional", () => {
  const now = 10 * HOUR + 10 * 60_000;
  expect([8, 9, 10, 11].filter((hour) => isProvisional(hour * HOUR, (hour + 1) * HOUR, now))).toEqual([9, 10]);
});

test("dates and zones are validated", () => {
  expect(["2028-02-29", "2026-02-29", "0002-01-01", "2026-13-01", ""].map(isDate)).toEqual([true, false, false, false, false]);
  expect(["UTC", BERLIN, "Mars/Olympus", "+01:00"].map(isZone)).toEqual([true, true, false, false]);
});
