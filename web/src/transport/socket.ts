/** A WebSocket that comes back: short connect limits, jitter, and a ping before a silence is believed. */

import { backoff, base } from "./base.ts";
import type { Frame } from "./frames.ts";

/** Milliseconds of silence after which a connection is asked for a sign of life: while somebody looks at the page, and else. */
const SILENCE = { visible: 1500, hidden: 25_000 };
/** How long the answer may take; twice as long each time that it was too long, for networks that are slow. */
const ANSWER = { first: 2000, longest: 16_000 };

/**
 * Where nothing was said for a while, others come back first after a loss: when a node dies, those who talk must not stand in a
 * line with the many who do not. Whoever begins to say something comes back at once.
 */
const QUIET = { after: 15_000, longest: 3000 };

export interface WireOptions {
  /** The address, asked for anew for each attempt. */
  path: () => string;
  /** Asked for anew for each attempt, where it is renewed meanwhile. */
  token: string | (() => string);
  onFrame: (frame: Frame) => void;
  onUp: () => void;
  onDown: () => void;
  /** The server ended it for good: 4001 the token, 4002 the session. */
  onEnd: (code: number) => void;
  /** An attempt was lost; false ends the trying. */
  onLost?: (attempt: number) => boolean | Promise<boolean>;
  /** Whether a write has no answer yet, so that a change of nodes can wait for it. */
  busy?: () => boolean;
}

type Timer = ReturnType<typeof setTimeout>;

export class Wire {
  /** When the server was heard last, in milliseconds of our clock: "current as of". */
  heard = 0;
  private readonly options: WireOptions;
  private socket: WebSocket | null = null;
  private greeted = false;
  private ended = false;
  private attempt = 0;
  private said = Date.now();
  private asked = 0;
  private answer = ANSWER.first;
  private beat: Timer | undefined;
  private limit: Timer | undefined;
  private again: Timer | null = null;

  constructor(options: WireOptions) {
    this.options = options;
  }

  start(): void {
    window.addEventListener("online", this.wake);
    document.addEventListener("visibilitychange", this.wake);
    this.beat = setInterval(() => {
      if (this.open && !this.asked && Date.now() - this.heard > SILENCE[document.visibilityState]) this.check();
    }, 500);
    this.connect();
  }

  stop(): void {
    window.removeEventListener("online", this.wake);
    document.removeEventListener("visibilitychange", this.wake);
    clearInterval(this.beat);
    if (this.again) clearTimeout(this.again);
    this.ended = true;
    this.forget();
  }

  get open(): boolean {
    return this.socket?.readyState === WebSocket.OPEN && this.greeted;
  }

  send(frame: { op: string; [field: string]: unknown }): boolean {
    if (frame.op !== "ping") this.said = Date.now();
    if (!this.open) {
      if (this.again) this.connect();
      return false;
    }
    this.socket?.send(JSON.stringify(frame));
    return true;
  }

  /** Asks a silent connection for a sign of life, and waits for a moment. */
  check(): void {
    if (this.again) return this.connect();
    if (!this.open) return;
    const asked = Date.now();
    const socket = this.socket;
    this.asked = asked;
    this.send({ op: "ping" });
    setTimeout(() => {
      this.asked = 0;
      if (this.socket !== socket || this.heard >= asked) return;
      this.answer = Math.min(ANSWER.longest, this.answer * 2);
      void this.drop();
    }, this.answer);
  }

  /** Connects anew, so that everything is read from where the page is now. */
  renew(): void {
    if (this.socket) void this.drop();
  }

  private readonly wake = (): void => {
    if (document.visibilityState === "visible") this.check();
  };

  private connect(): void {
    if (this.again) clearTimeout(this.again);
    this.again = null;
    const url = new URL(this.options.path(), base);
    url.protocol = url.protocol.replace("http", "ws");
    const { token } = this.options;
    const socket = new WebSocket(url, ["holdfast.v1", `bearer.${typeof token === "string" ? token : token()}`]);
    this.socket = socket;
    this.greeted = false;
    // One second finds a dead node fast; a slow network gets more after it has failed twice.
    const patience = Math.min(8000, 1000 * 2 ** Math.max(0, this.attempt - 1));
    this.limit = setTimeout(() => void this.drop(), patience);
    socket.onopen = () => this.up();
    socket.onmessage = ({ data }) => this.hear(socket, JSON.parse(data));
    socket.onclose = ({ code }) => void this.drop(code);
  }

  private hear(socket: WebSocket, frame: Frame): void {
    this.heard = Date.now();
    // A network that is quick again is given no more time than before.
    if (this.asked && this.heard - this.asked < ANSWER.first) this.answer = ANSWER.first;
    if (!frame.pong) this.said = this.heard;
    if (frame.resume) this.move(socket, Date.now() + frame.resume.within_ms / 2);
    else this.options.onFrame(frame);
  }

  /** The node is about to stop: another one goes on, as soon as nothing is unanswered here. */
  private move(socket: WebSocket, until: number): void {
    if (this.socket !== socket) return;
    if (this.isBusy() && Date.now() < until) {
      setTimeout(() => this.move(socket, until), 20);
      return;
    }
    this.forget();
    this.options.onDown();
    this.connect();
  }

  private up(): void {
    clearTimeout(this.limit);
    this.attempt = 0;
    this.heard = Date.now();
    this.greeted = true;
    this.options.onUp();
  }

  private forget(): void {
    clearTimeout(this.limit);
    const socket = this.socket;
    this.socket = null;
    if (!socket) return;
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
  }

  private isBusy(): boolean {
    return this.options.busy?.() ?? false;
  }

  /** How long a first attempt waits for those who have something to say. */
  private leisure(): number {
    const isQuiet = this.attempt === 1 && !this.isBusy() && Date.now() - this.said > QUIET.after;
    return isQuiet ? Math.random() * QUIET.longest : 0;
  }

  private async drop(code?: number): Promise<void> {
    const wasUp = this.greeted;
    this.forget();
    this.greeted = false;
    if (wasUp) this.options.onDown();
    if (code === 4001 || code === 4002) {
      this.stop();
      return this.options.onEnd(code);
    }
    this.attempt += 1;
    // The first attempt after a loss is nearly immediate: most losses are one dead node behind a balancer.
    const goesOn = await (this.options.onLost?.(this.attempt) ?? true);
    if (!goesOn || this.ended || this.socket || this.again) return;
    this.again = setTimeout(() => this.connect(), backoff(this.attempt) + this.leisure());
  }
}
