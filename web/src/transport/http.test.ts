import { expect, test, vi } from "vitest";
import { request } from "./http.ts";

test("parameters are percent-encoded, and empty ones are omitted", async () => {
  const fetch = vi.spyOn(globalThis, "fetch").mockResolvedValue(new Response("{}"));
  const query = { q: "a b+c&d", from: 0, through: "", cursor: undefined };
  await request("GET /v1/records/{session}", { path: { session: "a/b?" }, query });
  expect(String(fetch.mock.lastCall?.[0])).toMatch(/\/v1\/records\/a%2Fb%3F\?q=a%20b%2Bc%26d&from=0$/);
});
