/**
 * One conversation as pages show it: signals over its `Thread`. It opens no connection: the page gives it a way to carry writes and
 * hands it what the server says (`hear`, `typing`).
 */

import { batch, signal } from "@preact/signals";
import {
  type Answer,
  dispatch,
  type Entry,
  type Event,
  type Frame,
  type Original,
  type Party,
  type Store,
  Thread,
  type Typing,
  type Write,
} from "../transport/index.ts";
import { said } from "./events.ts";
import { Files } from "./files/files.ts";

export interface TalkOptions {
  session: string;
  store: Store;
  /** Whether a party is the reader of this page. */
  isMe: (party: Party) => boolean;
  /** Hands a write to the connection. */
  carry: (frame: Write) => void;
  /** Connects anew, from `thread.resume()`. */
  renew: () => void;
  /** Asks a silent connection for a sign of life. */
  check?: () => void;
  /** What opens the conversation's files; without it nobody can send or have one here. */
  token?: () => string;
  /** For a previous conversation: the current one, which gives access to its files. */
  through?: string;
  /** Told of every event, each once and in order, before the page shows it. */
  onEvent?: (event: Event) => void;
}

/** Milliseconds in which changes are gathered: a conversation of thousands of events is drawn in a few steps. */
const GATHER = 30;
/** Milliseconds after which a sign of typing that nobody renewed is forgotten. */
const TYPING = 8000;
/** Milliseconds for which what a mask hid is shown at most, whatever this clock says. */
const SHOWN = 900_000;

type Timer = ReturnType<typeof setTimeout>;

export class Talk {
  readonly session: string;
  readonly thread: Thread;
  /** In order of `seq`, each once. */
  readonly events = signal<readonly Event[]>([]);
  readonly parties = signal<ReadonlyMap<number, Party>>(new Map());
  /** Writes that are on their way or were refused. */
  readonly outbox = signal<readonly Entry[]>([]);
  /** Who writes something just now, with the text where it is shown. */
  readonly writing = signal<ReadonlyMap<number, string>>(new Map());
  /** The answers to questions with choices or fields, by the event of the question. */
  readonly answers = signal<ReadonlyMap<number, Answer>>(new Map());
  /** What masks hid in messages, by `seq`, while staff may see it. */
  readonly originals = signal<ReadonlyMap<number, Original>>(new Map());
  /** The last event that somebody else has read. */
  readonly read = signal(0);
  /** Files on their way, and those that are here. */
  readonly files: Files | null;
  private readonly options: TalkOptions;
  private readonly mine = new Set<number>();
  private list: Event[] = [];
  private people = new Map<number, Party>();
  private given = new Map<number, Answer>();
  private readUpTo = 0;
  private drawn = -GATHER;
  private later: Timer | undefined;
  private readonly typingOff = new Map<number, Timer>();
  private readonly originalsOff = new Map<number, Timer>();
  private marked = 0;

  constructor(options: TalkOptions) {
    const { session, store, carry, renew, check } = options;
    this.options = options;
    this.session = session;
    this.files = options.token ? new Files(session, options.token, options.through) : null;
    this.thread = new Thread({
      name: `session.${session}`,
      store,
      transmit: carry,
      onEvent: (event) => this.happened(event),
      onOutbox: () => this.changed(),
      onRewind: () => {
        this.clear();
        renew();
      },
      onDoubt: renew,
      ...(check ? { onSlow: check } : {}),
    });
    this.outbox.value = [...this.thread.outbox];
  }

  /** Takes a frame of the server; false if it is not about this conversation's events and writes. */
  hear(frame: Frame): boolean {
    if (frame.original) this.original(frame.original);
    if (!frame.typing) return frame.original !== undefined || dispatch(this.thread, frame);
    this.typing(frame.typing);
    return true;
  }

  say(text: string, more: Partial<Write> = {}): string {
    return this.thread.post({ op: "send", text, ...more });
  }

  isMine(party: number | undefined): boolean {
    return party !== undefined && this.mine.has(party);
  }

  /** Whether the reader has said something after an event. */
  hasSpokenSince(seq: number): boolean {
    const last = this.events.value.findLast((event) => event.type === "message" && this.isMine(event.by));
    return (last?.seq ?? 0) > seq;
  }

