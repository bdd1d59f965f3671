/** The state of the supervisor's page: the board, monitored conversations and followed agents. */

import { computed, effect, signal } from "@preact/signals";
import type { Board, Frame, Rejection } from "../api/index.ts";
import { isolate } from "../i18n/index.ts";
import { staffErrorText } from "../i18n/staff/errors.ts";
import { updateQuery, urlQuery } from "../staff/address.ts";
import { choices, loadChoices } from "../staff/choices.ts";
import { onErased } from "../staff/erasures.ts";
import { type Me, now, retryStaff, StaffSocket } from "../staff/index.ts";
import { Problem, Store, uid } from "../transport/index.ts";
import { Trends } from "./board/trend.ts";
import { tWatch } from "./i18n.ts";
import { MonitoredChat } from "./monitored/chat.ts";
import type { Mode } from "./monitored/summary.ts";
import { ChatTakeOver } from "./take.ts";

/** The result of the supervisor's last action. */
export interface Feedback {
  text: string;
  isError: boolean;
}

export interface DialogRequest {
  kind: "hand" | "close" | "routing";
  session: string;
  name: string;
  /** The last event that was shown before the dialog covered the conversation. */
  after?: number | undefined;
}

/** The time in which the first events of a conversation arrive. */
const SETTLE_MS = 200;

const store = new Store("sessionStorage", "holdfast.watch.");

export class SupervisorState {
  readonly socket: StaffSocket;
  readonly board = signal<Board | null>(null);
  /** In the order in which they were opened. */
  readonly chats = signal<readonly MonitoredChat[]>([]);
  /** Agents whose conversations are all monitored. */
  readonly followed = signal<readonly string[]>(store.get<string[]>("followed") ?? []);
  readonly feedback = signal<Feedback | null>(null);
  readonly dialog = signal<DialogRequest | null>(null);
  readonly trends = new Trends(store);
  readonly takeOver: ChatTakeOver;
  readonly me: string;
  /** The server's release has no board. */
  readonly isUnsupported = signal(false);
  private stopTrends = () => {};
  private stopErasures = () => {};
  private boardRequestId = "";
  /** The agent of each `follow` request, by request id. */
  private readonly followRequests = new Map<string, string>();

  constructor(user: Me) {
    this.me = user.agent;
    this.socket = new StaffSocket(user, { store, onFrame: (frame) => this.receive(frame), onConnect: () => this.onConnect() });
    this.takeOver = new ChatTakeOver(this);
  }

  start(): void {
    // Samples every minute even without changes, because the trend treats a missing minute as unobserved.
    const minute = computed(() => Math.floor(now.value / 60_000));
    this.stopTrends = effect(() => {
      if (this.board.value) this.trends.add(this.board.value.queues, minute.value * 60_000);
    });
    this.stopErasures = onErased((session) => this.drop(session));
    for (const session of store.get<string[]>("seats") ?? []) this.monitor(session);
    const { monitor: linked } = urlQuery.peek();
    if (linked) {
      this.monitor(linked);
      updateQuery({ monitor: "" });
    }
    this.socket.start();
  }

  stop(): void {
    this.stopTrends();
    this.stopErasures();
    this.socket.stop();
  }

  /** Starts monitoring a conversation silently. */
  monitor(session: string): void {
    if (this.chats.value.some((chat) => chat.session === session)) return;
    const chat = new MonitoredChat(session, { socket: this.socket, store, me: this.me });
    this.setChats([...this.chats.value, chat]);
    // A supervisor who has already joined keeps their mode, so the events must arrive first.
    const stopEffect = effect(() => {
      if (chat.model.events.value.length) setTimeout(() => this.enter(chat, stopEffect), SETTLE_MS);
    });
  }

  private enter(chat: MonitoredChat, stopEffect: () => void, as: Mode = "none"): void {
    stopEffect();
    const { mode, agent, isClosed } = chat.summary.value;
    const isNeeded = mode === "none" && agent !== this.me && !isClosed && this.chats.value.includes(chat);
    if (isNeeded && chat.model.outbox.value.length === 0) chat.join(as === "none" ? "unseen" : as);
  }

  /** Changes the mode. A followed chat becomes the supervisor's own, and stays so after a reconnect. */
  join(chat: MonitoredChat, mode: Exclude<Mode, "none">): void {
    chat.followedAgent = "";
    this.socket.adopt(chat.session);
    this.setChats(this.chats.value);
    chat.join(mode);
  }

  /**
   * Stops monitoring. A supervisor who is assigned to the conversation stays in it, and continues on the
   * desk.
   */
  leave(chat: MonitoredChat): void {
    const { ownParty, agent } = chat.summary.value;
    this.drop(chat.session);
    if (!ownParty || agent === this.me) return;
    // biome-ignore lint/suspicious/noThenProperty: the field name of the API.
    const body = { id: uid(), then: "keep" } as const;
    retryStaff("POST /v1/sessions/{session}/leave", { path: { session: chat.session }, body }).catch(() => null);
  }

