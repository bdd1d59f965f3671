import { signal } from "@preact/signals";
import { afterEach, expect, test, vi } from "vitest";
import type { Board, Choices } from "../../api/index.ts";
import { choices } from "../../staff/choices.ts";
import { FollowUps } from "../followUps/followUps.ts";
import { Workbins } from "../parking/workbins.ts";

const callStaff = vi.hoisted(() =>
  vi.fn(async (_route: string) => ({ workbins: [{ workbin: "agent:ann", own: true }], entries: [], count: 1 })),
);
vi.mock("../../staff/index.ts", () => ({ callStaff }));

afterEach(() => vi.useRealTimers());

async function requestsWithin(ms: number): Promise<string[]> {
  await vi.advanceTimersByTimeAsync(ms);
  const routes = callStaff.mock.calls.map(([route]) => route);
  callStaff.mockClear();
  return [...new Set(routes)].sort();
}

test("an idle desk reads no list until its agent returns", async () => {
  vi.useFakeTimers();
  choices.value = { services: [{ async: true }] } as Choices;
  const lists = [new Workbins(), new FollowUps(signal({ follow_ups: 1 } as Board))];
  for (const list of lists) list.start();
  const all = ["GET /v1/follow-ups", "GET /v1/workbins", "GET /v1/workbins/{workbin}"];
  expect(await requestsWithin(60_000)).toEqual(all);
  expect(await requestsWithin(3_600_000)).toEqual([]);
  dispatchEvent(new Event("pointermove"));
  expect(await requestsWithin(0)).toEqual(all);
  for (const list of lists) list.stop();
  expect(await requestsWithin(60_000)).toEqual([]);
});
