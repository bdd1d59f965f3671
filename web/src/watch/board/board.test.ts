import { expect, test } from "vitest";
import type { Board, QueueRow } from "../../api/index.ts";
import { heat } from "../../staff/waitLimit.ts";
import { groupAgents, isActive, worstFirst } from "./board.ts";
import { keepOrder } from "./still.ts";
import { addSample, samplesOf } from "./trend.ts";

const queue = (name: string, waiting: number, since: string | null, ready = 1): QueueRow => ({
  queue: name,
  waiting,
  longest_since: since,
  staffed: 2,
  ready,
  wait_s: null,
});
const agent = (nick: string, state: "ready" | "not_ready" | "signed_out", busy: number, capacity = 2) => ({
  agent: nick.toLowerCase(),
  nick,
  state,
  reason: null,
  since: null,
  capacity,
  busy,
  load: busy,
  skills: {},
});
const row = (session: string, nick: string, more = {}) => ({
  session,
  nick,
  service: "shop",
  queue: "web",
  since: "2026-12-24T12:00:00Z",
  overdue: null,
  ...more,
});

test("queues are sorted by the longest wait, then by having no ready agent", () => {
  const order = worstFirst([
    queue("calm", 0, null),
    queue("new", 3, "2026-12-24T12:05:00Z"),
    queue("old", 1, "2026-12-24T12:00:00Z"),
    queue("alone", 1, null, 0),
  ]);
  expect(order.map((one) => one.queue)).toEqual(["old", "new", "alone", "calm"]);
});

test("a signed-out agent is flagged with open conversations, and omitted without", () => {
  const all = groupAgents([
    agent("Hugo", "signed_out", 2),
    agent("Ida", "signed_out", 0),
    agent("Ann", "ready", 1),
    agent("Kim", "ready", 2),
    agent("Cleo", "not_ready", 0),
  ]);
  expect([...all].map(([group, list]) => [group, list.map(({ nick }) => nick)])).toEqual([
    ["look", ["Hugo"]],
    ["room", ["Ann"]],
    ["full", ["Kim"]],
    ["away", ["Cleo"]],
  ]);
});

test("a wait is amber from two thirds of the limit and red when it is over", () => {
  expect([79, 80, 119, 120].map((seconds) => heat(seconds, 120))).toEqual(["", "warm", "warm", "hot"]);
});

test("a frozen list appends new rows and keeps removed ones visible", () => {
  const held = keepOrder(["a", "b", "c"], ["d", "c", "a"], (row) => row);
  expect(held.map(({ row, gone }) => (gone ? `(${row})` : row))).toEqual(["a", "(b)", "c", "d"]);
});

test("the last hour has a number for each sampled minute", () => {
  const start = 1_000_000 * 60_000;
  let trend = addSample({}, [queue("web", 3, null)], start);
  trend = addSample(trend, [queue("web", 1, null)], start + 20_000);
  trend = addSample(trend, [queue("web", 5, null)], start + 2 * 60_000);
  expect(samplesOf(trend, "web", start + 2 * 60_000).slice(-4)).toEqual([undefined, 3, undefined, 5]);
  expect(samplesOf(addSample(trend, [queue("web", 0, null)], start + 3_600_000), "web", start + 3_600_000)[0]).toBeUndefined();
});

test("a completed conversation that waits for its rating is not listed", () => {
  const open: Board["open"] = [
    { ...row("survey", "Nina"), agent: null, state: "offline" },
    { ...row("menu", "Omar"), agent: null, state: "online" },
    { ...row("wrap-up", "Pat"), agent: "ann", state: "offline" },
  ];
  expect(open.filter(isActive).map(({ session }) => session)).toEqual(["menu", "wrap-up"]);
});
