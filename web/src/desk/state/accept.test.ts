import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { OfferDetails } from "../../api/index.ts";
import { Desk } from "./desk.ts";

/** A connection whose other end is the test. */
class Socket {
  static readonly OPEN = 1;
  static last: Socket;
  readyState = Socket.OPEN;
  sent: { op: string }[] = [];
  onopen: (() => void) | null = null;
  onmessage: ((message: { data: string }) => void) | null = null;
  constructor() {
    Socket.last = this;
  }
  send(text: string) {
    this.sent.push(JSON.parse(text));
  }
  close() {}
  says(frame: object) {
    this.onmessage?.({ data: JSON.stringify(frame) });
  }
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("WebSocket", Socket);
  vi.stubGlobal("fetch", () => Promise.reject(new Error("no server")));
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test("an offer that is taken three seconds after signing in stays on the desk until its first event has come", () => {
  const desk = new Desk({ token: "t", agent: "ann" });
  desk.start();
  const socket = Socket.last;
  socket.onopen?.();
  desk.accept({ reservation: "r", session: "s", queue: "q", deadline: new Date().toISOString() } as OfferDetails);
  socket.says({ ack: { id: "accept-r", session: "s", seq: 3 } });
  vi.advanceTimersByTime(3100);
  socket.says({ event: { seq: 1, at: new Date().toISOString(), type: "message", by: 1, text: "Hello" }, session: "s" });
  expect(socket.sent.map(({ op }) => op)).not.toContain("unwatch");
  expect(desk.conversations.value.get("s")?.model.thread.seq).toBe(1);
  desk.stop();
});

test("a conversation that was erased leaves the desk", () => {
  const desk = new Desk({ token: "t", agent: "ann" });
  desk.start();
  const socket = Socket.last;
  socket.onopen?.();
  socket.says({ event: { seq: 1, at: new Date().toISOString(), type: "message", by: 1, text: "Hello" }, session: "s" });
  expect(desk.conversations.value.has("s")).toBe(true);
  socket.says({ refused: { session: "s", status: 410, code: "session_erased" } });
  expect(desk.conversations.value.has("s")).toBe(false);
  desk.stop();
});
