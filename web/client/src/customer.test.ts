import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CustomerConnection } from "./customer.ts";
import { Network } from "./http.ts";
import { Store } from "./store.ts";
import { Thread } from "./thread.ts";

let sockets: FakeSocket[] = [];
let connection: CustomerConnection;

class FakeSocket {
  static readonly OPEN = 1;
  readonly readyState = 1;
  sent: string[] = [];
  isClosed = false;
  onopen?: () => void;
  onmessage?: (message: { data: string }) => void;
  onclose?: (event: { code: number }) => void;

  constructor() {
    sockets.push(this);
  }

  send(text: string): void {
    const { op, id } = JSON.parse(text);
    this.sent.push(id ?? op);
  }

  close(): void {
    this.isClosed = true;
  }

  receive(frame: object): void {
    this.onmessage?.({ data: JSON.stringify(frame) });
  }
}

const event = (seq: number) => ({ event: { seq, at: "2026-01-01T00:00:00Z", type: "message" } });
const advance = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** A connected customer who has one event, and has sent `m1` and queued `m2`. */
function start() {
  const onRewind = vi.fn();
  const thread = new Thread({
    name: "session.s",
    store: new Store("localStorage", "test."),
    transmit: (frame) => connection.transmit(frame),
    onEvent() {},
    onOutbox() {},
    onRewind,
    onUnverified() {},
  });
  connection = new CustomerConnection({
    session: "s",
    token: () => "t",
    network: new Network({ urls: ["http://node"] }),
    thread,
    onTyping() {},
    onState() {},
    onEnd() {},
  });
  connection.start();
  const first = sockets[0] as FakeSocket;
  first.onopen?.();
  first.receive(event(1));
  for (const id of ["m1", "m2"]) thread.post({ op: "send", id, text: id });
  return { thread, first, onRewind };
}

beforeEach(() => {
  sockets = [];
  localStorage.clear();
  vi.useFakeTimers();
  vi.stubGlobal("WebSocket", FakeSocket);
  vi.spyOn(Math, "random").mockReturnValue(0);
});

afterEach(() => {
  connection.stop();
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test("a second connection that opens first gets the writes in order, and there is only one at a time", async () => {
  const { first } = start();
  await advance(700);
  expect(sockets.map((socket) => socket.isClosed)).toEqual([false, true, false]);
  sockets[2]?.onopen?.();
  sockets[2]?.receive({ ack: { id: "m1", seq: 2 } });
  expect([first.sent, first.isClosed, sockets[2]?.sent]).toEqual([["m1", "ping"], true, ["m1", "m2"]]);
});

test("a frame on the first connection cancels the second, and the history stays verified", async () => {
  const { first, thread, onRewind } = start();
  await advance(450);
  first.receive(event(2));
  expect(sockets.map((socket) => socket.isClosed)).toEqual([false, true]);
  expect(thread.seq).toBe(2);
  expect(onRewind).not.toHaveBeenCalled();
});

test("an unacknowledged write reconnects without delay, until the budget is exhausted", async () => {
  start();
  for (let n = 0; n < 5; n += 1) {
    sockets[n]?.onclose?.({ code: 1006 });
    await advance(0);
    sockets[n + 1]?.onopen?.();
  }
  expect(sockets.map((socket) => socket.sent)).toEqual(Array(5).fill(["m1"]));
});

test("with long polling, a hung write is sent once more and the poll restarts", async () => {
  const requests: string[] = [];
  vi.stubGlobal("fetch", (url: string, { body }: { body?: string }) => {
    const name = body ? JSON.parse(body).id : `wait=${new URL(url).searchParams.get("wait")}`;
    const responds = name === "wait=0" || (name === "m1" && requests.includes("m1"));
    requests.push(name);
    return responds ? Promise.resolve(new Response('{"events":[],"seq":2}')) : new Promise(() => {});
  });
  start();
  for (let n = 0; n < 3; n += 1) {
    sockets[n]?.onclose?.({ code: 1006 });
    await advance(20);
  }
  expect(requests).toEqual(["wait=0", "m1", "wait=5"]);
  await advance(450);
  expect(requests.slice(3)).toEqual(["m1", "wait=5", "m2"]);
});

test("a poll leaves a hung node within 15 seconds, although three pooled connections lead to it", async () => {
  let polls = 0;
  vi.stubGlobal("fetch", async (_: string, { body, signal }: RequestInit) => {
    if (body || ++polls === 1) return Response.json({ events: [] });
    if (polls === 5) return Response.json({ events: [event(2).event] });
    return new Promise((_, reject) => signal?.addEventListener("abort", reject));
  });
  const { thread } = start();
  for (let n = 0; n < 3; n += 1) {
    sockets[n]?.onclose?.({ code: 1006 });
    await advance(20);
  }
  await advance(15_000);
  expect(thread.seq).toBe(2);
});
