/**
 * The single socket of a staff page. It reconnects, carries all open conversations and renews the token.
 * Other frames go to the page.
 */

import { signal } from "@preact/signals";
import type { ErrorCode, Frame, StaffClientFrame } from "../api/index.ts";
import type { ConversationModel, ModelOptions } from "../conversation/model.ts";
import { StaffConversationModel } from "../conversation/staffModel.ts";
import { type ConnectionState, network, Problem, ReconnectingSocket, type Store, wait } from "../transport/index.ts";
import { checkStoredText, forgetErased } from "./erasures.ts";
import { callStaff, endSignIn, type Me, me, setSignedIn, tokenChanges } from "./me.ts";

export interface StaffSocketOptions {
  /** Holds the outboxes of the conversations. */
  store: Store;
  /**
   * Receives frames that no open conversation handles: offers, agent state, the board, other conversations.
   */
  onFrame: (frame: Frame) => void;
  /** Called on every connection, after its `watch` frames were sent. */
  onConnect?: () => void;
}

/** How long before expiry a token is renewed, and the delay after a failed renewal. */
const RENEW_MS = { before: 30 * 60_000, retry: 60_000 };
/** Shorter than a customer's, because several customers wait while an agent listens to a hung node. */
const PING_AFTER_MS = 1000;
/** The limit of `setTimeout`. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

export class StaffSocket {
  readonly state = signal<ConnectionState>("connecting");
  /** The open conversations, by session. */
  readonly models = signal<ReadonlyMap<string, ConversationModel>>(new Map());
  private readonly options: StaffSocketOptions;
  private readonly user: Me;
  private socket: ReconnectingSocket;
  private renewTimer: ReturnType<typeof setTimeout> | undefined;
  private tokenChangesAtConnect: number;
  /** The same for the latest attempt, which may be a second connection that is never used. */
  private tokenChangesAtAttempt = 0;
  /** Conversations that the server streams unrequested on every connection. */
  private readonly resumedByServer = new Set<string>();
  /** Conversations that the server is streaming but that are not open here. */
  private readonly unopened = new Set<string>();

  constructor(user: Me, options: StaffSocketOptions) {
    this.options = options;
    this.user = user;
    this.tokenChangesAtConnect = tokenChanges.done;
    this.socket = this.createSocket();
  }

  private createSocket(): ReconnectingSocket {
    return new ReconnectingSocket({
      network,
      path: () => `v1/agents/me/ws?watches=${this.models.value.size - this.resumedByServer.size}`,
      token: () => {
        this.tokenChangesAtAttempt = tokenChanges.done;
        return me.value?.token ?? this.user.token;
      },
      onFrame: (frame) => this.receive(frame),
      onConnect: () => this.onConnect(),
      onDisconnect: () => {
        for (const model of this.models.value.values()) model.thread.disconnected();
        this.state.value = "reconnecting";
      },
      onEnd: () => this.end("token_expired"),
      onLost: (attempt) => this.isStillSignedIn(attempt),
      busy: () => [...this.models.value.values()].some((model) => model.thread.busy),
      pingAfterMs: PING_AFTER_MS,
    });
  }

  start(): void {
    this.socket.start();
    this.scheduleRenewal();
    void checkStoredText();
  }

  stop(): void {
    clearTimeout(this.renewTimer);
    this.socket.stop();
    for (const model of this.models.value.values()) model.thread.disconnected();
    this.state.value = "ended";
  }

  /** By the local clock, in milliseconds. */
  get lastReceivedAt(): number {
    return this.socket.lastReceivedAt;
  }

  send(frame: StaffClientFrame): boolean {
    return this.socket.send(frame);
  }

  /** Pings the server, or connects at once if a retry is scheduled. */
  probe(): void {
    this.socket.probe();
  }

  /**
   * Opens a conversation unless it is open. `serverStarts`: it is or will be assigned to this agent, so the
   * server streams it unrequested; a `watch` would be rejected or delay the acknowledgement. `serverResumes`:
   * it belongs to a followed agent, so the server does that on every connection and it is never requested.
   */
  open(
    session: string,
    {
      serverStarts,
      serverResumes,
      ...more
    }: Pick<ModelOptions, "onEvent"> & { serverStarts?: boolean; serverResumes?: boolean } = {},
  ): ConversationModel {
    const known = this.models.value.get(session);
    if (known) return known;
    const model = new StaffConversationModel({
      session,
      store: this.options.store,
      isMe: (party) => party.agent === me.value?.agent,
      token: () => me.peek()?.token ?? "",
      transmit: (frame) => void this.socket.send({ ...frame, session }),
      reconnect: () => this.socket.reconnect(),
      probe: () => this.socket.probe(),
      ...more,
    });
    this.models.value = new Map(this.models.value).set(session, model);
    if (serverResumes) this.resumedByServer.add(session);
    // Restarts the stream, so that it begins at the first event.
    if (this.unopened.delete(session) && !serverStarts && !serverResumes) this.socket.send({ op: "unwatch", session });
    if (
      serverStarts || serverResumes ? this.socket.open : this.socket.send({ op: "watch", session, from: model.thread.resume() })
    )
      model.thread.connected();
    return model;
  }

  /** From now on, the page requests this conversation itself after a reconnect. */
  adopt(session: string): void {
    this.resumedByServer.delete(session);
  }

  /** Requests a conversation again after the server has ended its stream. */
  rewatch(session: string): void {
    const model = this.models.value.get(session);
    if (model && this.socket.send({ op: "watch", session, from: model.thread.resume() })) model.thread.connected();
  }

  /** Closes a conversation and deletes its browser storage. */
  close(session: string): void {
    const model = this.models.value.get(session);
    if (!model) return;
    this.socket.send({ op: "unwatch", session });
    this.resumedByServer.delete(session);
    model.dispose();
    const rest = new Map(this.models.value);
    rest.delete(session);
    this.models.value = rest;
  }

  private onConnect(): void {
    this.tokenChangesAtConnect = this.tokenChangesAtAttempt;
    this.unopened.clear();
    this.state.value = "connected";
    // Exactly as many as the URL announced, with no other frame in between.
    for (const { session, thread } of this.models.value.values()) {
      if (!this.resumedByServer.has(session)) this.socket.send({ op: "watch", session, from: thread.resume() });
    }
    for (const { thread } of this.models.value.values()) thread.connected();
    this.options.onConnect?.();
  }

  private receive(frame: Frame): void {
    if (frame.token && me.value?.agent === this.user.agent) {
      setSignedIn({ ...me.value, ...frame.token });
      this.scheduleRenewal();
    }
    const session = frame.session ?? frame.ack?.session ?? frame.refused?.session;
    const model = session ? this.models.value.get(session) : undefined;
    if (session && frame.refused?.code === "session_erased") forgetErased(session);
    else if (model?.receive(frame)) return;
    if (session && frame.event) this.unopened.add(session);
    this.options.onFrame(frame);
  }

  /** A WebSocket that is rejected for its token gives no reason, but an HTTP request does. */
  private async isStillSignedIn(attempt: number): Promise<boolean> {
    this.state.value = "reconnecting";
    if (attempt % 3 !== 0) return true;
    try {
      await callStaff("GET /v1/agents/me", {});
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.status !== 401) return true;
      this.end(problem.code);
      return false;
    }
    return true;
  }

  private end(errorCode?: ErrorCode): void {
    if (tokenChanges.pending) {
      void tokenChanges.pending.then(() => this.state.peek() !== "ended" && this.end(errorCode));
    } else if (tokenChanges.done !== this.tokenChangesAtConnect) {
      this.tokenChangesAtConnect = tokenChanges.done;
      this.socket.stop();
      this.socket = this.createSocket();
      this.start();
    } else {
      this.stop();
      endSignIn(errorCode);
    }
  }

  /** If the server issues no new token, the old one simply expires. */
  private scheduleRenewal(): void {
    clearTimeout(this.renewTimer);
    const expiresAt = Date.parse(me.value?.expires_at ?? "");
    if (Number.isNaN(expiresAt)) return;
    const left = expiresAt - Date.now();
    const delay = Math.min(MAX_TIMEOUT_MS, Math.max(0, left - Math.min(RENEW_MS.before, left / 2)));
    this.renewTimer = setTimeout(() => void this.renew(), delay);
  }

  private async renew(): Promise<void> {
    const { value } = me;
    if (!value) return;
    try {
      const renewed = await callStaff("POST /v1/agents/me/token", { body: {} });
      // Another tab may have signed out or switched the account meanwhile.
      if (me.peek() === value) setSignedIn({ ...value, ...renewed });
    } catch (problem) {
      if (!(problem instanceof Problem) || !problem.retryable) return;
      await wait(RENEW_MS.retry);
    }
    this.scheduleRenewal();
  }
}
