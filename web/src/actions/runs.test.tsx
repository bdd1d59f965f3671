// @vitest-environment happy-dom

import { render } from "preact";
import { expect, test } from "vitest";
import type { Event } from "../api/index.ts";
import { RunDetails } from "./RunDetails.tsx";
import { runsOf } from "./runs.ts";

const PROPOSED = { step: "proposed", arguments: "{}", bound: {}, needs_confirmation: true, needs_approval: true };
const events = (...steps: object[]) =>
  steps.map((step, at) => ({ type: "action", seq: at + 1, proposal: 1, action: "refund", ...step }) as Event);

test("an approval is due only after the confirmation, and an unknown outcome until it is resolved", () => {
  const all = events(
    PROPOSED,
    { step: "confirmed" },
    { step: "approved" },
    { step: "started" },
    { step: "of_a_later_release" },
    { step: "ended", outcome: "unknown" },
    { step: "resolved", happened: false },
  );
  expect(all.map((_, at) => runsOf(all.slice(0, at + 1))[0]?.stage)).toEqual([
    "customer",
    "approval",
    "running",
    "running",
    "running",
    "unknown",
    "not_happened",
  ]);
  expect(runsOf(all.slice(1))).toEqual([]);
});

test("arguments and results are shown as plain text", () => {
  const text = "**Approved** <b>x</b> https://example.com";
  const proposed = { ...PROPOSED, arguments: JSON.stringify({ note: text, amount: "\u202e19" }) };
  const box = document.createElement("div");
  for (const run of runsOf(events(proposed, { step: "ended", outcome: "ok", result: '{"cut": ' })))
    render(<RunDetails run={run} />, box);
  expect([...box.querySelectorAll("bdi")].map(({ textContent }) => textContent)).toEqual([text, "\\u202e19", '{"cut": ']);
  expect(box.querySelector("bdi *")).toBeNull();
});

test("a result's lists of objects are tables, and only its https values are links", () => {
  const others = ["http://shop.example/7", "javascript:alert(1)", "https://shop.example@other.example/", "see https://a.example"];
  const orders = [{ order: "7", tracking: "https://parcels.example/7", items: [{ name: "Lamp" }] }, { total: 5 }];
  const proposed = { ...PROPOSED, arguments: JSON.stringify({ url: "https://other.example/" }) };
  const box = document.createElement("div");
  for (const run of runsOf(events(proposed, { step: "ended", outcome: "ok", result: JSON.stringify({ orders, others }) })))
    render(<RunDetails run={run} />, box);
  const texts = (selector: string) => [...box.querySelectorAll(selector)].map(({ textContent }) => textContent);
  expect(texts("th")).toEqual(["Order", "Total", "Name"]);
  expect(texts("td > bdi")).toEqual(["7", "–", "Lamp", "–", "5"]);
  expect([...box.querySelectorAll("a")].map(({ href }) => href)).toEqual(["https://parcels.example/7"]);
});
