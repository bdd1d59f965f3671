/**
 * The delivery state of one session: received events and unacknowledged writes. It renders nothing and opens
 * no connection; a `CustomerConnection` or `StaffSocket` carries its frames.
 */

import type { Event, Frame, Operation, Rejection, Write, Written } from "../../src/api/index.ts";
import { uid } from "./base.ts";
import { isRetryable } from "./http.ts";
import type { Store } from "./store.ts";

/**
 * The time in which a new connection must repeat the last known event, if the server has one at that `seq`.
 */
const VERIFY_TIMEOUT_MS = 3000;

/** A write that is stored in the browser until its event arrives or the user dismisses its rejection. */
export interface OutboxEntry {
  /** Sort key, in the order of writing. */
  n: number;
  at: string;
  frame: Write;
  state: "sending" | "sent" | "refused";
  /** It was sent at least once, so only the server knows whether it arrived. */
  tried?: true;
  seq?: number;
  refusal?: Partial<Rejection>;
}

export interface ThreadOptions {
  /** The storage key prefix: `session.ID`. */
  name: string;
  store: Store;
  uid?: () => string;
  transmit: (frame: Write) => void;
  onEvent: (event: Event) => void;
  onOutbox: (entries: readonly OutboxEntry[]) => void;
  /** The server was restored from a backup: discard all events and reconnect to read them again. */
  onRewind: () => void;
  /** The server did not confirm the known history: reconnect. */
  onUnverified: () => void;
  /** A write was queued while there is no connection: connect at once. */
  onOffline?: () => void;
}

type Timer = ReturnType<typeof setTimeout>;

/** Distinguishes events with the same `seq` in two histories. */
const fingerprint = (event: Event): string => `${event.seq} ${event.at} ${event.type}`;

let lastSortKey = 0;
function nextSortKey(): number {
  lastSortKey = Math.max(lastSortKey + 1, Date.now() * 1000);
  return lastSortKey;
}

/** One write is in flight at a time, so that a delayed write is not overtaken by the next. */
export class Thread {
  /** The last event delivered to the page. */
  seq = 0;
  outbox: OutboxEntry[];
  /** Whether there is a connection. */
  live = false;
  private readonly options: ThreadOptions;
  /** The last event seen, even before a reload. A write sent while catching up must state exactly this. */
  private knownSeq: number;
  private inFlight: string | null = null;
  private readonly fingerprints = new Map<number, string>();
  private unverified = false;
  private verifyFailed = false;
  /** Responses to earlier requests may still arrive, and must be neither shown nor stored. */
  private isDisposed = false;
  private verifyTimer: Timer | undefined;

  constructor(options: ThreadOptions) {
    this.options = options;
    const { name, store } = options;
    this.knownSeq = store.get<number>(`${name}.seq`) ?? 0;
    const stored = store.keys(`${name}.out.`).map((key) => store.get<OutboxEntry>(key));
    this.outbox = stored.filter((entry): entry is OutboxEntry => !!entry?.frame).sort((a, b) => a.n - b.n);
  }

  /**
   * Where a new connection starts: one event before the last, so that the server confirms the history by
   * repeating it. If it repeats nothing, its journal may end just there; the next connection starts after the
   * last event, which such a server reports as an error.
   */
  get from(): number {
    return this.verifyFailed ? this.seq : Math.max(0, this.seq - 1);
  }

  /** A stream starts at `from`, which this returns. */
  resume(): number {
    const { from } = this;
    this.unverified = this.seq > 0 && !this.verifyFailed;
    this.verifyFailed = false;
    return from;
  }

  /** False if the server has a different event at this `seq`, as after a restore. */
  matchesHistory(event: Event): boolean {
    if (event.seq > this.seq) return !this.unverified;
    if (event.seq === this.seq) this.unverified = false;
    return this.fingerprints.get(event.seq) === fingerprint(event);
  }

  /** Delivers an event to the page unless it is a duplicate. */
  accept(event: Event): void {
    if (event.seq <= this.seq || this.isDisposed) return;
    this.seq = event.seq;
    this.fingerprints.set(event.seq, fingerprint(event));
    if (this.seq > this.knownSeq) {
      this.knownSeq = this.seq;
      this.options.store.set(`${this.options.name}.seq`, this.knownSeq);
    }
    const mine = this.outbox.find((e) => e.seq === event.seq || (event.id && e.frame.id === event.id));
    this.options.onEvent(event);
    if (mine) this.remove(mine);
  }

  /** The last message that this device has shown, whether or not the server has a receipt for it. */
  get shown(): number {
    return this.options.store.get<number>(`${this.options.name}.shown`) ?? 0;
  }

  set shown(seq: number) {
    if (!this.isDisposed) this.options.store.set(`${this.options.name}.shown`, seq);
  }

  /** Queues a write, persists it across reloads and sends it in turn. A message may name an earlier `after`. Returns its id. */
  post(frame: Operation & { id?: string }): string {
    const full: Write = { ...frame, id: frame.id ?? (this.options.uid ?? uid)() };
    if (frame.op === "send" || frame.op === "notice") full.after = Math.min(full.after ?? Infinity, this.knownSeq);
    const entry: OutboxEntry = { n: nextSortKey(), at: new Date().toISOString(), frame: full, state: "sending" };
    this.outbox.push(entry);
    this.persist(entry);
    this.changed();
    if (!this.live) this.options.onOffline?.();
    return full.id;
  }

