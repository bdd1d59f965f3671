import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { OfferDetails } from "../../api/index.ts";
import { updateQuery } from "../../staff/address.ts";
import { me } from "../../staff/me.ts";
import { sendReply } from "../sheet/reply.ts";
import { Desk } from "./desk.ts";

/** A WebSocket whose server is the test. */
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

const stored = () => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]);

beforeEach(() => {
  vi.useFakeTimers();
  updateQuery({ open: "" });
  localStorage.clear();
  sessionStorage.clear();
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

/** A desk with the finished conversation `s`, and a server that responds to reads with `body`. */
async function withFinished(body: object, status: number) {
  const desk = new Desk({ token: "t", agent: "ann" });
  desk.start();
  Socket.last.onopen?.();
  const events = [{ type: "message", by: 1, text: "PIN 4711" }, { type: "closed", why: "asked" }, { type: "stopped" }];
  for (const [at, event] of events.entries())
    Socket.last.says({ event: { seq: at + 1, at: "2026-01-01T00:00:00Z", ...event }, session: "s" });
  vi.stubGlobal("fetch", async () => Response.json({ entries: [], ...body }, { status }));
  await vi.advanceTimersByTimeAsync(100);
  return desk;
}

test("choosing a finished conversation shows what was redacted since", async () => {
  const desk = await withFinished(
    { events: [{ seq: 1, type: "message", by: 1, text: "PIN ****", masked: 1 }], more: false },
    200,
  );
  desk.choose("s");
  await vi.waitFor(() => expect(desk.current.value?.model.events.value[0]).toMatchObject({ text: "PIN ****" }));
  desk.stop();
});

test("a conversation that an erasure has stopped leaves the desk with its draft", async () => {
  const desk = await withFinished({ status: 410, code: "session_erased" }, 410);
  desk.open("s", "own").draft("all").value = "Dear Cora";
  await vi.advanceTimersByTimeAsync(5000);
  await vi.waitFor(() => expect([desk.conversations.value.size, desk.store.keys("session.s.")]).toEqual([0, []]));
  expect(stored()).not.toContain("Cora");
  desk.stop();
});

test("a desk asks about the conversations for which the browser has text, and deletes that of erased ones", async () => {
  for (const [storage, key, text] of [
    [localStorage, "desk.ann.session.erased.draft.staff", "Cora's note"],
    [localStorage, "desk.ben.session.erased.out.1", "Ben's unsent reply to Cora"],
    [sessionStorage, "tab.holdfast.desk.ann.session.erased.draft.all", "Dear Cora"],
    [sessionStorage, "watch.session.monitored.out.1", "Coaching about Cora"],
    [sessionStorage, "unanswered.session.asked.draft.question", "Cora's question"],
    [localStorage, "desk.ann.session.kept.draft.all", "Dear Dan"],
    [localStorage, "desk.ben.session.foreign.draft.all", "Dear Eve"],
    [sessionStorage, "tab.holdfast.desk.ann.session.empty.draft.all", ""],
  ] as const)
    storage.setItem(`holdfast.${key}`, JSON.stringify(text));
  const checked: string[] = [];
  vi.stubGlobal("fetch", async (url: string) => {
    const session = /\/v1\/sessions\/(\w+)$/.exec(url)?.[1];
    if (!session) throw new Error("no server");
    checked.push(session);
    return session === "kept" ? new Response(null, { status: 503 }) : Response.json({ code: "session_erased" }, { status: 410 });
  });
  me.value = { token: "t", agent: "ann" };
  const desk = new Desk(me.value);
  desk.start();
  await vi.waitFor(() => expect(stored()).not.toContain("Cora"));
  expect(checked.sort()).toEqual(["asked", "erased", "kept", "monitored"]);
  expect(stored()).toMatch(/Dan.*Eve/);
  desk.stop();
  me.value = null;
});

test("a conversation that is erased later leaves a desk that is in use", async () => {
  const desk = await withFinished({ events: [], more: false }, 200);
  await vi.advanceTimersByTimeAsync(590_000);
  expect(desk.conversations.value.size).toBe(1);
  vi.stubGlobal("fetch", async () => Response.json({ status: 410, code: "session_erased" }, { status: 410 }));
  dispatchEvent(new Event("keydown"));
  await vi.advanceTimersByTimeAsync(10_000);
  await vi.waitFor(() => expect(desk.conversations.value.size).toBe(0));
  desk.stop();
});

test("a conversation that was only read is released with its draft kept, unless a reply is unsent", async () => {
  const desk = new Desk({ token: "t", agent: "ann" });
  desk.start();
  Socket.last.onopen?.();
  desk.open("read", "visit").draft("all").value = "Dear Cora";
  desk.open("answered", "visit").model.send("It has shipped.");
  await vi.advanceTimersByTimeAsync(7000);
  expect([...desk.conversations.value.keys()]).toEqual(["answered"]);
  expect(desk.store.get("session.read.draft.all")).toBe("Dear Cora");
  desk.stop();

  const reloaded = new Desk({ token: "t", agent: "ann" });
  reloaded.start();
  Socket.last.onopen?.();
  expect(Socket.last.sent).toContainEqual(expect.objectContaining({ op: "send", text: "It has shipped." }));
  reloaded.stop();
});

test("canceling an unsent reply also cancels its completion", async () => {
  const one = new Desk({ token: "t", agent: "ben" }).open("canceled", "visit");
  void sendReply(one, { text: "Goodbye", channel: null, after: one.lastShown, next: "complete" });
  for (const entry of one.model.thread.outbox) one.model.withdraw(entry);
  await vi.advanceTimersByTimeAsync(100);
  expect(one.model.thread.outbox).toEqual([]);
});
