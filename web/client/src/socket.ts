/**
 * A reconnecting WebSocket, with short connect timeouts and jitter. When it falls silent, it races a second
 * connection against it, as the `Watchdog` decides.
 */

import type { ClientFrame, Frame } from "../../src/api/index.ts";
import { backoff, listen } from "./base.ts";
import type { Network } from "./http.ts";
import { Watchdog } from "./watchdog.ts";

/** The silence after which a page without unacknowledged writes sends a ping, by its visibility. */
const PING_AFTER_MS = { visible: 1500, hidden: 25_000 };

/**
 * An idle client delays its reconnect, so that active clients do not queue behind the many idle ones when a
 * node fails. Sending a frame reconnects at once.
 */
const IDLE_MS = { after: 15_000, shortest: 500, spread: 2500 };

const OPEN = 1;

export interface SocketOptions {
  network: Network;
  /** Evaluated for each attempt, including a second connection that may never be used. */
  path: () => string;
  /** A function is evaluated for each attempt, for tokens that are renewed. */
  token: string | (() => string);
  onFrame: (frame: Frame) => void;
  /** Also called after a move to a second connection, directly after `onDisconnect`. */
  onConnect: () => void;
  onDisconnect: () => void;
  /** The server closed it permanently: 4001 for the token, 4002 for the session. */
  onEnd: (code: number) => void;
  /** Called after each failed attempt; false stops reconnecting. */
  onLost?: (attempt: number) => boolean | Promise<boolean>;
  /** Whether a write is unacknowledged, so that a move to another node can wait for it. */
  busy: () => boolean;
  /** Replaces the silence after which a visible page sends a ping. */
  pingAfterMs?: number;
}

type Timer = ReturnType<typeof setTimeout>;

export class ReconnectingSocket {
  /** By the local clock, in milliseconds. */
  lastReceivedAt = 0;
  readonly watchdog = new Watchdog(Math.random());
  private readonly options: SocketOptions;
  private socket: WebSocket | null = null;
  /** Still connecting, while `socket` is open but silent. */
  private standby: WebSocket | null = null;
  private opened = false;
  private stopped = false;
  private attempt = 0;
  private stopListening?: () => void;
  private lastActiveAt = Date.now();
  /** The connect timeout, and then the watchdog's next check. */
  private timer: Timer | undefined;
  private retryTimer: Timer | null = null;

  constructor(options: SocketOptions) {
    this.options = options;
  }

  start(): void {
    this.stopListening = listen(["online", "visibilitychange"], () => this.isActive && this.probe());
    this.connect();
  }

  stop(): void {
    this.stopListening?.();
    if (this.retryTimer) clearTimeout(this.retryTimer);
    this.retryTimer = null;
    this.stopped = true;
    this.closeSocket();
  }

  get open(): boolean {
    return this.socket?.readyState === OPEN && this.opened;
  }

  send(frame: ClientFrame): boolean {
    if (frame.op !== "ping") this.lastActiveAt = Date.now();
    if (!this.open) {
      if (this.retryTimer) this.connect();
      return false;
    }
    this.socket?.send(JSON.stringify(frame));
    if ("id" in frame) {
      this.watchdog.written(performance.now());
      this.schedule();
    }
    return true;
  }

  /** Checks the connection without waiting for silence, or connects at once if a retry is scheduled. */
  probe(): void {
    if (this.retryTimer) this.connect();
    else if (this.opened) this.check(0);
  }

  /** Opens a new connection, which resumes at the page's current position. */
  reconnect(): void {
    if (this.socket) void this.drop();
  }

  /** Replaces the connection at once, because its path has changed. */
  move(): void {
    if (this.socket) this.migrate(this.socket, 0);
  }

  private get isActive(): boolean {
    return this.options.network.isActive ?? !globalThis.document?.hidden;
  }

  private get pingAfter(): number {
    return !this.isActive ? PING_AFTER_MS.hidden : (this.options.pingAfterMs ?? PING_AFTER_MS.visible);
  }

  private schedule(): void {
    clearTimeout(this.timer);
    if (this.opened)
      this.timer = setTimeout(() => this.check(this.pingAfter), this.watchdog.dueAt(this.pingAfter) - performance.now());
  }

