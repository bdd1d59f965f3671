import { expect, test } from "vitest";
import type { TodayRow } from "../../api/index.ts";
import { totalsOf } from "./totals.ts";

const queue = (answered: number, inTime: number, waitMs: number, target = 80): TodayRow => ({
  queue: "support",
  offered: answered,
  answered,
  abandoned: 0,
  answered_in_time: inTime,
  service_level_base: answered,
  answered_wait_ms: waitMs,
  service_level: answered ? inTime / answered : null,
  asa: answered ? waitMs / answered : null,
  service_level_ms: 30_000,
  service_level_target: target,
});

test("ratios come from sums, not from the queues' ratios", () => {
  const totals = totalsOf([queue(90, 90, 900_000), queue(10, 0, 1_100_000), queue(0, 0, 0, 95)]);
  expect(totals).toEqual({ offered: 100, answered: 100, abandoned: 0, serviceLevel: 0.9, target: 0.8, asaMs: 20_000 });
});

test("queues with different targets have no common one", () => {
  expect(totalsOf([queue(1, 1, 0), queue(1, 1, 0, 90)]).target).toBeNull();
});

test("a day without customers has no ratios", () => {
  expect(totalsOf([])).toMatchObject({ offered: 0, serviceLevel: null, asaMs: null });
});
