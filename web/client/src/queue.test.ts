import { expect, onTestFinished, test, vi } from "vitest";
import type { Event, SessionStatus } from "../../src/api/index.ts";
import { Queue } from "./queue.ts";

test("a message to a deferred chat in the queue ends its promise at once", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let reply: object = { deferred: "slow" };
  const load = async () => ({ state: "online", reply }) as SessionStatus;
  const queue = new Queue(load, () => {});
  queue.follow({ type: "queued" } as Event);
  await vi.advanceTimersByTimeAsync(100);
  expect(queue.status?.reply?.deferred).toBeDefined();
  reply = {};
  queue.follow({ type: "message" } as Event);
  await vi.advanceTimersByTimeAsync(100);
  expect(queue.status?.reply).toEqual({});
  queue.over();
});
