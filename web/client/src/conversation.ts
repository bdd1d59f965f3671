/** A customer's connected conversation: its immutable state, and what the customer can do. */

import type {
  Answer,
  Event,
  EventOf,
  LeaveOp,
  Party,
  PushRegistration,
  SendOp,
  SessionStatus,
  Written,
} from "../../src/api/index.ts";
import type { Client } from "./client.ts";
import { type ConnectionState, CustomerConnection } from "./customer.ts";
import { withoutRetracted } from "./events.ts";
import { type UploadOptions, withRetry } from "./http.ts";
import { Queue } from "./queue.ts";
import type { OutboxEntry } from "./thread.ts";
import { Transcript } from "./transcript.ts";
import { isIncoming, unreadAfter } from "./unread.ts";
import type { Created } from "./visit.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** A receipt follows its message, also in a replayed history. A message counts as unread after this pause in the events. */
const SETTLE_MS = 300;
/** The first and the longest interval at which an ended chat with unread messages asks for other devices' receipts. */
const RECEIPT_POLL_MS = 2000;
const RECEIPT_POLL_MAX_MS = 60_000;

export interface State {
  /** In order, with edits, retractions and redactions applied. */
  readonly events: readonly Event[];
  readonly parties: ReadonlyMap<number, Party>;
  /** Writes whose event has not arrived, and rejected ones. */
  readonly outbox: readonly OutboxEntry[];
  /** The parties that are typing. */
  readonly typists: ReadonlyMap<number, string>;
  /** Answers to structured messages, by the `seq` of the question. */
  readonly answers: ReadonlyMap<number, Answer>;
  /** The last event that another party has read. */
  readonly read: number;
  /** The messages that the customer has neither read nor answered on any device, oldest first. */
  readonly unread: readonly Event[];
  /** The position and the estimated wait, while the customer is queued. */
  readonly queue: Partial<SessionStatus["queue"]> | null;
  /** The session's status, while the customer waits for an agent. */
  readonly status: SessionStatus | null;
  /** The latest structured question, until the customer writes. */
  readonly question: EventOf<"message"> | null;
  /** The flow step that waits for an answer, or "". It may do so after the end. */
  readonly step: string;
  readonly connection: ConnectionState;
  /** Why it has ended: it is over, the token is no longer valid, or the customer has signed out. */
  readonly ended: "" | "over" | "token" | "reset";
  /** Whether storage has failed, so that a restart may lose the session or the outbox. */
  readonly storageFailed: boolean;
}

