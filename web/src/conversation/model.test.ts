import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type Event, Store } from "../transport/index.ts";
import { Talk } from "./model.ts";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const message = (seq: number) => ({ event: { seq, at: `t${seq}`, type: "message", by: 1, text: "x" } as Event });

test("a clock that is set back holds up nothing on the screen", () => {
  const talk = new Talk({
    session: "s",
    store: new Store("localStorage", "test."),
    isMe: () => false,
    carry: () => {},
    renew: () => {},
  });
  talk.hear(message(1));
  vi.setSystemTime(Date.now() - 3_600_000);
  talk.hear(message(2));
  vi.advanceTimersByTime(50);
  expect(talk.events.value.map(({ seq }) => seq)).toEqual([1, 2]);
});

test("what a mask hid is shown until its time has come, and no longer", () => {
  vi.setSystemTime(Date.parse("2026-12-24T18:00:00Z"));
  const talk = new Talk({
    session: "s",
    store: new Store("localStorage", "test."),
    isMe: () => false,
    carry: () => {},
    renew: () => {},
  });
  const original = (seq: number, until: string) => ({ original: { seq, until, text: "DE89 3704 0044 0532 0130 00" } });
  expect(talk.hear(original(1, "2026-12-24T18:10:00Z"))).toBe(true);
  talk.hear(original(2, "2026-12-24T17:59:00Z"));
  expect([...talk.originals.value.keys()]).toEqual([1]);
  vi.advanceTimersByTime(600_000);
  expect(talk.originals.value.size).toBe(0);
});
