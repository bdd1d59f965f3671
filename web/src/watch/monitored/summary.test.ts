import { expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { EMPTY_SUMMARY, type Summary, summarize } from "./summary.ts";

const at = (minute: number) => `2026-12-24T12:0${minute}:00Z`;
const events = [
  { type: "joined", party: { party: 1, role: "customer", nick: "Leyla" } },
  { type: "queued", queue: "web", since: at(1) },
  { type: "assigned", agent: "ann" },
  { type: "joined", party: { party: 2, role: "agent", agent: "ann", nick: "Ann" } },
  { type: "joined", party: { party: 3, role: "supervisor", agent: "sue", audience: "supervisors" } },
  { type: "message", by: 2, audience: "staff", text: "Who knows more?" },
  { type: "message", by: 2, audience: "all", text: "Good morning" },
  { type: "message", by: 1, audience: "all", text: "Hello?" },
  { type: "message", by: 1, audience: "all", text: "Is anybody there?" },
  { type: "left", party: 3, reason: "own" },
  { type: "joined", party: { party: 4, role: "supervisor", agent: "sue", audience: "staff" } },
  { type: "closed", why: "asked" },
];

test("a customer waits from their first unanswered message, and an internal note is not a reply", () => {
  const steps: Summary[] = [];
  events.reduce((about, event, n) => {
    steps.push(summarize(about, { seq: n + 1, at: at(n % 10), audience: "all", ...event } as Event, "sue"));
    return steps.at(-1) ?? EMPTY_SUMMARY;
  }, EMPTY_SUMMARY);
  expect(steps.map(({ waitingSince }) => waitingSince)).toEqual([
    "",
    at(1),
    at(1),
    at(1),
    at(1),
    at(1),
    "",
    at(7),
    at(7),
    at(7),
    at(7),
    "",
  ]);
  expect(steps.map(({ mode }) => mode).slice(3, 11)).toEqual([
    "none",
    "unseen",
    "unseen",
    "unseen",
    "unseen",
    "unseen",
    "none",
    "coach",
  ]);
  expect(steps.at(-1)).toMatchObject({ nick: "Leyla", queue: "web", agent: "ann", isClosed: true });
});
