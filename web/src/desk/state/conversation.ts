/** One conversation of the desk: its model, the facts derived from its events, and its drafts. */

import { computed, effect, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Event, Operation, RecordHead } from "../../api/index.ts";
import { type ConversationModel, draft, messageText } from "../../conversation/index.ts";
import { serviceOf } from "../../staff/choices.ts";
import { customerName, givenName } from "../../staff/customerName.ts";
import { DEFERRED_KEY } from "../../staff/deferral.ts";
import { mayBeErasure } from "../../staff/erasures.ts";
import { callStaff, type StaffSocket } from "../../staff/index.ts";
import { readEvents, recordModel } from "../../staff/record.ts";
import { clock, type OutboxEntry, type Store, uid } from "../../transport/index.ts";
import { Draft as Written } from "../email/draft.ts";
import { adoptDrafts, inheritReply, resume } from "../email/sent.ts";
import { applyEvent, EMPTY_FACTS, type Facts, isActive, isServing, withAccess, withWait } from "./facts.ts";
import type { Rechecks } from "./recheck.ts";
import { afterUploads } from "./uploads.ts";
import { CustomerWait, mayChangeWait } from "./wait.ts";

const readStatus = (session: string): Promise<{ waiting_since?: string | null; can_snooze?: boolean }> =>
  callStaff("GET /v1/sessions/{session}", { path: { session } });

/** The events after which a later reply may reach the customer of a live chat, or no longer does. */
const REACH_CHANGING_EVENTS: readonly Event["type"][] = ["data", "delivery_target_added", "delivery_target_removed"];

/** The audience of the composer. */
export type DraftAudience = "all" | "staff";

/** `began` is the last `seq` that was shown when the agent began the reply. */
type DraftPart = DraftAudience | "to" | "attempt" | "sent" | "uploads" | "began" | "quote" | "content" | FormDraft;
type FormDraft = "finish" | "result" | "transfer" | "invite" | "park";
type ParkOptions = Omit<Extract<Operation, { op: "park" }>, "op">;

type CompleteOptions = Omit<Extract<Operation, { op: "conclude" }>, "op">;

/**
 * `assigned`: the server streams it unrequested. `own`: the agent has or had it. `visit`: it was opened from a
 * list. `record`: the same after its close, so it has no stream.
 */
export type Source = "assigned" | "own" | "visit" | "record";

const LIST_CHANGING_EVENTS: readonly Event["type"][] = [
  "inbox_changed",
  "completing",
  "completion_canceled",
  "closed",
  "parked",
  "tags_changed",
  "transferred",
];

interface Owner {
  socket: Pick<StaffSocket, "open">;
  store: Store;
  agent: string;
  rechecks?: Pick<Rechecks, "soon">;
  lists?: { refresh: () => void };
  conversations?: ReadonlySignal<ReadonlyMap<string, unknown>>;
  chosen?: ReadonlySignal<string | null>;
  choose?: (session: string) => void;
  open?: (session: string, source: Source) => Conversation;
  /** Replaces the request to the server. */
  readStatus?: typeof readStatus;
}

export class Conversation {
  readonly session: string;
  readonly model: ConversationModel;
  readonly facts: ReadonlySignal<Facts>;
  /** The number of messages that the agent has not read. */
  readonly unread: ReadonlySignal<number>;
  /** Only the agent widens it. */
  readonly to: Signal<DraftAudience>;
  /** The first event that was new when the conversation was opened. */
  readonly firstUnreadSeq = signal<number | undefined>(undefined);
  /** An earlier conversation of the same customer, which is shown in place of this one. */
  readonly past = signal<RecordHead | null>(null);
  readonly dialog = signal<"invite" | "park" | "template" | "routing" | "merge" | "note" | null>(null);
  /** Why the draft was not sent. */
  readonly sendError = signal("");
  readonly isSending = signal(false);
  readonly desk: Owner;
  /** Whether it is completed once its files are stored. */
  readonly awaitsUploads = signal(false);
  readonly source: Signal<Source>;
  /** Further rows that the timeline renders, to reach a match of the search. */
  readonly extraRows = signal(0);
  readonly agent: string;
  private reportedSeen = 0;
  readonly store: Store;
  private readonly canSnoozeLive = signal(false);
  private readonly seenSeq = signal(0);
  private latestFacts: Facts = EMPTY_FACTS;

