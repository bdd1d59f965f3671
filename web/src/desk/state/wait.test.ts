import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CustomerWait } from "./wait.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("a burst of events costs one request, and an event during a request another", async () => {
  const read = vi.fn(async () => {
    if (read.mock.calls.length > 1) return null;
    void wait.refresh();
    return "t1";
  });
  const wait: CustomerWait = new CustomerWait(read);
  for (let event = 0; event < 20; event += 1) void wait.refresh();
  await vi.runAllTimersAsync();
  expect([read.mock.calls.length, wait.since.value]).toEqual([2, null]);
});

test("a failed request is retried", async () => {
  const wait = new CustomerWait(vi.fn().mockRejectedValueOnce(new Error("offline")).mockResolvedValue("t1"));
  void wait.refresh();
  await vi.runAllTimersAsync();
  expect(wait.since.value).toBe("t1");
});
