/**
 * One session as a page knows it: which events were shown, and which writes are not answered yet. It renders nothing and opens no
 * connection: a `CustomerLink` or the staff's `Wire` carries its frames.
 */

import { uid } from "./base.ts";
import type { Ack, Event, Frame, Refused, Write } from "./frames.ts";
import { isAgain } from "./http.ts";
import type { Store } from "./store.ts";

/** Milliseconds in which a new connection shows the last event that the page knows, if the server has one in its place. */
const PROOF = 3000;

/** A write on its way: kept in the browser until its event is shown, or its refusal was seen. */
export interface Entry {
  /** Its place in the order of writing. */
  n: number;
  at: string;
  frame: Write;
  state: "sending" | "sent" | "refused";
  /** It has left this page once: whether it arrived is known when the server says so. */
  tried?: true;
  seq?: number;
  refusal?: Refused;
}

export interface ThreadOptions {
  /** Under this name the browser keeps the outbox: `session.ID`. */
  name: string;
  store: Store;
  /** Hands a write to the connection. */
  transmit: (frame: Write) => void;
  onEvent: (event: Event) => void;
  onOutbox: (entries: readonly Entry[]) => void;
  /** The server was restored: forget what was drawn and connect anew, everything comes again. */
  onRewind: () => void;
  /** The server did not prove that it has what we know: connect anew. */
  onDoubt: () => void;
  /** An answer takes long: ask the connection for a sign of life. */
  onSlow?: () => void;
}

type Timer = ReturnType<typeof setTimeout>;

/** Tells two events apart that have the same place in two histories. */
const mark = (event: Event): string => `${event.seq} ${event.at} ${event.type}`;

let lastStamp = 0;
function stamp(): number {
  lastStamp = Math.max(lastStamp + 1, Date.now() * 1000);
  return lastStamp;
}

/** One write is in flight at a time, so that a write that must wait is not overtaken by the next. */
export class Thread {
  /** The last event that this page was given. */
  seq = 0;
  outbox: Entry[];
  /** Whether a connection carries our writes. */
  live = false;
  private readonly options: ThreadOptions;
  /** An earlier life of the page knew this much; a write sent before the catch-up must not pretend to know less or more. */
  private known: number;
  private flying: string | null = null;
  private readonly marks = new Map<number, string>();
  private unproved = false;
  private doubts = false;
  private proof: Timer | undefined;
  private slow: Timer | undefined;

  constructor(options: ThreadOptions) {
    this.options = options;
    const { name, store } = options;
    this.known = store.get<number>(`${name}.seq`) ?? 0;
    const kept = store.keys(`${name}.out.`).map((key) => store.get<Entry>(key));
    this.outbox = kept.filter((entry) => entry !== null).sort((a, b) => a.n - b.n);
  }

  /**
   * Where a new connection begins: one event before the end of what we know, so that the server shows that it has the same. One that
   * showed nothing may end just there; asked for what comes after all that we know, it says so.
   */
  resume(): number {
    const { seq, doubts } = this;
    this.doubts = false;
    this.unproved = seq > 0 && !doubts;
    return doubts ? seq : Math.max(0, seq - 1);
  }

  /** Whether an event belongs to the conversation that we know. After a restore the server may have others in their places. */
  belongs(event: Event): boolean {
    if (event.seq > this.seq) return !this.unproved;
    if (event.seq === this.seq) this.unproved = false;
    return this.marks.get(event.seq) === mark(event);
  }

  /** Gives an event to the page unless it had it before. */
  accept(event: Event): void {
    if (event.seq <= this.seq) return;
    this.seq = event.seq;
    this.marks.set(event.seq, mark(event));
    if (this.seq > this.known) {
      this.known = this.seq;
      this.options.store.set(`${this.options.name}.seq`, this.known);
    }
    const mine = this.outbox.find((e) => e.seq === event.seq || (event.id && e.frame.id === event.id));
    this.options.onEvent(event);
    if (mine) this.settle(mine);
  }

  /** Queues a write, remembers it over a reload, and sends it when its turn comes. Returns its id. */
  post(frame: Omit<Write, "id"> & { op: string; id?: string }): string {
    const full: Write = { ...frame, id: frame.id ?? uid() };
    if (frame.op === "send" || frame.op === "notice") full.after = this.known;
    const entry: Entry = { n: stamp(), at: new Date().toISOString(), frame: full, state: "sending" };
    this.outbox.push(entry);
    this.keep(entry);
    this.changed();
    if (!this.live) this.options.onSlow?.();
    return full.id;
  }

