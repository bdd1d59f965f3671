import { describe, expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { commandOf, shortcutOf } from "../commands/keys.ts";
import { applyEvent, EMPTY_FACTS, type Facts, withWait } from "./facts.ts";
import { mergeKeepingOrder, sortIntoParts } from "./order.ts";

const at = (second: number) => `2026-12-24T12:00:${String(second).padStart(2, "0")}.000Z`;
type Loose = { type: Event["type"]; [field: string]: unknown };

/** The facts for Ann after these events, one second apart. */
const factsOf = (...events: Loose[]): Facts =>
  events.reduce<Facts>(
    (facts, event, index) => applyEvent(facts, { seq: index + 1, at: at(index), ...event } as Event, "ann"),
    EMPTY_FACTS,
  );

const BEGUN: Loose[] = [
  { type: "created", service: "help", contact: { email: "leyla@example.com" } },
  { type: "joined", party: { party: 1, role: "customer", nick: "Leyla" } },
  { type: "message", by: 1, audience: "all", text: "Hello?" },
  { type: "joined", party: { party: 2, role: "flow" } },
  { type: "message", by: 2, audience: "all", text: "Somebody will be with you." },
  { type: "joined", party: { party: 3, role: "agent", agent: "ann", nick: "Ann" } },
];
const say = (by: number, audience: unknown = "all"): Loose => ({ type: "message", by, audience, text: "x" });

describe("who waits", () => {
  test("the server decides, whatever was written last", () => {
    expect(withWait(factsOf(...BEGUN, say(3)), at(2)).since).toBe(at(2));
    expect(withWait(factsOf(...BEGUN, say(3), say(1)), null).since).toBeNull();
  });

  test("in the inbox, its latest report does", () => {
    const facts = factsOf(...BEGUN, { type: "inbox_changed", state: "open", waiting_since: at(2) });
    expect(withWait(facts, null).since).toBe(at(2));
  });

  test("no reply is due in a closed chat", () => {
    const facts = withWait(factsOf(...BEGUN, { type: "closed", why: "asked" }), at(2));
    expect([facts.since, facts.phase]).toEqual([null, "wrap-up"]);
  });
});

describe("whose work it is", () => {
  test("the user's conclusion finishes a conversation, and a colleague's does not", () => {
    expect(factsOf(...BEGUN, { type: "concluded", agent: "kim" }).phase).toBe("open");
    expect(factsOf(...BEGUN, { type: "concluded", agent: "ann" }).phase).toBe("done");
  });

  test("a conversation that is assigned again is active again", () => {
    const gone: Loose[] = [...BEGUN, { type: "left", party: 3, reason: "asked" }];
    expect(factsOf(...gone).phase).toBe("done");
    expect(factsOf(...gone, { type: "assigned", agent: "ann" }).phase).toBe("open");
  });

  test("events from a restored server replace the earlier state", () => {
    expect(factsOf(...BEGUN, { type: "disposition", code: "old" }, ...BEGUN).disposition).toBe("");
  });
});

describe("the list", () => {
  const placed = (session: string, since: number | null, last = 0) => ({
    session,
    facts: {
      ...EMPTY_FACTS,
      phase: "open" as const,
      since: since === null ? null : at(since),
      last: { seq: 1, text: "", at: at(last), by: 1 },
    },
  });

  test("the longest wait comes first, and so does the latest reply", () => {
    const order = sortIntoParts([placed("b", 5), placed("a", 2), placed("d", null, 1), placed("c", null, 9)]);
    expect([order.waiting, order.answered]).toEqual([
      ["a", "b"],
      ["c", "d"],
    ]);
  });

  test("a frozen order appends new rows and drops removed ones", () => {
    const shown = sortIntoParts([placed("a", 1), placed("b", 2), placed("c", 3)]);
    const next = sortIntoParts([placed("a", null), placed("c", 3), placed("d", 0)]);
    expect(mergeKeepingOrder(shown, next).waiting).toEqual(["a", "c", "d"]);
  });
});

describe("keys", () => {
  const key = (key: string, code: string, more = {}) => ({
    key,
    code,
    altKey: false,
    ctrlKey: false,
    metaKey: false,
    shiftKey: false,
    ...more,
  });

  test("a shortcut uses the key's letter, or its position where Option types a symbol", () => {
    expect(shortcutOf(key("a", "KeyQ", { altKey: true }))).toBe("Alt A");
    expect(shortcutOf(key("å", "KeyA", { altKey: true }))).toBe("Alt A");
    expect(shortcutOf(key("k", "KeyK", { metaKey: true }))).toBe("Ctrl K");
  });

  test("AltGr is never a shortcut", () => {
    expect(commandOf(key("@", "KeyQ", { altKey: true, ctrlKey: true }))).toBeNull();
  });

  test("a plain letter is not a shortcut", () => {
    expect(commandOf(key("a", "KeyA"))).toBeNull();
    expect(commandOf(key("3", "Digit3", { altKey: true }))).toEqual({ name: "nth", nth: 3 });
  });
});
