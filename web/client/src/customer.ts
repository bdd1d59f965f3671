/**
 * A customer's connection to one session: a WebSocket, or long polling where a proxy breaks WebSockets.
 * Ordering and retries are left to the `Thread`.
 */

import type { CustomerClientFrame, Frame, Operation, Route, TypingIndicator, Written } from "../../src/api/index.ts";
import { backoff, wait } from "./base.ts";
import { hedged } from "./hedge.ts";
import { type Network, Problem } from "./http.ts";
import { ReconnectingSocket } from "./socket.ts";
import { dispatch, type Thread } from "./thread.ts";

/** The route of each operation, for long polling. */
const ROUTES: Record<string, Route<"public">> = {
  send: "POST /v1/sessions/{session}/messages",
  notice: "POST /v1/sessions/{session}/notices",
  typing: "POST /v1/sessions/{session}/typing",
  data: "POST /v1/sessions/{session}/data",
  leave: "POST /v1/sessions/{session}/leave",
  close: "POST /v1/sessions/{session}/close",
} satisfies Record<Exclude<CustomerClientFrame["op"], "ping">, Route<"public">>;

/** Short enough to leave a hung node within 15 seconds. */
const POLL = { waitSeconds: 5, timeoutMs: 8000 };

export type ConnectionState = "connecting" | "connected" | "reconnecting" | "ended";

export interface CustomerConnectionOptions {
  session: string;
  token: () => string;
  network: Network;
  thread: Thread;
  onTyping: (typing: TypingIndicator) => void;
  onState: (state: ConnectionState) => void;
  /** The session has ended, or the token is no longer valid for it. */
  onEnd: (reason: "over" | "token") => void;
}

/** Connects `thread` to its session and keeps it connected until `stop` or the end of the session. */
export class CustomerConnection {
  private readonly options: CustomerConnectionOptions;
  private readonly socket: ReconnectingSocket;
  private polling = false;
  /** The number of the latest polling loop. Earlier ones end. */
  private pollLoop = 0;
  private stopped = false;
  /** Whether the latest socket is for the background. */
  private wasBackground = false;

  constructor(options: CustomerConnectionOptions) {
    const { thread, onState, onEnd } = options;
    this.options = options;
    this.socket = new ReconnectingSocket({
      path: () => {
        this.wasBackground = this.isBackground;
        return `v1/sessions/${options.session}/ws?from=${thread.from}${this.wasBackground ? "&background=true" : ""}`;
      },
      token: options.token,
      network: options.network,
      onFrame: (frame) => this.receive(frame),
      onConnect: () => {
        this.polling = false;
        thread.resume();
        onState("connected");
        thread.connected();
      },
      onDisconnect: () => {
        thread.disconnected();
        // The customer should not notice a move to or from the background.
        if (!this.hasMoved) onState("reconnecting");
      },
      onEnd: (code) => onEnd(code === 4001 ? "token" : "over"),
      onLost: (attempt) => this.onLost(attempt),
      busy: () => thread.busy,
    });
  }

  start(): void {
    this.options.onState("connecting");
    this.socket.start();
  }

  stop(): void {
    this.stopped = true;
    this.polling = false;
    this.socket.stop();
    this.options.thread.disconnected();
  }

  /** Reconnects after the thread was rewound, so that all events are read again. */
  reconnect(): void {
    if (this.polling) this.options.thread.connected();
    else this.socket.reconnect();
  }

  probe(): void {
    this.socket.probe();
  }

  checkBackground(): void {
    if (this.hasMoved && !this.polling) this.socket.move();
  }

  private get isBackground(): boolean {
    return !!this.options.network.options.isBackground?.();
  }

  private get hasMoved(): boolean {
    return this.isBackground !== this.wasBackground;
  }

  /** Sends a write of the thread, or a typing notification, which is never retried. */
  transmit(frame: Operation): void {
    if (this.polling) void this.post(frame);
    else this.socket.send(frame);
  }

  private receive(frame: Frame): void {
    if (frame.typing) this.options.onTyping(frame.typing);
    else dispatch(this.options.thread, frame);
  }

  /**
   * After every third failure, checks over HTTP whether only WebSockets fail or the session is inaccessible.
   */
  private async onLost(attempt: number): Promise<boolean> {
    // While polling works, another WebSocket failure is expected, so it is retried rarely.
    if (this.polling) return wait(30_000).then(() => true);
    this.options.onState("reconnecting");
    if (attempt < 3 || attempt % 3 !== 0) return true;
    try {
      await this.fetch(0);
    } catch (problem) {
      return !this.stopIfFatal(problem);
    }
    if (!this.stopped) void this.poll();
    return true;
  }

  private stopIfFatal(problem: unknown): boolean {
    if (!(problem instanceof Problem) || ![401, 403, 404, 410].includes(problem.status)) return false;
    this.stop();
    this.options.onEnd(problem.status === 410 ? "over" : "token");
    return true;
  }

  /** Reads one page, waiting up to `seconds` for it. */
  async fetch(seconds: number): Promise<void> {
    const { session, thread, token, network } = this.options;
    const query = { from: thread.seq, wait: seconds, limit: 500, background: this.isBackground || undefined };
    const options = { token: token(), path: { session }, query, timeoutMs: seconds ? POLL.timeoutMs : undefined };
    const send = () => network.call("GET /v1/sessions/{session}/events", options);
    // After a failure, other pooled connections may lead to the same hung node.
    const page = await (seconds ? send : hedged(send, () => network.turn++))().catch((problem) => {
      if (problem.code === "rewound") thread.rewind();
      throw problem;
    });
    for (const event of page.events) thread.accept(event);
  }

  /** Polls until a WebSocket opens. The socket keeps retrying in the background. */
  private async poll(): Promise<void> {
    const { thread, onState } = this.options;
    const loop = ++this.pollLoop;
    this.polling = true;
    onState("connected");
    thread.connected();
    for (let attempt = 0; this.polling && !this.stopped && loop === this.pollLoop;) {
      try {
        await this.fetch(attempt ? 0 : POLL.waitSeconds);
        attempt = 0;
      } catch (problem) {
        if (this.stopIfFatal(problem)) return;
        if (loop !== this.pollLoop) return;
        attempt += 1;
        onState("reconnecting");
        await wait(backoff(attempt));
      }
      if (attempt === 0 && this.polling) onState("connected");
    }
  }

  /** A request cannot be pinged, so a write without a response is sent once more, on another connection. */
  private async post(frame: Operation & { id?: string }, isRetry = false): Promise<void> {
    const { session, thread, token } = this.options;
    const { op, ...body } = frame;
    const { id } = body;
    const { watchdog } = this.socket;
    const began = performance.now();
    const isPending = () => this.polling && thread.outbox.some((e) => e.frame.id === id && e.state === "sending");
    const retry = () => !isRetry && isPending() && watchdog.spend(performance.now()) && this.post(frame, true);
    const timer = setTimeout(retry, 2 * watchdog.delay);
    try {
      const ack = (await this.options.network.request(ROUTES[op] ?? "", {
        token: token(),
        path: { session },
        body,
      })) as Written | null;
      watchdog.measure(began, performance.now());
      // The second request won and the event has not arrived, so the poll probably hangs too.
      if (isRetry && isPending()) void this.poll();
      if (id) thread.acknowledge({ ...ack, id });
    } catch (problem) {
      if (!id || isRetry || !(problem instanceof Problem)) return;
      const { status, code, message, retryAfterMs } = problem;
      thread.reject({ ...problem.details, id, status, code, detail: message, retry_ms: retryAfterMs });
    } finally {
      clearTimeout(timer);
    }
  }
}