  /** The connection is there (again): unanswered writes go out in their order. */
  up(): void {
    this.live = true;
    clearTimeout(this.proof);
    this.proof = setTimeout(() => {
      if (!this.unproved) return;
      this.doubts = true;
      this.options.onDoubt();
    }, PROOF);
    this.pump();
  }

  /** Whether a write was sent that has no answer yet. */
  get busy(): boolean {
    return this.live && this.flying !== null;
  }

  down(): void {
    this.live = false;
    this.flying = null;
    clearInterval(this.slow);
  }

  /** The server answered yes: the write is stored. Its event may come before or after this. */
  answered({ id, seq }: Ack): void {
    this.landed(id);
    const entry = this.outbox.find((e) => e.frame.id === id);
    if (entry) {
      entry.state = "sent";
      if (seq !== undefined) entry.seq = seq;
      this.drop(entry);
      // Writes without an event of their own, and events that were shown already, are done.
      const shows = entry.frame.op === "send";
      if (!shows || (seq && seq <= this.seq)) this.settle(entry);
    }
    this.changed();
  }

  /** The server answered no, or "unknown": then the same write is repeated a little later. */
  refused(refusal: Refused): void {
    if (refusal.code === "rewound") return this.rewind();
    const { id = "", status = 0, code, retry_ms: later = 0 } = refusal;
    this.landed(id);
    const entry = this.outbox.find((e) => e.frame.id === id);
    if (!entry || entry.state === "sent") return this.changed();
    if (isAgain(status) || code === "unknown") {
      setTimeout(() => this.pump(), Math.max(later, 500 + Math.random() * 500));
      return;
    }
    entry.state = "refused";
    entry.refusal = refusal;
    // What was typed outlives a reload until it is taken back or thrown away by hand; a refused command is no text.
    if (entry.frame.text) this.keep(entry);
    else this.drop(entry);
    this.changed();
  }

  /**
   * The server was restored to an earlier state and ends before what this page has seen. Everything is read again from the
   * beginning, and what has no event yet is said again: under its id, so that it is there once if it was there before.
   */
  rewind(): void {
    this.down();
    this.seq = 0;
    this.known = 0;
    this.unproved = false;
    this.marks.clear();
    this.options.store.remove(`${this.options.name}.seq`);
    for (const entry of this.outbox.filter((e) => e.state !== "refused")) {
      entry.state = "sending";
      if (entry.frame.after) entry.frame.after = 0;
      this.keep(entry);
    }
    this.options.onRewind();
  }

  /** Takes an entry out of the outbox: its event is shown, or the person has seen its refusal. */
  settle(entry: Entry): void {
    this.landed(entry.frame.id);
    this.drop(entry);
    this.outbox = this.outbox.filter((e) => e.n !== entry.n);
    this.changed();
  }

  /** Ends the thread and forgets what the browser kept of it. */
  erase(): void {
    const { name, store } = this.options;
    this.down();
    clearTimeout(this.proof);
    for (const key of store.keys(`${name}.`)) store.remove(key);
  }

  private pump(): void {
    if (!this.live || this.flying) return;
    const entry = this.outbox.find((e) => e.state === "sending");
    if (!entry) return;
    this.flying = entry.frame.id;
    if (!entry.tried) {
      entry.tried = true;
      this.keep(entry);
    }
    clearInterval(this.slow);
    this.slow = setInterval(() => this.options.onSlow?.(), 3000);
    this.options.transmit(entry.frame);
  }

  private landed(id: string): void {
    if (this.flying !== id) return;
    this.flying = null;
    clearInterval(this.slow);
  }

  private keep(entry: Entry): void {
    this.options.store.set(`${this.options.name}.out.${entry.n}`, entry);
  }

  private drop(entry: Entry): void {
    this.options.store.remove(`${this.options.name}.out.${entry.n}`);
  }

  private changed(): void {
    this.options.onOutbox(this.outbox);
    this.pump();
  }
}

/** Hands one server frame to a thread; true if it was the thread's. */
export function dispatch(thread: Thread, frame: Frame): boolean {
  if (frame.event && !thread.belongs(frame.event)) thread.rewind();
  else if (frame.event) thread.accept(frame.event);
  else if (frame.ack) thread.answered(frame.ack);
  else if (frame.refused) thread.refused(frame.refused);
  else return false;
  return true;
}
