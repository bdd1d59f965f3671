import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Event } from "../api/index.ts";
import { Store } from "../transport/index.ts";
import { ConversationModel } from "./model.ts";
import { StaffConversationModel } from "./staffModel.ts";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const message = (seq: number) => ({ event: { seq, at: `t${seq}`, type: "message", by: 1, text: "x" } as Event });

test("setting the clock back does not delay rendering", () => {
  const model = new ConversationModel({
    session: "s",
    store: new Store("localStorage", "test."),
    isMe: () => false,
    transmit: () => {},
    reconnect: () => {},
  });
  model.receive(message(1));
  vi.setSystemTime(Date.now() - 3_600_000);
  model.receive(message(2));
  vi.advanceTimersByTime(50);
  expect(model.events.value.map(({ seq }) => seq)).toEqual([1, 2]);
});

test("unmasked text is shown only until it expires", () => {
  vi.setSystemTime(Date.parse("2026-12-24T18:00:00Z"));
  const model = new StaffConversationModel({
    session: "s",
    store: new Store("localStorage", "test."),
    isMe: () => false,
    transmit: () => {},
    reconnect: () => {},
  });
  const original = (seq: number, until: string) => ({ original: { seq, until, text: "DE89 3704 0044 0532 0130 00" } });
  expect(model.receive(original(1, "2026-12-24T18:10:00Z"))).toBe(true);
  model.receive(original(2, "2026-12-24T17:59:00Z"));
  expect([...model.originals.value.keys()]).toEqual([1]);
  vi.advanceTimersByTime(600_000);
  expect(model.originals.value.size).toBe(0);
});

test("a redaction replaces the text, and drops the answer and the unmasked text", () => {
  const model = new StaffConversationModel({
    session: "s",
    store: new Store("localStorage", "test."),
    isMe: () => false,
    transmit: () => {},
    reconnect: () => {},
  });
  const answer = { to: 9, values: { pin: "12" } };
  model.receive({ event: { ...message(1).event, text: "😀 12", answer } as Event });
  model.receive({ original: { seq: 1, until: new Date(Date.now() + 9000).toISOString(), text: "😀 12" } });
  model.receive({ event: { seq: 2, at: "t", audience: "all", type: "message_redacted", of: 1, ranges: [{ start: 2, end: 4 }] } });
  vi.advanceTimersByTime(50);
  expect(model.events.value[0]).toEqual({ ...message(1).event, text: "😀 **" });
  expect([model.answers.value.size, model.originals.value.size]).toEqual([0, 0]);
  model.showRedaction({ of: 1, ranges: [] });
  expect(model.events.value).toMatchObject([{ text: "****" }, { seq: 2 }]);
});
