import { expect, test } from "vitest";
import { baseQuery, parseSelection, queryString } from "./selection.ts";

const context = { zone: "Europe/Berlin", now: Date.parse("2026-03-28T23:30:00Z"), isSupervisor: true };
const of = (address: string, more = {}) =>
  parseSelection(Object.fromEntries(new URLSearchParams(address)), { ...context, ...more });

test("an empty address shows the overview of the last seven days in the center's zone", () => {
  expect(of("")).toMatchObject({ tab: "overview", step: "day", error: null });
  expect(queryString(baseQuery(of("")))).toBe("from=2026-03-23&to=2026-03-29&zone=Europe%2FBerlin&time=clock");
  expect(of("zone=UTC&range=today")).toMatchObject({ range: { from: "2026-03-28", to: "2026-03-28" }, step: "hour" });
});

test("dates take precedence over a preset, and one date is enough", () => {
  expect(of("range=year&from=2026-02-01&to=2026-02-28")).toMatchObject({
    preset: "custom",
    range: { previousOffset: { months: 1 } },
  });
  expect(of("from=2026-03-20").range).toMatchObject({ from: "2026-03-20", to: "2026-03-29" });
  expect(of("to=2026-03-20").range).toMatchObject({ from: "2026-03-20", to: "2026-03-20" });
});

test("invalid ranges and zones are named", () => {
  const addresses = ["from=soon", "from=2026-03-02&to=2026-03-01", "from=2020-01-01", "zone=Mars/Olympus"];
  expect(addresses.map((address) => of(address).error)).toEqual(["dates", "reversed", "long", "zone"]);
});

test("choices that do not fit the tab or range fall back to its defaults", () => {
  const selection = of("tab=bots&range=year&step=15m&by=queue&queue=sales&bot=faq&service_level=20");
  expect(selection).toMatchObject({ step: "day", group: "bot", threshold: "" });
  expect(selection.filters).toEqual({ bot: "faq" });
});

test("an agent who opens a supervisor's link gets their own figures", () => {
  const selection = of("tab=queues&agent=ben", { isSupervisor: false });
  expect([selection.tab, selection.filters]).toEqual(["agents", {}]);
});

test("values stay text in a query", () => {
  expect(queryString({ tag: "a&b=c d+e", unit: "" })).toBe("tag=a%26b%3Dc%20d%2Be");
});