  constructor(session: string, desk: Owner, source: Source) {
    this.session = session;
    this.store = desk.store;
    this.agent = desk.agent;
    this.source = signal(source);
    this.to = signal(this.draft("to").value ? "staff" : "all");
    this.to.subscribe((to) => (this.draft("to").value = to === "staff" ? to : ""));
    this.desk = desk;
    const openedAt = clock.now();
    const needsWait = () => source !== "record" && !this.latestFacts.inbox && !this.latestFacts.isClosed;
    const isShown = () => desk.conversations?.peek().has(session) ?? true;
    const wait = new CustomerWait(async () => {
      const status = needsWait() && isShown() ? await (desk.readStatus ?? readStatus)(session) : {};
      this.canSnoozeLive.value = !!status.can_snooze;
      return status.waiting_since ?? null;
    });
    const onEvent = (event: Event) => {
      if (source !== "record" && Date.parse(event.at) >= openedAt) {
        if (LIST_CHANGING_EVENTS.includes(event.type)) desk.lists?.refresh();
        if (this.latestFacts.phase === "open" || this.latestFacts.phase === "wrap-up") this.source.value = "own";
      }
      if (event.type === "linked" && event.relation === "merged_from")
        adoptDrafts(this, event.linked_session, this.latestFacts.data);
      if (event.type === "created" && event.reopens && source !== "record") inheritReply(this, event.reopens);
      if (mayBeErasure(event)) desk.rechecks?.soon(session);
      // A redacted field can be the source of any fact, and `created` starts them again.
      const events = event.type === "message_redacted" && event.field ? this.model.eventList : [event];
      this.latestFacts = events.reduce((facts, next) => applyEvent(facts, next, desk.agent), this.latestFacts);
      if (needsWait() && (mayChangeWait(event) || REACH_CHANGING_EVENTS.includes(event.type))) void wait.refresh();
    };
    this.model =
      source === "record"
        ? recordModel(session, { onEvent })
        : desk.socket.open(session, { serverStarts: source === "assigned", onEvent });
    // Updates in the same batches as the model's events.
    const derived = computed(() => (this.model.events.value.length ? this.latestFacts : EMPTY_FACTS));
    this.facts = computed(() =>
      source === "record"
        ? { ...derived.value, phase: "reading", isClosed: true }
        : withWait(withAccess(derived.value, this.source.value === "visit"), wait.since.value),
    );
    // The outcome and its notes are stored now, so their drafts are obsolete.
    effect(() => {
      if (this.facts.value.phase === "done")
        for (const part of ["finish", "result", "park"] as const) this.draft(part).value = "";
    });
    // A colleague who is mentioned is asked for a note, unless they are writing to the customer.
    computed(() => !!this.facts.value.inbox && this.facts.value.mention).subscribe((mention) => {
      if (mention && !this.draft("all").peek()) this.to.value = "staff";
    });
    resume(this);
    this.unread = computed(() => this.unreadSeqs().length);
  }

  /** The customer's name, or their visitor label. */
  get name(): string {
    const { nick, contact } = this.facts.value;
    return customerName(givenName(nick) || contact["name"], this.session);
  }

  /** Whether it is or was one of the agent's live chats. The server lists all others. */
  get isHeld(): boolean {
    const { inbox, phase } = this.facts.value;
    return !inbox && phase !== "reading";
  }

  /** Its id, if it opens the customer's other conversations to the agent: only their own does. */
  get through(): string {
    const { value: facts } = this.facts;
    return isActive(facts) && (!facts.inbox || facts.inbox.assignee === this.agent) ? this.session : "";
  }

  /** Whether a write, a file or an email is under way, or was rejected. */
  get hasPendingWrites(): boolean {
    if (this.isSending.value || this.draft("sent").value || this.draft("uploads").value) return true;
    return this.model.outbox.value.some(({ frame }) => frame.kind !== "read") || !!this.model.files?.uploads.value.length;
  }

  /** Replies and internal notes have separate drafts, so that neither is sent to the wrong audience. */
  draft(part: DraftPart): Signal<string> {
    return draft(this.store, `session.${this.session}.draft.${part}`);
  }

  /** The draft with its files. `ahead` has what the agent adds in a chat while the reply is on its way. */
  fullDraft(to: DraftAudience | "ahead"): Written {
    return new Written(this.store, `session.${this.session}.draft`, to);
  }

  /** The draft of a reply, or else of an internal note. */
  get unsent(): string {
    return this.draft("all").value.trim() || this.draft("staff").value.trim();
  }

  /** Returns a withdrawn message to the draft of its audience, above any text that is there. */
  returnToDraft(text: string, { frame }: OutboxEntry): void {
    this.to.value = frame.audience === "staff" || frame.op === "note" ? "staff" : "all";
    const draft = this.draft(this.to.value);
    draft.value = draft.value ? `${text}\n${draft.value}` : text;
    if (frame.content) this.draft("content").value = JSON.stringify(frame.content);
    if (frame.reply_to) this.draft("quote").value = String(frame.reply_to);
  }