  party(party: number | undefined): Party | undefined {
    return party === undefined ? undefined : this.people.get(party);
  }

  typing({ party, on, preview = "" }: Typing): void {
    clearTimeout(this.typingOff.get(party));
    this.typingOff.delete(party);
    const writing = new Map(this.writing.value);
    writing.delete(party);
    if (on && !this.mine.has(party)) {
      writing.set(party, preview);
      this.typingOff.set(
        party,
        setTimeout(() => this.typing({ party, on: false }), TYPING),
      );
    }
    if (writing.size || this.writing.value.size) this.writing.value = writing;
  }

  private original(original: Original): void {
    const { seq, until } = original;
    const shown = Math.min(Date.parse(until) - Date.now(), SHOWN);
    if (!(shown > 0)) return;
    clearTimeout(this.originalsOff.get(seq));
    this.originals.value = new Map(this.originals.value).set(seq, original);
    this.originalsOff.set(
      seq,
      setTimeout(() => {
        const left = new Map(this.originals.value);
        left.delete(seq);
        this.originals.value = left;
      }, shown),
    );
  }

  /** Tells the others how far the reader of this page has read, once for each time that there is something new. */
  markRead(): void {
    const last = this.list.findLast((event) => said(event) !== null && event.by !== undefined && !this.mine.has(event.by));
    if (!last || last.seq <= this.marked || !this.thread.live) return;
    this.marked = last.seq;
    this.thread.post({ op: "notice", kind: "read", seq: last.seq });
  }

  /** Takes an unsent message back; the page puts its text where it can be changed. */
  takeBack(entry: Entry): string {
    this.thread.settle(entry);
    return entry.frame.text ?? "";
  }

  /** Sends a refused write once more. It is a new one: the server has said that it did not take the other. */
  sayAgain(entry: Entry): void {
    const { id: _, after: __, ...frame } = entry.frame;
    this.thread.settle(entry);
    this.thread.post(frame);
  }

  /** Ends it and forgets what the browser kept of it. */
  erase(): void {
    clearTimeout(this.later);
    for (const timer of [...this.typingOff.values(), ...this.originalsOff.values()]) clearTimeout(timer);
    this.thread.erase();
  }

  private happened(event: Event): void {
    if (event.type === "joined") this.joined(event.party);
    if (event.type === "notice") this.noticed(event);
    if (said(event) !== null && event.by !== undefined) this.typing({ party: event.by, on: false });
    if (event.type === "message" && event.answer) this.given = new Map(this.given).set(event.answer.to, event.answer);
    this.list.push(event);
    this.options.onEvent?.(event);
    this.changed();
  }

  private joined(party: Party): void {
    this.people = new Map(this.people).set(party.party, party);
    if (this.options.isMe(party)) this.mine.add(party.party);
  }

  private noticed(event: Extract<Event, { type: "notice" }>): void {
    const party = this.party(event.by);
    if (event.kind === "nick" && party && event.nick) {
      this.people = new Map(this.people).set(party.party, { ...party, nick: event.nick });
    }
    if (event.kind !== "read" || !event.read) return;
    if (this.isMine(event.by)) this.marked = Math.max(this.marked, event.read);
    else this.readUpTo = Math.max(this.readUpTo, event.read);
  }

  private clear(): void {
    this.list = [];
    this.people = new Map();
    this.mine.clear();
    this.given = new Map();
    this.readUpTo = 0;
    this.marked = 0;
    this.show();
  }

  /** The first change is shown at once; those that follow closely are shown together. */
  private changed(): void {
    if (this.later !== undefined) return;
    const since = performance.now() - this.drawn;
    if (since >= GATHER) this.show();
    else this.later = setTimeout(() => this.show(), GATHER - since);
  }

  private show(): void {
    clearTimeout(this.later);
    this.later = undefined;
    this.drawn = performance.now();
    batch(() => {
      this.parties.value = this.people;
      this.read.value = this.readUpTo;
      this.answers.value = this.given;
      if (this.events.value.length !== this.list.length || this.list.length === 0) this.events.value = [...this.list];
      // Copies, for the thread changes its entries in place.
      this.outbox.value = this.thread.outbox.map((entry) => ({ ...entry }));
    });
  }
}