  /** Sends the unacknowledged writes in order. */
  connected(): void {
    this.live = true;
    clearTimeout(this.verifyTimer);
    this.verifyTimer = setTimeout(() => {
      if (!this.unverified) return;
      this.verifyFailed = true;
      this.options.onUnverified();
    }, VERIFY_TIMEOUT_MS);
    this.sendNext();
  }

  /** Whether a sent write is unacknowledged. */
  get busy(): boolean {
    return this.live && this.inFlight !== null;
  }

  disconnected(): void {
    this.live = false;
    this.inFlight = null;
  }

  /** The write is stored. Its event may arrive before or after the acknowledgement. */
  acknowledge({ id, seq }: Pick<Written, "id"> & Partial<Written>): void {
    this.clearInFlight(id);
    const entry = this.outbox.find((e) => e.frame.id === id);
    if (entry) {
      entry.state = "sent";
      if (seq !== undefined) entry.seq = seq;
      this.unpersist(entry);
      // A write is complete unless it is a message whose event is still to come.
      const hasEvent = entry.frame.op === "send";
      if (!hasEvent || (seq && seq <= this.seq)) this.remove(entry);
    }
    this.changed();
  }

  /** The write failed. If the outcome is unknown, the same write is retried after a delay. */
  reject(rejection: Partial<Rejection>): void {
    if (rejection.code === "rewound") return this.rewind();
    const { id = "", status = 0, code, retry_ms: delay = 0 } = rejection;
    this.clearInFlight(id);
    const entry = this.outbox.find((e) => e.frame.id === id);
    if (!entry || entry.state === "sent") return this.changed();
    if (isRetryable(status) || code === "unknown") {
      setTimeout(() => this.sendNext(), Math.max(delay, 500 + Math.random() * 500));
      return;
    }
    entry.state = "refused";
    entry.refusal = rejection;
    // Rejected text survives a reload until the user edits or discards it. Other writes need not.
    if (entry.frame.text) this.persist(entry);
    else this.unpersist(entry);
    this.changed();
  }

  /** The session is over and no connection will follow, so waiting messages can no longer be sent. */
  end(): void {
    for (const { frame, state } of this.outbox)
      if (frame.op === "send" && state === "sending") this.reject({ id: frame.id, status: 410, code: "session_closed" });
  }

  /**
   * The server was restored to a state before events that this page has seen. Rereads all events, and resends
   * every write that has no event yet under its old id, so that none is duplicated.
   */
  rewind(): void {
    this.disconnected();
    this.seq = 0;
    this.knownSeq = 0;
    this.unverified = false;
    this.fingerprints.clear();
    for (const key of ["seq", "shown"]) this.options.store.remove(`${this.options.name}.${key}`);
    for (const entry of this.outbox.filter((e) => e.state !== "refused")) {
      entry.state = "sending";
      if (entry.frame.after) entry.frame.after = 0;
      this.persist(entry);
    }
    this.options.onRewind();
  }

  /** Removes an entry whose event has arrived or whose rejection was dismissed. */
  remove(entry: OutboxEntry): void {
    this.clearInFlight(entry.frame.id);
    this.unpersist(entry);
    this.outbox = this.outbox.filter((e) => e.n !== entry.n);
    this.changed();
  }

  /** Stops the thread and deletes its browser storage. */
  dispose(): void {
    const { name, store } = this.options;
    this.disconnected();
    clearTimeout(this.verifyTimer);
    this.isDisposed = true;
    store.clear(`${name}.`);
  }

  private sendNext(): void {
    if (!this.live || this.inFlight) return;
    const entry = this.outbox.find((e) => e.state === "sending");
    if (!entry) return;
    this.inFlight = entry.frame.id;
    if (!entry.tried) {
      entry.tried = true;
      this.persist(entry);
    }
    const transmit = () => this.inFlight === entry.frame.id && this.options.transmit(entry.frame);
    // The id is saved first, so that a retry after a restart has it.
    const { settled } = this.options.store;
    if (settled) void settled.then(transmit);
    else transmit();
  }

  private clearInFlight(id: string): void {
    if (this.inFlight === id) this.inFlight = null;
  }

  private persist(entry: OutboxEntry): void {
    if (!this.isDisposed) this.options.store.set(`${this.options.name}.out.${entry.n}`, entry);
  }

  private unpersist(entry: OutboxEntry): void {
    this.options.store.remove(`${this.options.name}.out.${entry.n}`);
  }

  private changed(): void {
    this.options.onOutbox(this.outbox);
    this.sendNext();
  }
}

/** Passes a server frame to a thread. Returns false if it is not one that threads handle. */
export function dispatch(thread: Thread, frame: Frame): boolean {
  if (frame.event && !thread.matchesHistory(frame.event)) thread.rewind();
  else if (frame.event) thread.accept(frame.event);
  else if (frame.ack) thread.acknowledge(frame.ack);
  else if (frame.refused) thread.reject(frame.refused);
  else return false;
  return true;
}
