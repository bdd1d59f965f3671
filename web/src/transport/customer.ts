/**
 * A customer's line to one session: WebSocket first, long poll where a proxy breaks WebSockets. Ordering and repeating are the
 * `Thread`'s, this file only carries.
 */

import { backoff, wait } from "./base.ts";
import type { Ack, Event, Frame, Typing, Write } from "./frames.ts";
import { call, Problem } from "./http.ts";
import { Wire } from "./socket.ts";
import { dispatch, type Thread } from "./thread.ts";

const ROUTES: Record<string, string> = {
  send: "messages",
  notice: "notices",
  typing: "typing",
  data: "data",
  leave: "leave",
  close: "close",
};

export type LineState = "connecting" | "connected" | "reconnecting" | "ended";

export interface CustomerLinkOptions {
  session: string;
  token: string;
  thread: Thread;
  onTyping: (typing: Typing) => void;
  onState: (state: LineState) => void;
  /** The session is over, or this token opens it no longer. */
  onEnd: (why: "over" | "token") => void;
}

interface EventPage {
  events: Event[];
  next: number;
  state: string;
}

/** Connects `thread` to its session and keeps it connected until `stop` or the end of the session. */
export class CustomerLink {
  private readonly options: CustomerLinkOptions;
  private readonly path: string;
  private readonly wire: Wire;
  private polling = false;
  private ended = false;

  constructor(options: CustomerLinkOptions) {
    const { thread, onState, onEnd } = options;
    this.options = options;
    this.path = `v1/sessions/${options.session}`;
    this.wire = new Wire({
      path: () => `${this.path}/ws?from=${thread.resume()}`,
      token: options.token,
      onFrame: (frame) => this.frame(frame),
      onUp: () => {
        this.polling = false;
        onState("connected");
        thread.up();
      },
      onDown: () => {
        thread.down();
        onState("reconnecting");
      },
      onEnd: (code) => onEnd(code === 4001 ? "token" : "over"),
      onLost: (attempt) => this.lost(attempt),
      busy: () => thread.busy,
    });
  }

  start(): void {
    this.options.onState("connecting");
    this.wire.start();
  }

  stop(): void {
    this.ended = true;
    this.polling = false;
    this.wire.stop();
    this.options.thread.down();
  }

  /** The thread begins anew: everything is read again. */
  renew(): void {
    if (this.polling) this.options.thread.up();
    else this.wire.renew();
  }

  /** Asks a silent connection for a sign of life. */
  check(): void {
    this.wire.check();
  }

  /** Carries a thread's write, or a typing sign, which nobody repeats. */
  carry(frame: Write | { op: "typing"; on: boolean; preview?: string }): void {
    if (this.polling) void this.post(frame);
    else this.wire.send(frame);
  }

  private frame(frame: Frame): void {
    if (frame.typing) this.options.onTyping(frame.typing);
    else dispatch(this.options.thread, frame);
  }

  /** After a third failed attempt: is it only the WebSocket that fails, or is the session over for this token? */
  private async lost(attempt: number): Promise<boolean> {
    // While the long poll carries us, a WebSocket that fails once more is no news, and is tried again seldom.
    if (this.polling) return wait(30_000).then(() => true);
    this.options.onState("reconnecting");
    if (attempt < 3 || attempt % 3 !== 0) return true;
    try {
      await this.fetch(0);
    } catch (problem) {
      return !this.refusedForGood(problem);
    }
    void this.poll();
    return true;
  }

  private refusedForGood(problem: unknown): boolean {
    if (!(problem instanceof Problem) || ![401, 403, 404, 410].includes(problem.status)) return false;
    this.stop();
    this.options.onEnd(problem.status === 410 ? "over" : "token");
    return true;
  }

  private async fetch(seconds: number): Promise<EventPage> {
    const { thread, token } = this.options;
    const path = `${this.path}/events?from=${thread.seq}&wait=${seconds}&limit=500`;
    const page = await call<EventPage>("GET", path, { token, limit: (seconds + 10) * 1000 }).catch((problem) => {
      if (problem.code === "rewound") thread.rewind();
      throw problem;
    });
    for (const event of page.events) thread.accept(event);
    return page;
  }

  /** Long poll until a WebSocket opens after all; the wire goes on trying beside it, seldom. */
  private async poll(): Promise<void> {
    const { thread, onState } = this.options;
    this.polling = true;
    onState("connected");
    thread.up();
    for (let attempt = 0; this.polling && !this.ended; ) {
      try {
        await this.fetch(20);
        attempt = 0;
      } catch (problem) {
        if (this.refusedForGood(problem)) return;
        attempt += 1;
        onState("reconnecting");
        await wait(backoff(attempt));
      }
      if (attempt === 0 && this.polling) onState("connected");
    }
  }

  private async post(frame: { op: string; id?: string; [field: string]: unknown }): Promise<void> {
    const { thread, token } = this.options;
    const { op, id, ...rest } = frame;
    const body = op === "typing" ? rest : { id, ...rest };
    try {
      const answer = await call<Ack | null>("POST", `${this.path}/${ROUTES[op]}`, { token, body });
      if (id) thread.answered({ ...answer, id });
    } catch (problem) {
      if (!id || !(problem instanceof Problem)) return;
      const { status, code, message, retry } = problem;
      thread.refused({ ...problem.refusal, id, status, code, detail: message, retry_ms: retry });
    }
  }
}
