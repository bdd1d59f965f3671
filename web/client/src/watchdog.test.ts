/** The watchdog's rule on a simulated clock. `crates/load-test/src/load/tests/watchdog.rs` has the same cases. */

import { expect, test } from "vitest";
import { Watchdog } from "./watchdog.ts";

const IDLE = 1500;

/** The actions before `until` while no frame arrives, each with its time. */
function silence(watchdog: Watchdog, until: number): string[] {
  const actions: string[] = [];
  while (watchdog.dueAt(IDLE) < until && !actions.at(-1)?.startsWith("lost")) {
    const now = watchdog.dueAt(IDLE);
    expect(watchdog.poll(IDLE, now - 1)).toBeNull();
    const action = watchdog.poll(IDLE, now);
    if (action) actions.push(`${action} ${now}`);
  }
  return actions;
}

/** The actions between a write at `at` and its acknowledgement. */
function roundTrip(watchdog: Watchdog, at: number, takes: number): string[] {
  watchdog.written(at);
  const actions = silence(watchdog, at + takes);
  watchdog.received({ ack: {} }, at + takes);
  return actions;
}

test("a hung node gets a ping and then second connections with backoff", () => {
  const seconds = ["second 400", "second 600", "second 1000", "second 1800"];
  expect(roundTrip(new Watchdog(0), 0, 60_000)).toEqual(["ping 200", ...seconds, "lost 3400"]);
});

test("a listener pings after the idle time", () => {
  expect(silence(new Watchdog(0), 1800)).toEqual(["ping 1500", "second 1700"]);
});

test("jitter adds up to a quarter", () => {
  expect(roundTrip(new Watchdog(1), 0, 600)).toEqual(["ping 250", "second 500"]);
});

test("a write behind an acknowledged one is still watched", () => {
  const watchdog = new Watchdog(0);
  watchdog.written(0);
  expect(roundTrip(watchdog, 0, 10)).toEqual([]);
  expect(silence(watchdog, 500)).toEqual(["ping 210", "second 410"]);
});

test("a slow store causes only pings and does not lengthen the delay", () => {
  const watchdog = new Watchdog(0);
  watchdog.written(0);
  for (let at = 200; at < 30_000; at += 1501) {
    expect(silence(watchdog, at + 1)).toEqual([`ping ${at}`]);
    watchdog.received({ pong: true }, at + 1);
  }
  watchdog.received({ ack: {} }, 30_000);
  expect(roundTrip(watchdog, 31_000, 300)).toEqual(["ping 31200"]);
});

test("a node that accepts connections but never responds is tried ever more rarely", () => {
  const watchdog = new Watchdog(0);
  let now = 0;
  const moves = Array.from({ length: 7 }, () => {
    watchdog.connected(now, now);
    watchdog.written(now);
    expect(watchdog.poll(IDLE, watchdog.dueAt(IDLE))).toBe("ping");
    now = watchdog.dueAt(IDLE);
    expect(watchdog.poll(IDLE, now)).toBe("second");
    return now;
  });
  expect(moves).toEqual([400, 1200, 2800, 6000, 12_400, 20_400, 28_400]);
});

test("the delay adapts to a slow network and back", () => {
  const watchdog = new Watchdog(0);
  expect(roundTrip(watchdog, 0, 900)).toEqual(["ping 200", "second 400", "second 600"]);
  for (let n = 1; n < 50; n += 1) expect(roundTrip(watchdog, n * 1000, n < 30 ? 900 : 10)).toEqual([]);
  expect(roundTrip(watchdog, 50_000, 300)).toEqual(["ping 50200"]);
});

test("the delay has a ceiling", () => {
  const watchdog = new Watchdog(0);
  for (let n = 0; n < 10; n += 1) watchdog.connected(0, 60_000);
  expect(roundTrip(watchdog, 60_000, 9000)).toEqual(["ping 64000", "second 68000"]);
});

test("a flapping connection stays within the budget", () => {
  const watchdog = new Watchdog(0);
  let seconds = 0;
  for (let at = 0; at < 60_000; at += 1000) {
    seconds += roundTrip(watchdog, at, 700).filter((action) => action.startsWith("second")).length;
    // Fast responses in between keep the delay short.
    for (let n = 0; n < 20; n += 1) roundTrip(watchdog, at + 700 + n, 1);
  }
  expect(seconds).toBe(4 + 11);
});
