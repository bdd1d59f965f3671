import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type Client, type ClientOptions, type Conversation, createClient } from "./index.ts";

let socket: FakeSocket;
let clients: Client[] = [];
const fetch = vi.fn<typeof globalThis.fetch>();

class FakeSocket {
  readonly readyState = 1;
  readonly send = vi.fn();
  onopen?: () => void;
  onmessage?: (message: { data: string }) => void;
  onclose?: (event: { code: number }) => void;
  readonly url: string;

  constructor(url: string) {
    this.url = url;
    socket = this;
  }

  close(): void {}

  receive(...frames: object[]): void {
    if (!this.onmessage) this.onopen?.();
    for (const frame of frames) this.onmessage?.({ data: JSON.stringify(frame) });
  }
}

function client(options: Partial<ClientOptions> = {}): Client {
  const made = createClient({ urls: ["http://a", "http://b/"], service: "help", fetch, WebSocket: FakeSocket, ...options });
  clients.push(made);
  return made;
}

const jwt = (sub: string, n = 0) => `.${btoa(JSON.stringify({ sub }))}.${n}`;
const entered = (token = "secret") => Response.json({ session: "s", party: 1, token, expires_at: "2999-01-01" });
const advance = (ms = 50) => vi.advanceTimersByTimeAsync(ms);

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  fetch.mockReset().mockImplementation(async (url) => (`${url}`.endsWith("current") ? new Response(null) : entered()));
});

afterEach(() => {
  for (const made of clients) made.stop();
  clients = [];
  vi.useRealTimers();
});

test.each([
  { urls: "http://a" },
  { urls: ["chat.example.com"] },
  { service: "" },
  { identity: "jwt" },
  { storage: {} },
  { url: "" },
])("an invalid option names itself: %o", (option) =>
  expect(() => client(option as object)).toThrow(`${Object.keys(option)} must be`),
);

test("a creation is retried at the next URL, with its key and a fresh identity", async () => {
  let n = 0;
  fetch.mockRejectedValueOnce(new Error());
  await Promise.all([client({ identity: () => jwt("alice", n++) }).start(), advance(500)]);
  const [first, second] = fetch.mock.calls;
  expect([first?.[0], second?.[0]]).toEqual(["http://a/v1/sessions", "http://b/v1/sessions"]);
  expect(second?.[1]?.headers).toEqual(first?.[1]?.headers);
  expect(second?.[1]?.body).not.toBe(first?.[1]?.body);
});

test("a stored chat is hidden from a guest, and deleted with its device for the next customer", async () => {
  const chat = await client({ identity: () => jwt("alice") }).start();
  chat.send("secret");
  await chat.registerDevice({ kind: "fcm", token: "t" }, "phone");
  expect(await client().resume()).toBeNull();
  expect(await client({ identity: () => null }).resume()).toBeNull();
  expect(await client({ identity: () => jwt("bob") }).resume()).toBeNull();
  dispatchEvent(new Event("storage"));
  await advance();
  expect(chat.getSnapshot()).toMatchObject({ ended: "reset", outbox: [] });
  expect(fetch).toHaveBeenCalledWith("http://a/v1/sessions/s/push/phone", expect.objectContaining({ method: "DELETE" }));
  expect(JSON.stringify(localStorage)).not.toContain("secret");
});

const asyncStorage = () => ({
  getAllKeys: async () => Object.keys(localStorage),
  getItem: async (key: string) => localStorage.getItem(key),
  setItem: async (key: string, value: string) => localStorage.setItem(key, value),
  removeItem: async (key: string) => localStorage.removeItem(key),
});

test.each([
  ["reset", undefined],
  ["reset", asyncStorage()],
  ["resume", undefined],
] as const)("%s by the next customer clears every service (%#)", async (action, storage) => {
  const next = client({ storage, identity: () => jwt("bob") });
  const start = (service: string) => client({ storage, service, identity: () => jwt("alice") }).start();
  await start("help");
  const other = await start("loans");
  other.send("secret");
  await other.registerDevice({ kind: "fcm", token: "t" }, "phone");
  await next[action]();
  await advance();
  expect(other.getSnapshot()).toMatchObject({ ended: "reset", outbox: [] });
  expect(fetch).toHaveBeenCalledWith("http://a/v1/sessions/s/push/phone", expect.objectContaining({ method: "DELETE" }));
  expect(JSON.stringify(localStorage)).not.toContain("secret");
});

test("a new client notices that the app has cleared its storage", async () => {
  const storage = asyncStorage();
  await client({ storage }).start();
  await advance();
  localStorage.clear();
  expect(await client({ storage }).resume()).toBeNull();
});

