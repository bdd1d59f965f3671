import { beforeEach, describe, expect, test, vi } from "vitest";
import { dispatch, type Event, Store, Thread, type Write } from "./index.ts";

const store = new Store("localStorage", "test.");
let sent: Write[] = [];
let shown: Event[] = [];
const onRewind = vi.fn();
const onDoubt = vi.fn();

const message = (seq: number, more: Partial<Event> = {}): Event =>
  ({ seq, at: `t${seq}`, type: "message", text: `m${seq}`, ...more }) as Event;

function thread(): Thread {
  return new Thread({
    name: "session.s",
    store,
    transmit: (frame) => sent.push(frame),
    onEvent: (event) => shown.push(event),
    onOutbox: () => {},
    onRewind,
    onDoubt,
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
    const one = thread();
    one.up();
    const [first, second] = [one.post({ op: "send", text: "a" }), one.post({ op: "send", text: "b" })];
    expect(sent.map((frame) => frame.id)).toEqual([first]);
    one.answered({ id: first, seq: 1 });
    expect(sent.map((frame) => frame.id)).toEqual([first, second]);
  });

  test("repeats an unanswered write under the same id after a reload", () => {
    const before = thread();
    before.up();
    const id = before.post({ op: "send", text: "a" });
    const after = thread();
    after.up();
    expect(sent.map((frame) => frame.id)).toEqual([id, id]);
  });

  test("repeats what has an unknown outcome, and keeps its place", () => {
    const one = thread();
    one.up();
    const id = one.post({ op: "send", text: "a" });
    one.post({ op: "send", text: "b" });
    one.refused({ id, status: 503, code: "unknown" });
    expect(sent).toHaveLength(1);
    vi.advanceTimersByTime(1100);
    expect(sent.map((frame) => frame.text)).toEqual(["a", "a"]);
  });

  test("keeps a refused text over a reload until it is taken back", () => {
    const before = thread();
    before.up();
    const id = before.post({ op: "send", text: "too long" });
    before.refused({ id, status: 413, code: "too_large" });
    const after = thread();
    expect(after.outbox.map((entry) => [entry.state, entry.frame.text])).toEqual([["refused", "too long"]]);
    for (const entry of after.outbox) after.settle(entry);
    expect(thread().outbox).toEqual([]);
  });

  test("lets go of a write when its event is shown", () => {
    const one = thread();
    one.up();
    const id = one.post({ op: "send", text: "a" });
    one.accept(message(1, { id }));
    expect(one.outbox).toEqual([]);
    expect(store.keys("session.s.out.")).toEqual([]);
  });
});

describe("events", () => {
  test("are shown once", () => {
    const one = thread();
    for (const seq of [1, 2, 2, 1, 3]) one.accept(message(seq));
    expect(shown.map((event) => event.seq)).toEqual([1, 2, 3]);
  });

  test("a new connection begins one event before the end, and its proof is asked for", () => {
    const one = thread();
    one.accept(message(1));
    one.accept(message(2));
    expect(one.resume()).toBe(1);
    dispatch(one, { event: message(2) });
    dispatch(one, { event: message(3) });
    expect(shown).toHaveLength(3);
    expect(onRewind).not.toHaveBeenCalled();
  });

  test("another event in the place of the last one means a restored server: all is read and said again", () => {
    const one = thread();
    one.accept(message(1));
    one.accept(message(2));
    one.up();
    const id = one.post({ op: "send", text: "a" });
    one.resume();
    dispatch(one, { event: message(2, { at: "another time" }) });
    expect(onRewind).toHaveBeenCalledOnce();
    expect(one.seq).toBe(0);
    one.up();
    expect(sent.at(-1)).toMatchObject({ id, after: 0 });
  });

  test("a connection that proves nothing is doubted, and asked from the very end", () => {
    const one = thread();
    one.accept(message(1));
    one.accept(message(2));
    expect(one.resume()).toBe(1);
    one.up();
    vi.advanceTimersByTime(3000);
    expect(onDoubt).toHaveBeenCalledOnce();
    expect(one.resume()).toBe(2);
  });
});

test("a write says whether it has ever left the page, also after a reload", () => {
  const before = thread();
  before.post({ op: "send", text: "a" });
  expect(before.outbox[0]?.tried).toBeUndefined();
  before.up();
  expect(thread().outbox[0]?.tried).toBe(true);
});
