import { expect, test, vi } from "vitest";
import { Network } from "./http.ts";

const { request } = new Network({ urls: ["http://node"] });

test("parameters are percent-encoded, and empty ones are omitted", async () => {
  const fetch = vi.spyOn(globalThis, "fetch").mockResolvedValue(new Response("{}"));
  const query = { q: "a b+c&d", from: 0, through: "", cursor: undefined };
  await request("GET /v1/records/{session}", { path: { session: "a/b?" }, query });
  expect(String(fetch.mock.lastCall?.[0])).toMatch(/\/v1\/records\/a%2Fb%3F\?q=a%20b%2Bc%26d&from=0$/);
});

test("a request without a response times out", async () => {
  vi.spyOn(globalThis, "fetch").mockImplementation(
    (_, init) => new Promise((_, reject) => init?.signal?.addEventListener("abort", reject)),
  );
  await expect(request("GET /v1/records", { timeoutMs: 1 })).rejects.toMatchObject({ status: 0 });
});