test("an upload is retried under one id until it is canceled", async () => {
  const [chat, abort] = [await client().start(), new AbortController()];
  fetch.mockClear().mockRejectedValue(new Error());
  const onRetry = () => fetch.mock.calls.length === 2 && abort.abort();
  const upload = chat.upload(new Blob(["a"]), "a.txt", { signal: abort.signal, onRetry });
  await Promise.all([expect(upload).rejects.toMatchObject({ name: "AbortError" }), advance(500)]);
  const queries = fetch.mock.calls.map(([url]) => `${url}`.split("?")[1]);
  expect(queries).toEqual([expect.stringContaining("id="), queries[0]]);
});

test.each(["resume", "sign-in"])("a %s in a tab that has not yet seen a reset does not restore the chat", async (act) => {
  await client().start();
  // Each browser process reads its own copy of the storage. Writes reach the others later.
  let copy: Record<string, string> | undefined = { "holdfast.visit.help": localStorage["holdfast.visit.help"] };
  const late = client({
    storage: {
      getItem: (key) => (copy ?? localStorage)[key] ?? null,
      setItem: (key, value) => localStorage.setItem(key, value),
      removeItem: (key) => localStorage.removeItem(key),
      key: () => null,
      length: 0,
    },
    identity: () => (act === "sign-in" ? jwt("alice") : null),
  });
  await client().reset();
  await late.resume({ preferStored: true });
  copy = undefined;
  // Signing in changes the visit, so it is written, and deleted when the reset arrives.
  if (act === "sign-in") dispatchEvent(new Event("storage"));
  expect(localStorage.getItem("holdfast.visit.help")).toBeNull();
});

test("a creation that completes after a reset in another tab stores nothing", async () => {
  fetch.mockImplementation(() =>
    client()
      .reset()
      .then(() => entered()),
  );
  await expect(client().start({ text: "secret" })).rejects.toMatchObject({ name: "AbortError" });
  expect(JSON.stringify(localStorage)).not.toContain("secret");
});

test.each([
  ["is open", { state: "online", parties: [{ party: 1 }] }, 200, "", "s"],
  ["is closed", { state: "offline" }, 200, "", "next"],
  ["was left", { state: "online", parties: [] }, 200, "", "next"],
  ["has an invalid token", {}, 401, "", "next"],
  ["is unavailable", {}, 503, "", "s"],
  ["has unsent text", { state: "offline" }, 200, "Hello", "s"],
])("resume chooses between another device's chat and a stored one that %s", async (_, body, status, text, session) => {
  const identity = () => jwt("alice");
  const chat = await client({ identity }).start();
  if (text) chat.send(text);
  fetch.mockImplementation(async (url) =>
    `${url}`.endsWith("current") ? Response.json({ session: "next", expires_at: "2999-01-01" }) : Response.json(body, { status }),
  );
  expect((await client({ identity }).resume())?.session).toBe(session);
});

test("a guest's resume disconnects the customer's chat", async () => {
  const identity = vi.fn(() => jwt("alice"));
  const own = client({ identity });
  const chat = await own.start();
  identity.mockReturnValue("");
  await own.resume();
  expect(chat.getSnapshot().connection).toBe("ended");
});

test("a message after a reset is rejected", async () => {
  const own = client();
  const chat = await own.start();
  await own.reset();
  chat.send("Hello");
  await advance();
  expect(chat.getSnapshot().outbox).toMatchObject([{ state: "refused" }]);
});

test("one tab never forgets what another has begun", async () => {
  const old = await client().start();
  await client().start();
  old.forget();
  expect(await client().resume()).not.toBeNull();
});

test("keys and ids are saved before they are sent, and failing storage is reported", async () => {
  const setItem = vi.fn(() => new Promise((done) => setTimeout(done, 100)));
  const storage = { setItem, removeItem: setItem, getAllKeys: async () => ["holdfast.visit.help"], getItem: async () => "{" };
  const own = client({ storage });
  expect(await own.resume()).toBeNull();
  const started = own.start();
  await advance();
  expect(fetch).not.toHaveBeenCalled();
  await advance(300);
  const chat = await started;
  socket.receive();
  chat.send("Hello");
  await advance();
  expect(socket.send).not.toHaveBeenCalled();
  await advance(100);
  expect(socket.send).toHaveBeenCalledOnce();
  setItem.mockRejectedValue(new Error());
  chat.send("More");
  await advance();
  expect(chat.getSnapshot().storageFailed).toBe(true);
});

