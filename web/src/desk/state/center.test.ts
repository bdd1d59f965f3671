import { describe, expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { applyEvent, EMPTY_FACTS, type Facts, isOverdue, isServing, withWait } from "./facts.ts";

type Loose = { type: Event["type"]; [field: string]: unknown };

/** The facts for `agent` after each event. */
function history(agent: string, events: readonly Loose[]): Facts[] {
  let facts = EMPTY_FACTS;
  return events.map((event, index) => {
    facts = applyEvent(facts, { seq: index + 1, at: `t${index + 1}`, ...event } as Event, agent);
    return facts;
  });
}

const factsOf = (agent: string, ...events: Loose[]): Facts => history(agent, events).at(-1) ?? EMPTY_FACTS;
const joins = (party: number, agent: string, audience = "all"): Loose => ({
  type: "joined",
  party: { party, role: "agent", agent, nick: agent, audience },
});
const says = (by: number, audience = "all"): Loose => ({ type: "message", by, audience, text: "x" });

const SERVED: Loose[] = [
  { type: "created", service: "help" },
  { type: "joined", party: { party: 1, role: "customer", nick: "Leyla" } },
  { type: "assigned", agent: "ann" },
  joins(2, "ann"),
];
const CONSULT: Loose[] = [
  ...SERVED,
  { type: "consult_requested", target: { agent: "ben" }, mode: "consult" },
  { type: "consult_accepted", consult: 5, agent: "ben" },
  joins(3, "ben", "staff"),
];

describe("a consultant", () => {
  test("does not serve the customer, and owes a reply only to colleagues", () => {
    expect([isServing(factsOf("ann", ...CONSULT)), isServing(factsOf("ben", ...CONSULT))]).toEqual([true, false]);
    expect(factsOf("ben", ...CONSULT, says(2)).since).toBe("t6");
    expect(factsOf("ben", ...CONSULT, says(3, "staff"), says(1)).since).toBeNull();
    expect(factsOf("ben", ...CONSULT, says(3, "staff"), says(2, "staff")).since).toBe("t9");
  });

  test("has no wrap-up when the chat closes", () => {
    const closed: Loose[] = [...CONSULT, { type: "closed" }, { type: "consult_ended", consult: 5, why: "withdrawn" }];
    expect([factsOf("ann", ...closed).phase, factsOf("ben", ...closed).phase]).toEqual(["wrap-up", "done"]);
  });

  test.each<[string, Loose[], boolean]>([
    [
      "a conference",
      [
        { type: "consult_requested", target: { agent: "ben" }, mode: "conference" },
        { type: "consult_accepted", consult: 8, agent: "ben" },
        { type: "consult_ended", consult: 5, why: "replaced" },
      ],
      false,
    ],
    [
      "a warm transfer",
      [
        { type: "assigned", agent: "ben", via: "warm" },
        { type: "consult_ended", consult: 5, why: "assigned" },
      ],
      true,
    ],
  ])("keeps the conversation open throughout %s", (_, change, serves) => {
    const steps = history("ben", [...CONSULT, ...change, { type: "left", party: 3, reason: "own" }, joins(4, "ben")]);
    expect(new Set(steps.slice(CONSULT.length).map(({ phase }) => phase))).toEqual(new Set(["open"]));
    expect(isServing(steps.at(-1) ?? EMPTY_FACTS)).toBe(serves);
  });
});

test("a missed deadline alerts until the customer gets a reply", () => {
  const missed: Loose[] = [...SERVED, { type: "reply_deadline_missed", kind: "first_reply" }];
  expect(isOverdue(factsOf("ann", ...missed, says(2, "staff"), says(1)))).toBe(true);
  expect(isOverdue(factsOf("ann", ...missed, says(2)))).toBe(false);
});

test("parking hides the wait until the conversation wakes", () => {
  const parked: Loose[] = [...SERVED, { type: "parked", due: "later" }];
  expect(withWait(factsOf("ben", ...parked), "t1").since).toBeNull();
  const woken = factsOf("ben", ...parked, says(1), { type: "unparked", why: "message" });
  expect(withWait(woken, "t1")).toMatchObject({ since: "t1", parked: null });
});

test("a contact's tags are not the conversation's", () => {
  const change = (of: string, added: string[], removed: string[] = []): Loose => ({ type: "tags_changed", of, added, removed });
  const events = [change("conversation", ["a", "b"]), change("contact", ["vip"], ["b"]), change("conversation", ["c"], ["a"])];
  expect(factsOf("ann", ...SERVED, ...events).tags).toEqual(["b", "c"]);
});
