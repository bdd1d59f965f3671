import { afterEach, expect, test } from "vitest";
import type { Report } from "../../api/index.ts";
import { time } from "../../i18n/time.ts";
import { language } from "../../i18n/translate.ts";
import { heatOf } from "../../staff/serviceLevel.ts";
import { waitAge } from "../../staff/time.ts";
import { changeBetween, formatInstant, formatInterval, formatShort, formatValue } from "./format.ts";
import { labelStride, linePath, shade, ticks } from "./scales.ts";
import { isAllOther, nextOrder, sortRows } from "./table.ts";
import { rateChange } from "./verdict.ts";
import { withoutEmptyWaits, withWaitIndicator } from "./waits.ts";

afterEach(() => {
  language.value = "en";
});

test("values are formatted by kind and language, and a missing value is not zero", () => {
  const samples = () => [formatValue(1765, "count"), formatValue(1312 / 1983, "ratio"), formatValue(4.256, "decimal")];
  expect(samples()).toEqual(["1,765", "66.2%", "4.26"]);
  expect([0, 29_500, 3_850_000, null].map((value) => formatValue(value, "duration"))).toEqual(["0 s", "30 s", "1 h 4 min", "–"]);
  expect([90_000, 5_400_000, 43_200_000].map((value) => formatShort(value, "duration"))).toEqual(["1.5 min", "1.5 h", "12 h"]);
  expect([59_600, 152_000, 3_599_600, 90_000_000].map((value) => formatValue(value, "duration"))).toEqual([
    "1 min",
    "2 min 32 s",
    "1 h",
    "25 h",
  ]);
  language.value = "de";
  expect(samples()).toEqual(["1.765", "66,2\u00a0%", "4,26"]);
});

test("counts change by a percentage, and ratios by points", () => {
  expect(changeBetween(110, 100, "count")).toEqual({ direction: "up", amount: "10.0%", isPoints: false });
  expect(changeBetween(0.75, 0.8, "ratio")).toEqual({ direction: "down", amount: "5.0", isPoints: true });
  expect(changeBetween(4.5, 4.25, "decimal")?.amount).toBe("0.25");
  expect(changeBetween(26_400, 25_600, "duration")?.direction).toBe("same");
  expect(changeBetween(0, 0, "count")?.direction).toBe("same");
  expect([changeBetween(5, 0, "count"), changeBetween(null, 0.5, "ratio"), changeBetween(0.5, null, "ratio")]).toEqual([
    null,
    null,
    null,
  ]);
});

test("only a missed target has a color", () => {
  expect([0.95, 0.7996, 0.799, 0.7, 0.699, null].map((level) => heatOf(level, 0.8))).toEqual(["", "", "warm", "warm", "hot", ""]);
  expect(heatOf(0.1, null)).toBe("");
});

test("the hour that repeats in autumn has two names", () => {
  const name = (start: string) => formatInterval(Date.parse(start), Date.parse(start) + 3_600_000, "hour", "Europe/Berlin");
  expect(name("2026-10-25T00:00:00Z")).toMatch(/2:00\sAM GMT\+2$/);
  expect(name("2026-10-25T01:00:00Z")).toMatch(/2:00\sAM GMT\+1$/);
});

test("axes start at zero and end at a round value", () => {
  expect(ticks(173, "count")).toEqual([0, 50, 100, 150, 200]);
  expect(ticks(2, "count")).toEqual([0, 1, 2]);
  expect(ticks(0, "count")).toEqual([0, 1]);
  expect(ticks(0.15, "ratio")).toEqual([0, 0.05, 0.1, 0.15]);
  expect(ticks(0.83, "ratio")).toEqual([0, 0.25, 0.5, 0.75, 1]);
  expect(ticks(95_000, "duration")).toEqual([0, 30_000, 60_000, 90_000, 120_000]);
  for (const kind of ["count", "duration", "ratio"] as const) {
    for (let max = 0.003; max < 1e11; max *= 1.7) {
      expect(ticks(max, kind).at(-1)).toBeGreaterThanOrEqual(max);
      expect(ticks(max, kind).length).toBeLessThanOrEqual(5);
    }
  }
});

test("labels are thinned out to fit", () => {
  expect([7, 24, 336].map((count) => labelStride(count, 7, [1, 2, 3, 6, 12, 24]))).toEqual([1, 6, 48]);
});

test("the heat map shades every value above zero", () => {
  expect([0, 1, 20, 21, 100].map((value) => shade(value, 100))).toEqual([0, 1, 1, 2, 5]);
});

test("a line has gaps where values are missing", () => {
  expect(linePath([[0, 1], [1, 2], null, [3, 4]])).toBe("M0.0 1.0L1.0 2.0M3.0 4.0");
});

test("tables sort missing values last in both directions", () => {
  const row = (name: string, value: number | null) => ({ key: name, name, cells: [{ value, text: "" }] });
  const rows = [row("Team 10", null), row("Team 2", 5), row("Sales", 7)];
  const names = (order: string) => sortRows(rows, [{ key: "asa", title: "" }], order).map(({ name }) => name);
  expect(names("-asa")).toEqual(["Sales", "Team 2", "Team 10"]);
  expect(names("asa")).toEqual(["Team 2", "Sales", "Team 10"]);
  expect(names("-name")).toEqual(["Team 10", "Team 2", "Sales"]);
  expect([nextOrder("name", "asa"), nextOrder("-asa", "asa"), nextOrder("asa", "name")]).toEqual(["-asa", "asa", "name"]);
});

test("the longest wait has no value without waits, but an immediate answer is a wait", () => {
  const figures = (average_wait: number | null) => ({ metrics: { longest_wait: 0, average_wait }, breakdowns: {} });
  const { total, rows } = withoutEmptyWaits({ total: figures(null), rows: [figures(null), figures(0)] } as unknown as Report);
  expect([total, ...rows].map(({ metrics }) => metrics.longest_wait)).toEqual([null, null, 0]);
  expect(withWaitIndicator(["longest_wait"])).toContain("average_wait");
});

test("a breakdown is all other only if it has codes and none is configured", () => {
  expect([["other"], ["none", "other"], ["none"], ["other", "solved"], []].map(isAllOther)).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});

test("a change is judged by its metric", () => {
  expect([rateChange("csat", "up"), rateChange("asa", "down")]).toEqual(["better", "better"]);
  expect([rateChange("csat", "down"), rateChange("asa", "up")]).toEqual(["worse", "worse"]);
  expect(rateChange("offered", "up")).toBeUndefined();
});

test.each(["en-US", "en-GB", "de"])("reports show the same time as the desk in %s", (code) => {
  language.value = code;
  const at = new Date(2026, 2, 2, 13, 38).getTime();
  expect(formatInstant(at, Intl.DateTimeFormat().resolvedOptions().timeZone)).toContain(time(at));
});

test("an age has two units from an hour on", () => {
  expect([45, 750, 3600, 18_630, 235_000].map(waitAge)).toEqual(["45 s", "12 min", "1 h", "5 h 10 min", "2 d 17 h"]);
});
