import { beforeEach, expect, test } from "vitest";
import { Store } from "../transport/index.ts";
import { request, Visits } from "./visit.ts";

const store = new Store("localStorage", "test.");
beforeEach(() => localStorage.clear());

test("a creation is asked for in the same words each time, without what is empty", () => {
  const visit = { key: "k", nick: "Cora", text: "", contact: { email: "c@example.com" } };
  expect(request(visit, "help")).toEqual({
    path: "v1/sessions",
    body: { service: "help", nick: "Cora", contact: { email: "c@example.com" } },
  });
});

test("an invitation joins its own session", () => {
  const { path, body } = request({ key: "k", nick: "Cora", text: "Hi", invitation: "i", invited: "s" }, "help");
  expect([path, body]).toEqual(["v1/sessions/s/join", { invitation: "i", nick: "Cora" }]);
});

test("one tab never forgets or overwrites what another has begun", () => {
  const [one, two] = [new Visits(store, "help"), new Visits(store, "help")];
  const old = one.begin({ text: "first" });
  const next = two.begin({ text: "second" });
  one.forget(old);
  one.keep({ ...old, session: "s" });
  expect(two.get()).toEqual(next);
});