  /** Monitors all current and future conversations of an agent. */
  follow(agent: string): void {
    if (this.followed.value.includes(agent)) return;
    this.setFollowed([...this.followed.value, agent]);
    this.requestFollow(agent);
  }

  private requestFollow(agent: string): void {
    const id = uid();
    this.followRequests.set(id, agent);
    this.socket.send({ op: "follow", id, what: `agent:${agent}` });
  }

  unfollow(agent: string): void {
    this.setFollowed(this.followed.value.filter((one) => one !== agent));
    this.socket.send({ op: "unfollow", id: uid(), what: `agent:${agent}` });
    for (const chat of this.chats.value) if (chat.followedAgent === agent) this.drop(chat.session);
  }

  dismissEnded(): void {
    for (const chat of this.chats.value) if (chat.summary.value.isOver) this.drop(chat.session);
  }

  /** Transfers a conversation to a queue or an agent, with an optional note. */
  async transfer(session: string, to: { agent: string } | { queue: string }, name: string, note = ""): Promise<void> {
    await this.report(tWatch("done.handed", { name: isolate(name) }), async () => {
      const path = { session };
      if (note) await retryStaff("POST /v1/sessions/{session}/notes", { path, body: { id: uid(), text: note } });
      await retryStaff("POST /v1/sessions/{session}/transfer", { path, body: { id: uid(), ...to } });
    });
  }

  async close({ session, after }: DialogRequest): Promise<void> {
    const options = { path: { session }, body: { id: uid(), after: after ?? null } };
    await this.report(tWatch("done.closed"), () => retryStaff("POST /v1/sessions/{session}/close", options));
  }

  async setAgentState(agent: string, name: string, state: "ready" | "not_ready"): Promise<void> {
    const options = { path: { agent }, body: { id: uid(), state } };
    await this.report(tWatch(`done.${state}`, { name }), () => retryStaff("POST /v1/agents/{agent}/state", options));
  }

  /** Runs an action and shows its result. */
  async report(successText: string, work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
      this.feedback.value = { text: successText, isError: false };
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.feedback.value = { text: staffErrorText(problem.details), isError: true };
    }
  }

  private onConnect(): void {
    void loadChoices();
    this.boardRequestId = uid();
    this.socket.send({ op: "follow", id: this.boardRequestId, what: "board" });
    this.followRequests.clear();
    for (const agent of this.followed.value) this.requestFollow(agent);
  }

  private receive(frame: Frame): void {
    const { board, followed, refused } = frame;
    if (board) {
      this.board.value = board;
      this.refreshChoices(board);
    }
    if (followed?.over) this.onFollowEnded(followed.session, followed.agent);
    else if (followed && !this.chats.value.some(({ session }) => session === followed.session)) {
      this.setChats([
        ...this.chats.value,
        new MonitoredChat(followed.session, { socket: this.socket, store, me: this.me, followedAgent: followed.agent }),
      ]);
    }
    if (board) this.isUnsupported.value = false;
    else if (refused && refused.id === this.boardRequestId) this.isUnsupported.value = true;
    else if (refused) this.onRejected(refused);
    this.takeOver.receive(frame);
  }

  private onRejected(rejection: Rejection): void {
    const agent = this.followRequests.get(rejection.id ?? "");
    if (agent) this.setFollowed(this.followed.value.filter((one) => one !== agent));
    this.feedback.value = { text: staffErrorText(rejection), isError: true };
  }

  /** An unknown queue was created after the page loaded its choices. */
  private refreshChoices({ queues }: Board): void {
    const names = new Set(choices.value?.queues.map(({ queue }) => queue));
    if (choices.value && queues.some(({ queue }) => !names.has(queue))) void loadChoices();
  }

  /** The agent no longer has the conversation. A closed one stays visible until it is dismissed. */
  private onFollowEnded(session: string, agent: string): void {
    const chat = this.chats.value.find((one) => one.session === session);
    if (!chat || chat.summary.value.isClosed) return;
    if (chat.followedAgent === agent) return this.drop(session);
    // The server has ended the participation that it started, but the supervisor has since adopted the chat.
    const { mode } = chat.summary.value;
    this.socket.rewatch(session);
    setTimeout(() => {
      if (chat.summary.value.mode === "none") this.enter(chat, () => {}, mode);
    }, SETTLE_MS);
  }

  private drop(session: string): void {
    this.socket.close(session);
    this.setChats(this.chats.value.filter((chat) => chat.session !== session));
  }

  private setChats(chats: readonly MonitoredChat[]): void {
    this.chats.value = chats;
    store.set(
      "seats",
      chats.filter(({ followedAgent: followed }) => !followed).map(({ session }) => session),
    );
  }

  private setFollowed(agents: readonly string[]): void {
    this.followed.value = agents;
    store.set("followed", agents);
  }
}
