import { beforeEach, expect, test, vi } from "vitest";
import { Store } from "../transport/index.ts";
import { enter, Visits } from "./visit.ts";

const store = new Store("localStorage", "test.");
beforeEach(() => localStorage.clear());

test.each([
  [{ text: "", contact: { email: "c@example.com" } }, "/sessions", { service: "help", contact: { email: "c@example.com" } }],
  [{ text: "Hi", invitation: "i", invited: "s" }, "/sessions/s/join", { invitation: "i" }],
])("a visit creates or joins a session, with its key and without empty fields: %#", async (fields, path, body) => {
  const fetch = vi.spyOn(globalThis, "fetch").mockResolvedValue(new Response("{}"));
  await enter({ key: "k", nick: "Cora", ...fields }, "help");
  const [url, init] = fetch.mock.lastCall ?? [];
  expect([String(url).split("/v1")[1], JSON.parse(String(init?.body))]).toEqual([path, { ...body, nick: "Cora" }]);
  expect(init?.headers).toMatchObject({ "Idempotency-Key": "k" });
});

test("one tab never forgets or overwrites what another has begun", () => {
  const [one, two] = [new Visits(store, "help"), new Visits(store, "help")];
  const old = one.begin({ text: "first" });
  const next = two.begin({ text: "second" });
  one.forget(old);
  one.keep({ ...old, session: "s" });
  expect(two.get()).toEqual(next);
});