  private check(pingAfterMs: number): void {
    const action = this.watchdog.poll(pingAfterMs, performance.now());
    if (action === "ping") this.send({ op: "ping" });
    if (action === "lost") void this.drop();
    if (action === "second") {
      this.closeStandby();
      this.options.network.turn += 1;
      this.standby = this.createSocket();
    }
    this.schedule();
  }

  /** The socket replaces the current one when it opens. */
  private createSocket(): WebSocket {
    const began = performance.now();
    const { token, network, path } = this.options;
    const url = network.url(`/${path()}`).replace(/^http/, "ws");
    const protocols = ["holdfast.v1", `bearer.${typeof token === "string" ? token : token()}`];
    const socket = new (network.options.WebSocket ?? WebSocket)(url, protocols) as WebSocket;
    // `onclose` follows. Node's `ws` throws an error that has no listener.
    socket.onerror = () => {};
    socket.onopen = () => this.onOpen(socket, began);
    return socket;
  }

  private connect(): void {
    if (this.retryTimer) clearTimeout(this.retryTimer);
    this.retryTimer = null;
    this.socket = this.createSocket();
    this.socket.onclose = ({ code }) => void this.drop(code);
    // One second detects a dead node quickly. A slow network gets longer after two failures.
    const timeout = Math.min(8000, 1000 * 2 ** Math.max(0, this.attempt - 1));
    this.timer = setTimeout(() => void this.drop(), timeout);
  }

  private receive(socket: WebSocket, frame: Frame): void {
    this.lastReceivedAt = Date.now();
    this.watchdog.received(frame, performance.now());
    this.closeStandby();
    this.schedule();
    // In a large center the board changes every second, also on an idle desk.
    if (!frame.pong && !("board" in frame)) this.lastActiveAt = this.lastReceivedAt;
    if (frame.resume) this.migrate(socket, Date.now() + frame.resume.within_ms / 2);
    else this.options.onFrame(frame);
  }

  /** The node is about to stop: moves to another one as soon as all writes are acknowledged. */
  private migrate(socket: WebSocket, until: number): void {
    if (this.socket !== socket) return;
    if (this.options.busy() && Date.now() < until) {
      setTimeout(() => this.migrate(socket, until), 20);
      return;
    }
    this.closeSocket();
    this.options.network.turn += 1;
    this.options.onDisconnect();
    this.connect();
  }

  private onOpen(socket: WebSocket, began: number): void {
    if (socket === this.standby) {
      this.standby = null;
      this.closeSocket();
      this.options.onDisconnect();
    }
    this.socket = socket;
    socket.onmessage = ({ data }) => this.receive(socket, JSON.parse(data));
    socket.onclose = ({ code }) => void this.drop(code);
    this.attempt = 0;
    this.lastReceivedAt = Date.now();
    this.opened = true;
    this.watchdog.connected(began, performance.now());
    this.schedule();
    this.options.onConnect();
  }

  private closeStandby(): void {
    this.standby?.close();
    this.standby = null;
  }

  private closeSocket(): void {
    clearTimeout(this.timer);
    this.closeStandby();
    const socket = this.socket;
    this.socket = null;
    this.opened = false;
    if (!socket) return;
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
  }

  private idleDelay(): number {
    const isIdle = this.attempt === 1 && Date.now() - this.lastActiveAt > IDLE_MS.after;
    return isIdle ? IDLE_MS.shortest + Math.random() * IDLE_MS.spread : 0;
  }

  private async drop(code?: number): Promise<void> {
    const wasOpen = this.opened;
    const isUrgent = wasOpen && this.options.busy() && this.watchdog.spend(performance.now());
    this.closeSocket();
    if (wasOpen) this.options.onDisconnect();
    if (code === 4001 || code === 4002) {
      this.stop();
      return this.options.onEnd(code);
    }
    this.attempt += 1;
    this.options.network.turn += 1;
    const shouldRetry = await (this.options.onLost?.(this.attempt) ?? true);
    if (!shouldRetry || this.stopped || this.socket || this.retryTimer) return;
    // Most losses are one dead node behind a load balancer, so an unacknowledged write does not wait.
    if (isUrgent) this.connect();
    else this.retryTimer = setTimeout(() => this.connect(), backoff(this.attempt) + this.idleDelay());
  }
}
