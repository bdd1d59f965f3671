/** The state and actions of the desk (an agent's page): conversations, offers and availability. */

import { batch, computed, effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import type { AgentState, Board, Frame, OfferDetails } from "../../api/index.ts";
import type { Recipient } from "../../channels/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { loadChoices } from "../../staff/choices.ts";
import { onErased } from "../../staff/erasures.ts";
import { type Me, retryStaff, StaffSocket } from "../../staff/index.ts";
import { problemText } from "../../staff/requests.ts";
import { clock, Problem, Store, uid } from "../../transport/index.ts";
import { Bulk } from "../inbox/bulk.ts";
import { catchUp, followShownParts, showBoard } from "./board.ts";
import { Conversation, type Source } from "./conversation.ts";
import { isActive } from "./facts.ts";
import { focusedElement, isFocused } from "./focus.ts";
import { Lists } from "./lists.ts";
import { Offers } from "./offers.ts";
import { type Order, PARTS, sortIntoParts, stableOrderSignal } from "./order.ts";
import { markWhenSeen } from "./reading.ts";
import { Rechecks } from "./recheck.ts";
import { scheduleDraftSweep } from "./sweep.ts";
import { isNarrow, view } from "./view.ts";
import { Visits } from "./visits.ts";

/** The number of completed conversations that stay in the list. */
const FINISHED_MAX = 10;
/** For this many milliseconds after the socket connects, events count as replayed and play no sound. */
const SETTLE_MS = 3000;

export class Desk {
  readonly agent: string;
  readonly socket: StaffSocket;
  /** Stores the agent's drafts and unsent messages, even after the tab is closed. */
  readonly store: Store;
  readonly conversations = signal<ReadonlyMap<string, Conversation>>(new Map());
  readonly agentState = signal<AgentState | null>(null);
  /** The availability that the agent has requested, or null when no such request is pending. */
  readonly requestedState = signal<"ready" | "not_ready" | null>(null);
  readonly board = signal<Board | null>(null);
  /** The text of an error that no specific part of the page displays. */
  readonly error = signal("");
  /** Per-tab storage for the ids of recently completed conversations, and for a bulk reply or snooze. */
  readonly tab: Store;
  readonly chosen = computed((): string | null => this.onlySession ?? urlQuery.value["open"]?.toLowerCase() ?? null);
  readonly current = computed(() =>
    view.value === "contacts" ? null : (this.conversations.value.get(this.chosen.value ?? "") ?? null),
  );
  readonly liveChats = computed(() => [...this.conversations.value.values()].filter(({ isHeld }) => isHeld));
  readonly order: ReadonlySignal<Order>;
  readonly offered = new Offers();
  readonly offers = this.offered.all;
  readonly lists = new Lists(this);
  readonly bulk: Bulk = new Bulk(() => this.lists.listed.peek());
  readonly visits = new Visits(this);
  /** The recipient in the "New message" dialog; null while the dialog is closed. */
  readonly newMessage = signal<Recipient | null>(null);
  /** The conversations for which a `pull` request is in flight. */
  readonly pulling = signal<ReadonlySet<string>>(new Set());
  private connectedAt = Date.now();
  readonly rechecks = new Rechecks(this);
  private readonly disposers: (() => void)[] = [];

  /** On an embedded desk, the only conversation that can be chosen; otherwise null. */
  readonly onlySession: string | null;

  constructor(me: Me, onlySession: string | null = null) {
    this.onlySession = onlySession;
    this.agent = me.agent;
    this.store = new Store("localStorage", `holdfast.desk.${me.agent}.`);
    this.tab = new Store("sessionStorage", `holdfast.desk.${me.agent}.`);
    this.socket = new StaffSocket(me, {
      store: this.store,
      onFrame: (frame) => this.receive(frame),
      onConnect: () => this.onConnect(),
    });
    const chats = () => this.liveChats.value.map(({ session, facts }) => ({ session, facts: facts.value }));
    this.order = stableOrderSignal(() => sortIntoParts(chats()));
    for (const session of this.tab.get<string[]>("finished") ?? []) this.open(session, "own");
    this.disposers.push(
      effect(() => this.keepFinished(this.order.value.finished)),
      markWhenSeen(this),
      onErased((session) => this.closeErased(session)),
      isFocused.subscribe((focused) => void (focused && this.rechecks.allFinished())),
      // An agent who returns to the window sees "New" above the messages that arrived meanwhile.
      effect(() => {
        if (isFocused.value) untracked(() => this.current.value?.unread.value && this.current.value.markFirstUnread());
      }),
    );
  }

  start(): void {
    this.disposers.push(this.visits.start(), this.rechecks.start(), followShownParts(this.socket));
    this.socket.start();
    if (!this.onlySession) this.disposers.push(this.lists.start());
    // The configuration can change at any time, so fetch it again whenever a conversation is chosen.
    this.disposers.push(this.chosen.subscribe((session) => void (session && loadChoices())));
    scheduleDraftSweep(this.store, () => this.conversations.value.keys());
  }

  stop(): void {
    for (const end of this.disposers) end();
    this.socket.stop();
  }

  /** The current time on the server's clock, in milliseconds. */
  time(): number {
    return clock.now();
  }

  /** Whether incoming events count as new. The server replays old events right after the socket connects. */
  get isSettled(): boolean {
    return Date.now() - this.connectedAt > SETTLE_MS;
  }

  /** Whether the agent would miss offers or messages by leaving the page. */
  get isServing(): boolean {
    const { value: own } = this.agentState;
    return own?.state !== "not_ready" || own.busy > 0 || this.requestedState.value === "ready";
  }

  /** The focused element when the conversation was chosen, or `false` to leave the composer unfocused. */
  private chosenFrom: EventTarget | null | false = false;

  /** Whether to focus the composer. False if the user moved the focus after choosing the conversation. */
  get wantsToWrite(): boolean {
    return this.chosenFrom !== false && (this.chosenFrom === focusedElement || document.activeElement === document.body);
  }

  choose(session: string | null, byUser = true): void {
    // Do not focus the composer on a phone, where the keyboard would cover the customer's message.
    this.chosenFrom = byUser && !isNarrow() && focusedElement;
    const before = this.current.peek();
    batch(() => {
      const shown = {
        open: session ?? "",
        ...(byUser && { item: "" }),
        ...(byUser && view.peek() === "contacts" && { view: "" }),
      };
      if (!this.onlySession) updateQuery(shown, { step: byUser && session !== this.chosen.peek() });
      this.current.value?.markFirstUnread();
    });
    if (before && before.session !== session) this.closeIfParked(before);
    if (session && byUser) void this.rechecks.now(session);
  }

  /** Whether `session` is a live chat that the agent is working on. */
  isActive(session: string): boolean {
    const conversation = this.conversations.value.get(session);
    return !!conversation?.isHeld && isActive(conversation.facts.value);
  }

  /** Takes a conversation from a queue, a workbin or a colleague (`from`), and assigns it to the agent. */
  async pull(session: string, from?: string | null): Promise<void> {
    if (this.pulling.value.has(session)) return;
    this.pulling.value = new Set(this.pulling.value).add(session);
    const shown = this.chosen.peek();
    try {
      await retryStaff("POST /v1/sessions/{session}/pull", { path: { session }, body: { id: uid(), ...(from && { from }) } });
      this.showAssigned(session, shown);
    } catch (problem) {
      this.error.value = problemText(problem);
    } finally {
      this.pulling.value = new Set([...this.pulling.value].filter((other) => other !== session));
      this.lists.refresh();
    }
  }

  /** Adds a newly assigned conversation. Selects it only if the earlier selection (`shown`) is unchanged. */
  showAssigned(session: string, shown = this.chosen.peek()): void {
    this.open(session, "own");
    if (shown === this.chosen.peek()) this.choose(session);
    this.lists.refresh();
  }

  /** Selects a live chat if nothing is selected. Skips inbox items to avoid marking them as read. */
  private chooseLiveChat(session = PARTS.flatMap((part) => this.order.value[part])[0]): void {
    if (session && !this.chosen.value && view.value === "mine" && !isNarrow()) this.choose(session, false);
  }

  accept({ reservation, session }: OfferDetails): void {
    this.offered.end(reservation);
    const { model } = this.open(session, "assigned");
    this.choose(session);
    // Derive the request id from the reservation, so that the server recognizes a retry after a reload.
    model.thread.post({ op: "accept", reservation, id: `accept-${reservation}` });
  }

  decline({ reservation, session }: OfferDetails): void {
    if (this.socket.send({ op: "decline", session, reservation, id: `decline-${reservation}` })) this.offered.end(reservation);
  }

  async setAvailability(state: "ready" | "not_ready", reason = ""): Promise<void> {
    const body = { id: uid(), state, ...(reason ? { reason } : {}) };
    this.requestedState.value = state;
    try {
      await retryStaff("POST /v1/agents/me/state", { body });
    } catch (problem) {
      if (problem instanceof Problem) this.error.value = staffErrorText(problem.details);
    } finally {
      this.requestedState.value = null;
    }
  }

  /** Removes a conversation from the desk, and deletes the conversation's data in the browser. */
  close(session: string, staysChosen = false): void {
    const rest = new Map(this.conversations.value);
    if (rest.get(session)?.source.peek() === "record") rest.get(session)?.model.dispose();
    rest.delete(session);
    batch(() => {
      this.conversations.value = rest;
      if (this.chosen.value !== session || staysChosen) return;
      this.choose(null, false);
      this.chooseLiveChat();
    });
    this.socket.close(session);
  }

  /** Closes an erased conversation. If the agent is viewing it, a notice of the erasure replaces it. */
  private closeErased(session: string): void {
    if (!this.conversations.peek().has(session)) return;
    this.close(session, true);
    if (this.chosen.peek() === session) this.visits.load();
  }

  /** Removes a parked conversation that has no unsent text. The conversation stays in its workbin. */
  private closeIfParked({ session, facts, unsent, model }: Conversation): void {
    const { phase, parked } = facts.peek();
    const isIdle = !unsent && model.thread.outbox.length === 0 && !this.pulling.peek().has(session);
    if (phase === "done" && (parked || this.lists.entryOf(session)?.status === "parked") && isIdle) this.close(session);
  }

  /** Returns a conversation, and adds it to the desk if necessary. Does not change the selection. */
  open(session: string, source: Source): Conversation {
    const known = this.conversations.value.get(session);
    const isOwn = source === "assigned" || source === "own";
    if (known && isOwn && known.source.peek() === "visit") known.source.value = source;
    if (known && (source === "record" || known.source.peek() !== "record")) return known;
    this.visits.released.delete(session);
    const conversation = new Conversation(session, this, source);
    this.conversations.value = new Map(this.conversations.value).set(session, conversation);
    if (source === "assigned") this.watchRejection(conversation);
    return conversation;
  }

  /** If the server rejects the `accept` request, shows the error and removes the empty conversation. */
  private watchRejection({ session, model }: Conversation): void {
    const end = effect(() => {
      const rejected = model.outbox.value.find(({ frame, state }) => frame.op === "accept" && state === "refused");
      if (model.events.value.length === 0 && !rejected) return;
      queueMicrotask(() => {
        end();
        if (!rejected) return;
        this.error.value = staffErrorText(rejected.refusal ?? {});
        model.withdraw(rejected);
        if (model.events.value.length === 0) this.close(session);
      });
    });
  }

  private onConnect(): void {
    this.connectedAt = Date.now();
    this.offered.dropUnconfirmed();
    void catchUp(this);
    const before = new Set(this.conversations.value.keys());
    setTimeout(() => this.settle(before), SETTLE_MS);
  }

  /** Closes each conversation in `before` that got no events on connect, since it is no longer assigned. */
  private settle(before: ReadonlySet<string>): void {
    if (this.socket.state.value !== "connected") return;
    for (const { session, model } of this.liveChats.value) {
      if (before.has(session) && model.thread.seq === 0 && model.thread.outbox.length === 0) this.close(session);
    }
    this.chooseLiveChat();
  }

  private receive(frame: Frame): void {
    // Reload the lists on an alert or a new `busy` count. Parking and resuming change that count.
    if (frame.alert || (frame.agent && frame.agent.busy !== this.agentState.value?.busy)) this.lists.refresh();
    if (frame.offer) this.offered.add(frame.offer);
    else if (frame.offer_ended) this.offered.end(frame.offer_ended.reservation);
    else if (frame.agent) this.agentState.value = frame.agent;
    else if (frame.board) showBoard(this.board, frame.board);
    else if (frame.event && frame.session) {
      const isReleased = this.visits.released.has(frame.session);
      if (isReleased && frame.event.seq > 1) return;
      const conversation = this.open(frame.session, "assigned");
      this.chooseLiveChat(frame.session);
      conversation.model.receive(frame);
    }
  }

  private keepFinished(finished: readonly string[]): void {
    this.tab.set("finished", finished.slice(0, FINISHED_MAX));
    for (const session of finished.slice(FINISHED_MAX))
      if (session !== this.chosen.peek()) queueMicrotask(() => this.close(session));
  }
}
