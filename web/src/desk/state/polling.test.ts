import { afterEach, expect, test, vi } from "vitest";
import { StaffSocket } from "../../staff/index.ts";
import { Desk } from "./desk.ts";

const fetch = vi.fn(async (_url: URL | string) => Response.json({ entries: [], cursor: null }));

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

async function requestsWithin(ms: number): Promise<string[]> {
  await vi.advanceTimersByTimeAsync(ms);
  const routes = fetch.mock.calls.map(([url]) => String(url).replace(/.*\/v1\/|\?.*/g, ""));
  fetch.mockClear();
  return [...new Set(routes)];
}

test("an idle desk reads no list until its agent returns", async () => {
  vi.useFakeTimers();
  vi.stubGlobal("fetch", fetch);
  vi.spyOn(StaffSocket.prototype, "start").mockReturnValue();
  const desk = new Desk({ token: "t", agent: "ann" });
  desk.start();
  expect(await requestsWithin(60_000)).toEqual(["inbox"]);
  expect(await requestsWithin(3_600_000)).toEqual([]);
  dispatchEvent(new Event("pointermove"));
  expect(await requestsWithin(0)).toEqual(["inbox"]);
  desk.stop();
  expect(await requestsWithin(60_000)).toEqual([]);
});
