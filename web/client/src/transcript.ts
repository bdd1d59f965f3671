/**
 * The state that a conversation's events produce, on top of its `Thread`. It opens no connection: its owner
 * supplies `transmit`, and passes server frames to the thread.
 */

import type { Answer, Event, EventOf, Party, TypingIndicator, Write } from "../../src/api/index.ts";
import { isMessage, redactText } from "./events.ts";
import type { Store } from "./store.ts";
import { Thread } from "./thread.ts";

export interface TranscriptOptions {
  uid?: () => string;
  /** Called after changes, in batches. */
  onChange: () => void;
  session: string;
  store: Store;
  /** Whether a party is the user of this page. */
  isMe: (party: Party) => boolean;
  transmit: (frame: Write) => void;
  /** Opens a new connection at `thread.resume()`. */
  reconnect: () => void;
  /** Connects at once if there is no connection. */
  probe?: () => void;
  /** Called once per event, in order, before the event is rendered. */
  onEvent?: (event: Event) => void;
}

/** Changes are batched, so that thousands of events render in a few steps. */
const BATCH_MS = 30;
/** A typing indicator expires unless it is renewed. */
const TYPING_TIMEOUT_MS = 8000;

type Timer = ReturnType<typeof setTimeout>;

export class Transcript {
  readonly session: string;
  readonly thread: Thread;
  protected readonly options: TranscriptOptions;
  private readonly ownParties = new Set<number>();
  /** All events so far, including those of the next batch. */
  eventList: Event[] = [];
  partyMap = new Map<number, Party>();
  answerMap = new Map<number, Answer>();
  readUpTo = 0;
  /** The last event that the user has read, by the receipts of all their devices. */
  markedRead = 0;
  /** The same, without this device's receipts whose events have not arrived. */
  storedRead = 0;
  typingMap = new Map<number, string>();
  private flushedAt = -BATCH_MS;
  private flushTimer: Timer | undefined;
  private readonly typingTimers = new Map<number, Timer>();

  constructor(options: TranscriptOptions) {
    const { session, store, transmit, reconnect, probe } = options;
    this.options = options;
    this.session = session;
    this.thread = new Thread({
      name: `session.${session}`,
      store,
      transmit,
      uid: options.uid,
      onEvent: (event) => this.apply(event),
      onOutbox: () => this.scheduleFlush(),
      onRewind: () => {
        this.clear();
        reconnect();
      },
      onUnverified: reconnect,
      ...(probe && { onOffline: probe }),
    });
  }

  isMine(party: number | undefined): boolean {
    return party !== undefined && this.ownParties.has(party);
  }

  party(party: number | undefined): Party | undefined {
    return party === undefined ? undefined : this.partyMap.get(party);
  }

  setTyping({ party, on, preview = "" }: TypingIndicator): void {
    clearTimeout(this.typingTimers.get(party));
    this.typingTimers.delete(party);
    const typists = new Map(this.typingMap);
    typists.delete(party);
    if (on && !this.ownParties.has(party)) {
      typists.set(party, preview);
      this.typingTimers.set(
        party,
        setTimeout(() => this.setTyping({ party, on: false }), TYPING_TIMEOUT_MS),
      );
    }
    if (!typists.size && !this.typingMap.size) return;
    this.typingMap = typists;
    this.scheduleFlush();
  }

  /** Sends a read receipt, unless there is one for this event or there is no connection. */
  sendReceipt(seq: number): void {
    if (seq <= this.markedRead || !this.thread.live) return;
    this.markedRead = seq;
    this.thread.post({ op: "notice", kind: "read", seq });
  }

  /** Stops timers and deletes the conversation's browser storage. */
  dispose(): void {
    clearTimeout(this.flushTimer);
    for (const timer of this.typingTimers.values()) clearTimeout(timer);
    this.thread.dispose();
  }

  protected redact({ of, ranges, field }: EventOf<"message_redacted">): void {
    this.eventList = this.eventList.map((event) => {
      if (event.seq !== of) return event;
      const { content, answer, ...stripped } = event as EventOf<"message">;
      // Only the copy in a flow's or bot's message names `text`, and that message keeps its buttons.
      const kept = field === "text" ? (event as typeof stripped) : stripped;
      const name = (field ?? "text") as "text";
      this.answerMap = new Map([...this.answerMap].filter(([, given]) => given !== answer));
      return { ...kept, [name]: kept[name] && redactText(kept[name], ranges) };
    });
  }

  private apply(event: Event): void {
    if (event.type === "message_redacted") this.redact(event);
    if (event.type === "joined") this.addParty(event.party);
    if (event.type === "notice") this.applyNotice(event);
    if (event.type === "message" && event.answer) this.answerMap = new Map(this.answerMap).set(event.answer.to, event.answer);
    this.eventList.push(event);
    this.options.onEvent?.(event);
    if (isMessage(event) && event.by !== undefined) this.setTyping({ party: event.by, on: false });
    if (event.type === "left" || event.type === "away") this.setTyping({ party: event.party, on: false });
    this.scheduleFlush();
  }

  protected addParty(party: Party): void {
    this.partyMap = new Map(this.partyMap).set(party.party, party);
    if (this.options.isMe(party)) this.ownParties.add(party.party);
  }

  protected applyNotice(event: Extract<Event, { type: "notice" }>): void {
    const party = this.party(event.by);
    if (event.kind === "nick" && party && event.nick) {
      this.partyMap = new Map(this.partyMap).set(party.party, { ...party, nick: event.nick });
    }
    if (event.kind !== "read" || !event.read) return;
    if (this.isMine(event.by)) this.storedRead = Math.max(this.storedRead, event.read);
    else this.readUpTo = Math.max(this.readUpTo, event.read);
    this.markedRead = Math.max(this.markedRead, this.storedRead);
  }

  clear(): void {
    this.eventList = [];
    this.partyMap = new Map();
    this.ownParties.clear();
    this.answerMap = new Map();
    this.readUpTo = 0;
    this.markedRead = this.storedRead = 0;
    this.flush();
  }

  /** Publishes the first change at once, and batches those that follow closely. */
  private scheduleFlush(): void {
    if (this.flushTimer !== undefined) return;
    const since = performance.now() - this.flushedAt;
    if (since >= BATCH_MS) this.flush();
    else this.flushTimer = setTimeout(() => this.flush(), BATCH_MS - since);
  }

  /** Publishes the received events without waiting for the batch. */
  flush(): void {
    clearTimeout(this.flushTimer);
    this.flushTimer = undefined;
    this.flushedAt = performance.now();
    this.options.onChange();
  }
}
