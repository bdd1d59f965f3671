import { expect, test } from "vitest";
import type { Event } from "../../../api/index.ts";
import { summarize } from "./sum.ts";

const at = (second: number) => new Date(Date.UTC(2026, 11, 24, 12, 0, second)).toISOString();
const events = [
  { type: "joined", party: { party: 1, role: "customer", nick: "Leyla" } },
  { type: "queued", queue: "web", since: at(5) },
  { type: "joined", party: { party: 2, role: "agent", agent: "ann", audience: "all" } },
  { type: "joined", party: { party: 3, role: "supervisor", agent: "kim", audience: "staff" } },
  { type: "joined", party: { party: 4, role: "supervisor", agent: "sue", audience: "supervisors" } },
  { type: "closed", why: "asked" },
  { type: "disposition", code: "solved" },
];
const all = events.map((event, n) => ({ seq: n + 1, at: at(n * 10), audience: "all", ...event }) as Event);

test("the summary has the wait, the duration, agents and coaches, but no silent monitor", () => {
  expect(summarize(all)).toEqual({
    nick: "Leyla",
    waitSeconds: 15,
    talkSeconds: 30,
    agents: ["ann"],
    coaches: ["kim"],
    result: "solved",
    notes: [],
  });
});

const journal = (...events: object[]) =>
  events.map((event, n) => ({ seq: n + 1, at: at(n * 10), audience: "all", ...event }) as Event);
const joins = (agent: string, audience: string) => ({ type: "joined", party: { role: "agent", agent, audience } });

test("an agent who coaches and then serves is named once", () => {
  expect(summarize(journal(joins("ben", "staff"), joins("ben", "all")))).toMatchObject({ agents: ["ben"], coaches: [] });
});

test("an imported conversation lasts from its first message, and has no coaches", () => {
  const created = { type: "created", data: { "import.source": "old" } };
  const imported = journal(created, joins("kim", "staff"), joins("ben", "all"), { type: "closed", at: at(20) });
  expect(summarize(imported)).toMatchObject({ waitSeconds: null, talkSeconds: 20, agents: ["ben"], coaches: [] });
  expect(summarize(imported.map((event) => ({ ...event, at: at(0) }))).talkSeconds).toBeNull();
});

test("an unanswered customer waited until the end", () => {
  expect(summarize(all.slice(0, 2))).toMatchObject({ waitSeconds: 5, talkSeconds: null, agents: [] });
});