test("the state has changes applied, the open question, and a rejected message with its code", async () => {
  const chat = await client().start();
  const before = chat.getSnapshot();
  const events = [
    ...["old", "gone", "pin"].map((text) => ({ type: "message", text })),
    { type: "message", text: "Which?", content: { type: "list" } },
    { type: "message_edited", of: 1, text: "new" },
    { type: "message_deleted", of: 2 },
    { type: "message_redacted", of: 3, ranges: [] },
  ];
  socket.receive(...events.map((event, at) => ({ event: { seq: at + 1, ...event } })));
  socket.receive({ refused: { id: chat.send("Long"), status: 413, code: "too_large" } });
  await advance();
  const state = chat.getSnapshot();
  expect(state.events.flatMap((event) => (event.type === "message" ? event.text : []))).toEqual(["new", "***", "Which?"]);
  expect(state).toMatchObject({ question: { seq: 4 }, outbox: [{ refusal: { code: "too_large" } }] });
  expect(before.events).toEqual([]);
});

test("a token is renewed after a day", async () => {
  await client().start();
  vi.setSystemTime(Date.now() + 90_000_000);
  fetch.mockResolvedValue(entered("renewed"));
  const chat = await client().resume();
  await advance();
  expect(chat?.access.token).toBe("renewed");
  expect(JSON.stringify(localStorage)).toContain("renewed");
});

const LONG_AGO = "2020-01-01T00:00:00.000Z";
const reply = (seq: number) => ({ event: { seq, at: LONG_AGO, type: "message", text: "Hello" } });
const receipt = (seq: number, read: number) => ({ event: { seq, at: LONG_AGO, type: "notice", kind: "read", by: 1, read } });
const joined = { event: { seq: 1, at: LONG_AGO, type: "joined", party: { party: 1, role: "customer" } } };
const unreadOf = (chat: Conversation | null) => chat?.getSnapshot().unread.map(({ seq }) => seq);
const receiptsSent = () => socket.send.mock.calls.map(([text]) => JSON.parse(text)).filter(({ kind }) => kind === "read");

test("unread messages follow the receipts of all devices, and a replayed history counts none that were read", async () => {
  const chat = await client().start();
  const seen = new Set<number>();
  chat.subscribe(() => {
    for (const seq of unreadOf(chat) ?? []) seen.add(seq);
  });
  socket.receive(joined, reply(2));
  await advance(100);
  socket.receive(receipt(3, 2), reply(4), reply(5));
  await advance(400);
  expect([...seen]).toEqual([4, 5]);
  socket.receive({ event: { seq: 6, at: LONG_AGO, type: "message_deleted", of: 5 } });
  await advance();
  expect(unreadOf(chat)).toEqual([4]);
  socket.receive(receipt(7, 4));
  await advance();
  expect(unreadOf(chat)).toEqual([]);
});

test("a message that is read without a connection gets its receipt after the next one", async () => {
  const first = client();
  const chat = await first.start();
  socket.receive(joined, reply(2));
  await advance(400);
  first.stop();
  chat.markRead();
  expect([unreadOf(chat), receiptsSent()]).toEqual([[], []]);
  await client().resume();
  socket.receive(joined, reply(2));
  await advance(400);
  expect(receiptsSent()).toMatchObject([{ seq: 2 }]);
});

const closedHistory = [joined, reply(2), { event: { seq: 3, at: "2020-01-02T00:00:00.000Z", type: "closed" } }];
const requestsTo = (route: string) => fetch.mock.calls.filter(([url]) => `${url}`.includes(route));

test("a reply that is read after the close gets one receipt, and is read in all tabs", async () => {
  const otherTab = await client().start();
  socket.receive(...closedHistory);
  const chat = await client().resume();
  socket.receive(...closedHistory);
  await advance(400);
  expect(unreadOf(otherTab)).toEqual([2]);
  chat?.markRead();
  chat?.markRead();
  dispatchEvent(new Event("storage"));
  await advance();
  expect([unreadOf(chat), unreadOf(otherTab)]).toEqual([[], []]);
  expect(requestsTo("/notices").map(([, init]) => JSON.parse(`${init?.body}`))).toMatchObject([{ kind: "read", seq: 2 }]);
});

test("an ended chat asks for the receipts of other devices only while a message is unread", async () => {
  const chat = await client().start();
  socket.receive(...closedHistory);
  socket.onclose?.({ code: 4002 });
  await advance(400);
  expect(unreadOf(chat)).toEqual([2]);
  fetch.mockImplementation(async () => Response.json({ events: [receipt(5, 2).event] }));
  await advance(600_000);
  expect([unreadOf(chat), requestsTo("/events").length, requestsTo("/notices").length]).toEqual([[], 1, 0]);
});

test("the socket follows the conversation into the foreground, without a visible reconnect", async () => {
  let isHidden = true;
  const chat = await client({ isBackground: () => isHidden }).start();
  socket.receive(joined);
  const first = socket;
  chat.checkBackground();
  expect([socket === first, socket.url]).toEqual([true, expect.stringContaining("background=true")]);
  isHidden = false;
  chat.checkBackground();
  expect(socket.url).not.toContain("background");
  expect(chat.getSnapshot().connection).toBe("connected");
});