  /** Removes the rejected writes of one kind, before a new attempt. */
  dropRejected(op: string): void {
    const { value: outbox } = this.model.outbox;
    for (const entry of outbox) if (entry.frame.op === op && entry.state === "refused") this.model.withdraw(entry);
  }

  /** Queues a write in place of a rejected one of the same kind. */
  request(operation: Operation): void {
    this.dropRejected(operation.op);
    this.model.thread.post(operation);
  }

  isPending(op: Operation["op"]): boolean {
    if (op === "conclude" && this.awaitsUploads.value) return true;
    return this.model.outbox.value.some(({ frame, state }) => frame.op === op && state !== "refused");
  }

  /** Whether its service has drafts, summaries and translations. */
  get hasAssistModel(): boolean {
    return serviceOf(this.facts.value.service)?.assist_model === true;
  }

  get canPark(): boolean {
    const { value: facts } = this.facts;
    const service = serviceOf(facts.service);
    const isLeftMessage = service?.leave_message && facts.data[DEFERRED_KEY];
    return isServing(facts) && !!(facts.inbox || service?.async || isLeftMessage || this.canSnoozeLive.value);
  }

  /** The server rejects this if the customer has written something that the page does not show yet. */
  park(options: ParkOptions = {}): void {
    this.request({ op: "park", after: this.lastShown, ...options });
  }

  /** Waits for the files that are on their way. The server rejects this too after an unseen message. */
  complete({ after = this.lastShown, with_reply, ...options }: CompleteOptions = {}): void {
    afterUploads(this, () => {
      const undo = this.facts.peek().inbox && { undoable: true, ...(with_reply && { with_reply }) };
      this.request({ op: "conclude", after, ...undo, ...options });
    });
  }

  /** Ends the chat before its wrap-up, by the same rules. */
  close(): void {
    const after = this.lastShown;
    afterUploads(this, () => this.request({ op: "close", after }));
  }

  /** Shows what was added after the close, when no stream delivers it. */
  async readLateEvents(): Promise<void> {
    for (const event of await readEvents(this.session)) if (event.seq > this.lastShown) this.model.receive({ event });
    this.model.flush();
  }

  get lastShown(): number {
    return this.model.events.peek().at(-1)?.seq ?? 0;
  }

  /** Leaves the conversation without closing it. If no agent remains, the customer is queued again. */
  leave(): void {
    // biome-ignore lint/suspicious/noThenProperty: the field name of the API.
    this.model.thread.post({ op: "leave", then: "keep" });
  }

  markShownRead(): void {
    this.seenSeq.value = this.model.events.value.at(-1)?.seq ?? 0;
    const { present: here, me, phase } = this.facts.peek();
    if (here.has(me) && phase !== "reading") this.model.markRead();
  }

  /** Clears the agent's unread mark and mention. Resolves to whether there was one. */
  async markSeen(): Promise<boolean> {
    const { inbox, mention, isClosed } = this.facts.peek();
    const after = this.lastShown;
    const isUnread = inbox?.unread && inbox.assignee === this.agent && !isClosed;
    if (!(isUnread || mention) || after <= this.reportedSeen) return false;
    await callStaff("POST /v1/sessions/{session}/seen", { path: { session: this.session }, body: { id: uid(), after } });
    this.reportedSeen = after;
    return true;
  }

  /** Puts the "New" marker above the first unread message. */
  markFirstUnread(): void {
    this.firstUnreadSeq.value = this.unreadSeqs().at(-1);
  }

  /** The `seq` of each unread message, newest first: the customer's, and during a consult the colleagues' too. */
  private unreadSeqs(): number[] {
    const { customer, read, consults } = this.facts.value;
    const seen = Math.max(read, this.seenSeq.value);
    const { value: events } = this.model.events;
    const out: number[] = [];
    for (let at = events.length - 1; at >= 0; at -= 1) {
      const event = events[at];
      if (!event || event.seq <= seen) break;
      const isInConsult = consults.some(({ consult }) => consult < event.seq) && event.audience === "staff";
      // A file from a channel counts once, when it is announced.
      const isMessage = event.type === "attachment_pending" || (messageText(event) !== null && !("attachment" in event));
      if (isMessage && (event.by === customer || (isInConsult && !this.model.isMine(event.by)))) out.push(event.seq);
    }
    return out;
  }
}
