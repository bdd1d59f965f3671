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