function add<T>(listeners: Set<T>, listener: T): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export class Conversation {
  readonly session: string;
  /** The customer's party, which is the `by` of their events. */
  readonly party: number;
  /** @internal */
  readonly connection: CustomerConnection;
  private readonly client: Client;
  private readonly visit: Created;
  private readonly transcript: Transcript;
  private readonly queue: Queue;
  private readonly listeners = new Set<() => void>();
  private readonly eventListeners = new Set<(event: Event) => void>();
  private readonly renewalTimer: ReturnType<typeof setInterval>;
  private state!: State;
  private connectionState: ConnectionState = "connecting";
  private ended: State["ended"] = "";
  private step = "";
  private questionSeq = 0;
  private eventCount = -1;
  private isStopped = false;
  /** The last event before the latest pause. */
  private settledSeq = 0;
  private settleTimer: ReturnType<typeof setTimeout> | undefined;
  private receiptTimer: ReturnType<typeof setTimeout> | undefined;
  /** The last receipt that was sent after the end. */
  private lateReceiptSeq = 0;
  /** They run in order, so that the last one counts. */
  private deviceRequests: Promise<unknown> = Promise.resolve();

  /** @internal */
  constructor(client: Client, visit: Created) {
    const { session, party } = visit;
    const { network, store } = client;
    this.session = session;
    this.party = party;
    this.client = client;
    this.visit = visit;
    this.queue = new Queue(() => client.call("GET /v1/sessions/{session}", this.access), this.publish);
    this.transcript = new Transcript({
      session,
      store,
      uid: network.uid,
      isMe: (other) => other.party === party,
      transmit: (frame) => this.connection.transmit(frame),
      reconnect: () => this.connection.reconnect(),
      probe: () => this.connection.probe(),
      onEvent: (event) => this.apply(event),
      onChange: this.publish,
    });
    this.connection = new CustomerConnection({
      session,
      network,
      token: () => visit.token,
      thread: this.transcript.thread,
      onTyping: (typing) => this.transcript.setTyping(typing),
      onState: (state) => {
        this.connectionState = state;
        if (state === "connected") this.settle();
        this.publish();
      },
      onEnd: (reason) => {
        this.step = "";
        this.ended ||= reason;
        if (reason === "over") this.transcript.thread.end();
        this.stop();
        if (reason === "over") this.pollReceipts(RECEIPT_POLL_MS);
      },
    });
    store.onFailure = this.publish;
    this.connection.start();
    this.renewalTimer = setInterval(() => this.renewToken(), HOUR_MS);
    void this.renewToken();
  }

  /** The same object until the state changes. */
  readonly getSnapshot = (): State => this.state;

  /** Calls back after each change of the state. Returns the function that unsubscribes. */
  readonly subscribe = (listener: () => void): (() => void) => add(this.listeners, listener);

  /** Calls back for each event as it arrives, the history included. Returns the function that unsubscribes. */
  onEvent(listener: (event: Event) => void): () => void {
    return add(this.eventListeners, listener);
  }

  /** The options with which `client.call` reaches this session. */
  get access(): { token: string; path: { session: string } } {
    return { token: this.visit.token, path: { session: this.session } };
  }

  /** Queues a message, which is delivered once and in order. Returns its id. */
  send(text: string, more?: Pick<SendOp, "answer" | "reply_to">): string {
    const { thread } = this.transcript;
    const id = thread.post({ op: "send", text, ...more });
    if (this.isStopped && (this.ended === "over" || this.ended === "reset")) thread.end();
    return id;
  }

  /** Answers a structured message. `text` is the answer as the transcript shows it. */
  answer(text: string, answer: Answer): string {
    return this.send(text, { answer });
  }

  /** Removes a rejected write from the outbox. */
  discard(entry: OutboxEntry): void {
    this.transcript.thread.remove(entry);
  }

  /** Sets userdata, whose keys begin with `customer.`. */
  setData(set: Record<string, string>): void {
    this.transcript.thread.post({ op: "data", set });
  }

  /** Retries under one id, but not across a restart. */
  upload(file: Blob, name: string, options: UploadOptions = {}): Promise<Written> {
    return this.client.network.upload("POST /v1/sessions/{session}/files", () => ({ ...this.access, file, query: { name } }), {
      ...options,
      onRetry: (problem) => {
        if (this.isStopped) throw problem;
        options.onRetry?.(problem);
      },
    }) as Promise<Written>;
  }

  /** A link to the file of an event. It is valid for five minutes. */
  async fileUrl(seq: number): Promise<string> {
    const options = { token: this.visit.token, path: { session: this.session, seq } };
    const { url } = await withRetry(() => this.client.call("GET /v1/sessions/{session}/files/{seq}", options));
    return this.client.network.url(url);
  }

  typing(on: boolean, preview?: string): void {
    if (this.transcript.thread.live) this.connection.transmit({ op: "typing", on, ...(on ? { preview } : {}) });
  }

  /** Marks all messages as read. Without a connection, the receipt is sent later. */
  markRead(): void {
    const { thread, eventList } = this.transcript;
    const seq = eventList.filter((event) => isIncoming(event, this.party)).pop()?.seq ?? 0;
    if (seq > thread.shown) thread.shown = seq;
    this.sendReceipt(seq);
    this.recount();
  }

  /** Call it when the result of the option `isBackground` may have changed. */
  checkBackground(): void {
    this.connection.checkBackground();
  }

  /** @internal Publishes the state if the unread messages have changed, as when another tab has shown them. */
  recount(): void {
    if (this.findUnread(this.state.events) !== this.state.unread) this.publish();
  }

  /** Registers this device for push notifications, or with null unregisters it. */
  registerDevice(body: PushRegistration | null, device = this.visit.device ?? this.client.network.uid()): Promise<unknown> {
    const options = { token: this.visit.token, path: { session: this.session, device } };
    this.client.update(this.visit, { device });
    const remove = () => this.client.call("DELETE /v1/sessions/{session}/push/{device}", options);
    // A late request must not leave the device registered after a sign-out.
    const isWanted = () => this.client.stored?.session === this.session || !this.isStopped;
    const request = () =>
      withRetry(async () => {
        if (body && isWanted()) await this.client.call("PUT /v1/sessions/{session}/push/{device}", { ...options, body });
        if (!body || !isWanted()) await remove();
      });
    this.deviceRequests = this.deviceRequests.then(request, request);
    return this.deviceRequests;
  }

  leave(then?: LeaveOp["then"]): void {
    this.transcript.thread.post({ op: "leave", then });
  }

  close(): void {
    this.transcript.thread.post({ op: "close" });
  }

  /** Starts the next conversation of a closed one's thread. Every tab and device gets the same session. */
  async reopen(): Promise<Conversation> {
    const { client } = this;
    return client.open(this.visit, await client.retry(() => client.call("POST /v1/sessions/{session}/reopen", this.access)));
  }

  /** The later conversation in which staff have replied to this closed one, if any. It does not retry. */
  async followUp(): Promise<Conversation | null> {
    const { client } = this;
    const isCurrent = client.watch();
    const found = await client.call("POST /v1/sessions/{session}/follow-up", this.access);
    return found && isCurrent() ? client.open(this.visit, found) : null;
  }

  /** Disconnects and deletes it from storage, so that `resume` no longer finds it there. */
  forget(): void {
    this.client.forget(this.visit);
    this.transcript.dispose();
  }

  /** @internal */
  stop(): void {
    this.isStopped = true;
    clearInterval(this.renewalTimer);
    clearTimeout(this.receiptTimer);
    this.receiptTimer = undefined;
    this.connection.stop();
    this.queue.over();
    this.publish();
  }

  /** @internal Leaves nothing of the customer who has signed out. */
  clear(): void {
    this.ended = "reset";
    this.visit.token = this.step = "";
    this.transcript.dispose();
    this.transcript.thread.outbox = [];
    this.transcript.clear();
  }

  private apply(event: Event): void {
    // The history is read again after a restore, which may have undone the end.
    if (this.transcript.eventList.length === 1) {
      this.ended = this.step = "";
      this.settledSeq = 0;
    }
    this.settle();
    // Of a flow's steps, a customer receives only the questions.
    if (event.type === "flow") this.step = event.state === "begun" ? event.step : "";
    if (event.type === "closed" || (event.type === "left" && event.party === this.party)) this.ended = "over";
    if (event.type === "message" && event.content && !/link|media/.test(event.content.type)) this.questionSeq = event.seq;
    if (event.type === "message" && event.by === this.party) this.questionSeq = 0;
    if (this.ended || this.isStopped) this.queue.over();
    else this.queue.follow(event);
    // A listener finds the author of each event in the state.
    if (event.type === "joined") this.publish();
    notify(this.eventListeners, event);
  }

  private settle(): void {
    clearTimeout(this.settleTimer);
    this.settleTimer = setTimeout(() => {
      const { seq, shown } = this.transcript.thread;
      this.settledSeq = seq;
      if (shown <= seq) this.sendReceipt(shown);
      this.recount();
    }, SETTLE_MS);
  }

  /** After the end there may be no socket, and a receipt is sent only if other devices would count a message. */
  private sendReceipt(seq: number): void {
    const { transcript, party } = this;
    if (!this.ended) transcript.sendReceipt(seq);
    if (this.ended !== "over") return;
    // Not `markedRead`, which includes a receipt that the closing socket may have lost.
    const read = Math.max(this.lateReceiptSeq, transcript.storedRead);
    const [first] = unreadAfter(read, withoutRetracted(transcript.eventList), party, transcript.partyMap);
    if (!first || first.seq > seq) return;
    this.lateReceiptSeq = seq;
    const options = { ...this.access, body: { id: `read-${seq}`, kind: "read" as const, seq }, keepalive: true };
    this.client.call("POST /v1/sessions/{session}/notices", options).catch(() => (this.lateReceiptSeq = 0));
  }

  private pollReceipts(delay: number): void {
    this.receiptTimer = setTimeout(async () => {
      if (!this.state.unread.length) return;
      if (!globalThis.document?.hidden) await this.connection.fetch(0).catch(() => {});
      if (this.receiptTimer) this.pollReceipts(Math.min(1.2 * delay, RECEIPT_POLL_MAX_MS));
    }, delay);
    // It must not keep a Node.js process alive.
    Object(this.receiptTimer).unref?.();
  }

  /** Returns the same array while its messages are the same. */
  private findUnread(events: readonly Event[]): readonly Event[] {
    const { markedRead, thread, partyMap } = this.transcript;
    const all = unreadAfter(Math.max(markedRead, thread.shown), events, this.party, partyMap);
    const unread = all.filter(({ seq }) => seq <= this.settledSeq);
    const before = this.state?.unread;
    return before?.length === unread.length && unread.every((event, at) => event === before[at]) ? before : unread;
  }

  private readonly publish = (): void => {
    const { transcript, ended, step } = this;
    const { status, isQueued } = this.queue;
    const events = this.eventCount === transcript.eventList.length ? this.state.events : withoutRetracted(transcript.eventList);
    const question = events.find((event) => event.seq === this.questionSeq);
    this.eventCount = transcript.eventList.length;
    this.state = {
      events,
      parties: transcript.partyMap,
      // Copied because the thread mutates its entries.
      outbox: transcript.thread.outbox.map((entry) => ({ ...entry })),
      typists: transcript.typingMap,
      answers: transcript.answerMap,
      read: transcript.readUpTo,
      unread: this.findUnread(events),
      queue: isQueued ? { ...status?.queue } : null,
      status,
      question: question?.type === "message" && (step || !ended) ? question : null,
      step,
      connection: ended || this.isStopped ? "ended" : this.connectionState,
      ended,
      storageFailed: this.client.store.hasFailed,
    };
    notify(this.listeners, undefined);
  };

  /** Renews the token daily, and a short-lived one at every check. */
  private async renewToken(): Promise<void> {
    const { issued = 0, expires_at } = this.visit;
    if (Date.now() < Math.min(issued + DAY_MS, Date.parse(expires_at) - DAY_MS)) return;
    const renewed = await this.client.call("POST /v1/sessions/{session}/token", this.access).catch(() => null);
    if (renewed && this.visit.token) this.client.update(this.visit, { ...renewed, issued: Date.now() });
  }
}

/** Listeners run afterwards, so that one that throws or writes cannot disturb the delivery. */
function notify<T>(listeners: Set<(value: T) => void>, value: T): void {
  for (const listener of listeners) queueMicrotask(() => listeners.has(listener) && listener(value));
}
