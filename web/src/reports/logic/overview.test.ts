import { expect, test } from "vitest";
import type { Backlog, Report } from "../../api/index.ts";
import { lacksFigures, metricsToRequest, remainder, withBacklog, withoutUncounted } from "./overview.ts";

const figures = (started: number, classified: number) => ({
  metrics: { started, closed: 0, classified, received: classified },
  breakdowns: {},
});
const report = (...days: [number, number][]) => {
  const sum = (at: 0 | 1) => days.reduce((total, day) => total + day[at], 0);
  return {
    rows: days.map((day, at) => ({ id: `r${at}`, ...figures(...day) })),
    total: figures(sum(0), sum(1)),
  } as unknown as Report;
};
const received = ({ rows, total }: Report) => [...rows, total].map(({ metrics }) => metrics["received"]);

test("days that were counted before the upgrade have no value, and are no basis for a comparison", () => {
  const upgraded = report([5, 0], [4, 1], [0, 0], [3, 3]);
  expect(received(withoutUncounted(upgraded, false))).toEqual([null, 1, 0, 3, 4]);
  expect(received(withoutUncounted(upgraded, true))).toEqual([null, null, 0, 3, null]);
  expect(received(withoutUncounted(report([5, 0], [0, 0]), false))).toEqual([null, null, null]);
  expect([upgraded, report([3, 3])].map(({ total }) => lacksFigures(total))).toEqual([true, false]);
});

test("the backlog is not requested as a metric, and adds the rows that the period lacks", () => {
  expect(metricsToRequest(["received", "backlog"])).toEqual(["received", "started", "closed", "classified"]);
  const waits = { waiting: 2, queued: 0, inbox: 2, snoozed: 0, follow_up: 0, oldest_since: "1970-01-01T00:00:01Z" };
  const backlog: Backlog = { total: waits, rows: { email: waits }, ages: [], partial: false };
  const { rows } = withBacklog(report([1, 1]), backlog, 5000);
  expect(rows.map(({ id, metrics }) => [id, metrics["backlog"], metrics["oldest_wait"]])).toEqual([
    ["r0", 0, null],
    ["email", 2, 4000],
  ]);
});

test("the remainder makes a table's counts add up to the tiles", () => {
  expect([7, 5, 4].map((all) => remainder("received", figures(all, all), report([2, 2], [3, 3])))).toEqual([2, 0, 0]);
});
