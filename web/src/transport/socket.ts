/** A reconnecting WebSocket, with short connect timeouts, jitter, and pings to detect a dead connection. */

import type { ClientFrame, Frame } from "../api/index.ts";
import { backoff, base } from "./base.ts";

/** The silence after which a ping is sent, by page visibility. */
const PING_AFTER_MS = { visible: 1500, hidden: 25_000 };
/** Doubles after each timeout, for slow networks. */
const PONG_TIMEOUT_MS = { first: 2000, longest: 16_000 };

/**
 * An idle client delays its reconnect, so that active clients do not queue behind the many idle ones when a
 * node fails. Sending a frame reconnects at once.
 */
const IDLE_MS = { after: 15_000, longest: 3000 };

export interface SocketOptions {
  /** Evaluated for each attempt. */
  path: () => string;
  /** A function is evaluated for each attempt, for tokens that are renewed. */
  token: string | (() => string);
  onFrame: (frame: Frame) => void;
  onConnect: () => void;
  onDisconnect: () => void;
  /** The server closed it permanently: 4001 for the token, 4002 for the session. */
  onEnd: (code: number) => void;
  /** Called after each failed attempt; false stops reconnecting. */
  onLost?: (attempt: number) => boolean | Promise<boolean>;
  /** Whether a write is unacknowledged, so that a move to another node can wait for it. */
  busy?: () => boolean;
}

type Timer = ReturnType<typeof setTimeout>;

export class ReconnectingSocket {
  /** By the local clock, in milliseconds. */
  lastReceivedAt = 0;
  private readonly options: SocketOptions;
  private socket: WebSocket | null = null;
  private opened = false;
  private stopped = false;
  private attempt = 0;
  private lastActiveAt = Date.now();
  private pingSentAt = 0;
  private pongTimeout = PONG_TIMEOUT_MS.first;
  private pingTimer: Timer | undefined;
  private connectTimer: Timer | undefined;
  private retryTimer: Timer | null = null;

  constructor(options: SocketOptions) {
    this.options = options;
  }

  start(): void {
    window.addEventListener("online", this.wake);
    document.addEventListener("visibilitychange", this.wake);
    this.pingTimer = setInterval(() => {
      if (this.open && !this.pingSentAt && Date.now() - this.lastReceivedAt > PING_AFTER_MS[document.visibilityState])
        this.probe();
    }, 500);
    this.connect();
  }

  stop(): void {
    window.removeEventListener("online", this.wake);
    document.removeEventListener("visibilitychange", this.wake);
    clearInterval(this.pingTimer);
    if (this.retryTimer) clearTimeout(this.retryTimer);
    this.stopped = true;
    this.closeSocket();
  }

  get open(): boolean {
    return this.socket?.readyState === WebSocket.OPEN && this.opened;
  }

  send(frame: ClientFrame): boolean {
    if (frame.op !== "ping") this.lastActiveAt = Date.now();
    if (!this.open) {
      if (this.retryTimer) this.connect();
      return false;
    }
    this.socket?.send(JSON.stringify(frame));
    return true;
  }

  /** Sends a ping, and drops the connection unless a frame arrives in time. */
  probe(): void {
    if (this.retryTimer) return this.connect();
    if (!this.open) return;
    const sentAt = Date.now();
    const socket = this.socket;
    this.pingSentAt = sentAt;
    this.send({ op: "ping" });
    setTimeout(() => {
      this.pingSentAt = 0;
      if (this.socket !== socket || this.lastReceivedAt >= sentAt) return;
      this.pongTimeout = Math.min(PONG_TIMEOUT_MS.longest, this.pongTimeout * 2);
      void this.drop();
    }, this.pongTimeout);
  }

  /** Opens a new connection, which resumes at the page's current position. */
  reconnect(): void {
    if (this.socket) void this.drop();
  }

  private readonly wake = (): void => {
    if (document.visibilityState === "visible") this.probe();
  };

  private connect(): void {
    if (this.retryTimer) clearTimeout(this.retryTimer);
    this.retryTimer = null;
    const url = new URL(this.options.path(), base);
    url.protocol = url.protocol.replace("http", "ws");
    const { token } = this.options;
    const socket = new WebSocket(url, ["holdfast.v1", `bearer.${typeof token === "string" ? token : token()}`]);
    this.socket = socket;
    this.opened = false;
    // One second detects a dead node quickly. A slow network gets longer after two failures.
    const timeout = Math.min(8000, 1000 * 2 ** Math.max(0, this.attempt - 1));
    this.connectTimer = setTimeout(() => void this.drop(), timeout);
    socket.onopen = () => this.onOpen();
    socket.onmessage = ({ data }) => this.receive(socket, JSON.parse(data));
    socket.onclose = ({ code }) => void this.drop(code);
  }

  private receive(socket: WebSocket, frame: Frame): void {
    this.lastReceivedAt = Date.now();
    // A fast response resets the timeout.
    if (this.pingSentAt && this.lastReceivedAt - this.pingSentAt < PONG_TIMEOUT_MS.first)
      this.pongTimeout = PONG_TIMEOUT_MS.first;
    if (!frame.pong) this.lastActiveAt = this.lastReceivedAt;
    if (frame.resume) this.migrate(socket, Date.now() + frame.resume.within_ms / 2);
    else this.options.onFrame(frame);
  }

  /** The node is about to stop: moves to another one as soon as all writes are acknowledged. */
  private migrate(socket: WebSocket, until: number): void {
    if (this.socket !== socket) return;
    if (this.isBusy() && Date.now() < until) {
      setTimeout(() => this.migrate(socket, until), 20);
      return;
    }
    this.closeSocket();
    this.options.onDisconnect();
    this.connect();
  }

  private onOpen(): void {
    clearTimeout(this.connectTimer);
    this.attempt = 0;
    this.lastReceivedAt = Date.now();
    this.opened = true;
    this.options.onConnect();
  }

  private closeSocket(): void {
    clearTimeout(this.connectTimer);
    const socket = this.socket;
    this.socket = null;
    if (!socket) return;
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
  }

  private isBusy(): boolean {
    return this.options.busy?.() ?? false;
  }

  private idleDelay(): number {
    const isIdle = this.attempt === 1 && !this.isBusy() && Date.now() - this.lastActiveAt > IDLE_MS.after;
    return isIdle ? Math.random() * IDLE_MS.longest : 0;
  }

  private async drop(code?: number): Promise<void> {
    const wasOpen = this.opened;
    this.closeSocket();
    this.opened = false;
    if (wasOpen) this.options.onDisconnect();
    if (code === 4001 || code === 4002) {
      this.stop();
      return this.options.onEnd(code);
    }
    this.attempt += 1;
    // The first retry is almost immediate: most losses are one dead node behind a load balancer.
    const shouldRetry = await (this.options.onLost?.(this.attempt) ?? true);
    if (!shouldRetry || this.stopped || this.socket || this.retryTimer) return;
    this.retryTimer = setTimeout(() => this.connect(), backoff(this.attempt) + this.idleDelay());
  }
}
