import { beforeEach, describe, expect, test, vi } from "vitest";
import type { Event, Write } from "../../src/api/index.ts";
import { dispatch, Store, Thread } from "./unstable.ts";

const store = new Store("localStorage", "test.");
let sent: Write[] = [];
let shown: Event[] = [];
const onRewind = vi.fn();
const onUnverified = vi.fn();

const message = (seq: number, more: Partial<Event> = {}): Event =>
  ({ seq, at: `t${seq}`, type: "message", text: `m${seq}`, ...more }) as Event;

function newThread(): Thread {
  return new Thread({
    name: "session.s",
    store,
    transmit: (frame) => sent.push(frame),
    onEvent: (event) => shown.push(event),
    onOutbox: () => {},
    onRewind,
    onUnverified,
  });
}

beforeEach(() => {
  localStorage.clear();
  sent = [];
  shown = [];
  vi.useFakeTimers();
  vi.clearAllMocks();
});

describe("the outbox", () => {
  test("sends one write at a time, in the order of writing", () => {
    const thread = newThread();
    thread.connected();
    const [first, second] = [thread.post({ op: "send", text: "a" }), thread.post({ op: "send", text: "b" })];
    expect(sent.map((frame) => frame.id)).toEqual([first]);
    thread.acknowledge({ id: first, seq: 1 });
    expect(sent.map((frame) => frame.id)).toEqual([first, second]);
  });

  test("resends an unacknowledged write under the same id after a reload", () => {
    const before = newThread();
    before.connected();
    const id = before.post({ op: "send", text: "a" });
    const after = newThread();
    after.connected();
    expect(sent.map((frame) => frame.id)).toEqual([id, id]);
  });

  test("retries a write with an unknown outcome before sending the next", () => {
    const thread = newThread();
    thread.connected();
    const id = thread.post({ op: "send", text: "a" });
    thread.post({ op: "send", text: "b" });
    thread.reject({ id, status: 503, code: "unknown" });
    expect(sent).toHaveLength(1);
    vi.advanceTimersByTime(1100);
    expect(sent.map((frame) => frame.text)).toEqual(["a", "a"]);
  });

  test("keeps rejected text across a reload until it is removed", () => {
    const before = newThread();
    before.connected();
    const id = before.post({ op: "send", text: "too long" });
    before.reject({ id, status: 413, code: "too_large" });
    const after = newThread();
    expect(after.outbox.map((entry) => [entry.state, entry.frame.text])).toEqual([["refused", "too long"]]);
    for (const entry of after.outbox) after.remove(entry);
    expect(newThread().outbox).toEqual([]);
  });

  test("rejects the waiting messages when the session is over, but not an acknowledged one", () => {
    const thread = newThread();
    thread.acknowledge({ id: thread.post({ op: "send", text: "a" }), seq: 1 });
    thread.post({ op: "send", text: "b" });
    thread.end();
    expect(thread.outbox.map(({ state, refusal }) => refusal?.code ?? state)).toEqual(["sent", "session_closed"]);
  });

  test("removes a write when its event arrives", () => {
    const thread = newThread();
    thread.connected();
    const id = thread.post({ op: "send", text: "a" });
    thread.accept(message(1, { id }));
    expect(thread.outbox).toEqual([]);
    expect(store.keys("session.s.out.")).toEqual([]);
  });
});

describe("events", () => {
  test("are delivered once", () => {
    const thread = newThread();
    for (const seq of [1, 2, 2, 1, 3]) thread.accept(message(seq));
    expect(shown.map((event) => event.seq)).toEqual([1, 2, 3]);
  });

  test("a new connection repeats the last event to verify the history", () => {
    const thread = newThread();
    thread.accept(message(1));
    thread.accept(message(2));
    expect(thread.resume()).toBe(1);
    dispatch(thread, { event: message(2) });
    dispatch(thread, { event: message(3) });
    expect(shown).toHaveLength(3);
    expect(onRewind).not.toHaveBeenCalled();
  });

  test("a different last event means a restored server: events are reread and writes resent", () => {
    const thread = newThread();
    thread.accept(message(1));
    thread.accept(message(2));
    thread.connected();
    const id = thread.post({ op: "send", text: "a" });
    thread.resume();
    dispatch(thread, { event: message(2, { at: "another time" }) });
    expect(onRewind).toHaveBeenCalledOnce();
    expect(thread.seq).toBe(0);
    thread.connected();
    expect(sent.at(-1)).toMatchObject({ id, after: 0 });
  });

  test("after a connection that repeats nothing, the next one starts after the last event", () => {
    const thread = newThread();
    thread.accept(message(1));
    thread.accept(message(2));
    expect(thread.resume()).toBe(1);
    thread.connected();
    vi.advanceTimersByTime(3000);
    expect(onUnverified).toHaveBeenCalledOnce();
    expect(thread.resume()).toBe(2);
  });
});

test("a write records that it was sent, even across a reload", () => {
  const before = newThread();
  before.post({ op: "send", text: "a" });
  expect(before.outbox[0]?.tried).toBeUndefined();
  before.connected();
  expect(newThread().outbox[0]?.tried).toBe(true);
});
