import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { wait } from "./base.ts";
import { hedged } from "./hedge.ts";
import { Problem, withRetry } from "./http.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const hangs = () => new Promise<string>(() => {});
const succeeds = (ms: number, value: string) => () => wait(ms).then(() => value);
const fails = (ms: number, status: number) => () => wait(ms).then(() => Promise.reject(new Problem(status)));

/** The result or the error's status, and the number of requests. */
async function run(...responses: (() => Promise<string>)[]) {
  let requests = 0;
  const result = withRetry(hedged(() => (responses[requests++] ?? hangs)())).catch((problem) => problem.status);
  await vi.runAllTimersAsync();
  return [await result, requests];
}

test("a prompt response causes no copy", async () => {
  expect(await run(succeeds(900, "original"))).toEqual(["original", 1]);
});

test("the first response wins", async () => {
  expect(await run(hangs, succeeds(10, "copy"))).toEqual(["copy", 2]);
  expect(await run(hangs, hangs, succeeds(10, "copy"))).toEqual(["copy", 3]);
  expect(await run(hangs, fails(10, 422))).toEqual([422, 2]);
});

test("a throttled copy does not end the original", async () => {
  expect(await run(succeeds(2000, "original"), fails(10, 429))).toEqual(["original", 2]);
});

test("a slow store costs three copies over all retries", async () => {
  expect(await run(fails(9000, 503), hangs, hangs, hangs, succeeds(9000, "retry"))).toEqual(["retry", 5]);
});
