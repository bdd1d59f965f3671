/**
 * Decides when a client pings a silent connection, opens a second one, or gives the first one up. Pure: the
 * caller supplies the time, in milliseconds. The rule is documented in `docs/integration/streaming.md`, and
 * `crates/load-test/src/load/link/watchdog.rs` implements it for the load client.
 */

const DELAY_MIN_MS = 200;
const DELAY_MAX_MS = 4000;
/** The delay in response times. It covers the round trips of a new connection. */
const RESPONSE_TIME_FACTOR = 4;
/** Tries of a second connection after one ping, before the first connection counts as lost. */
const TRIES_MAX = 4;
/** Connections that a client may open in a burst, and the time in which it regains one. */
const CONNECTION_BUDGET = 4;
const BUDGET_REFILL_MS = 5000;

/** `second` replaces any earlier second connection that is still connecting. */
export type Action = "ping" | "second" | "lost";

/** The state of one client, across its connections. */
export class Watchdog {
  /** Lengthens every delay, by up to a quarter. */
  private readonly jitter: number;
  /** The moving average of the times to an acknowledgement, a pong or a completed handshake. */
  private responseTime = 0;
  /** Doubles with each try of a second connection, until a pong or a response arrives. */
  private backoff = 1;
  private refilledAt = 0;
  private silentSince = 0;
  /** Writes without a response. A pong resets it, so that a slow store costs one ping per write. */
  private unanswered = 0;
  /** When the oldest of them was sent, if it was sent while there was no other. */
  private timedWrite: number | null = null;
  /** A ping after which no frame has arrived. */
  private probe: { sentAt: number; nextAt: number; tries: number } | null = null;

  /** `random` is between 0 and 1. */
  constructor(random: number) {
    this.jitter = 1 + random / 4;
  }

  get delay(): number {
    return Math.min(DELAY_MAX_MS, Math.max(DELAY_MIN_MS, RESPONSE_TIME_FACTOR * this.responseTime) * this.backoff) * this.jitter;
  }

  /** The client uses a new connection, which it began to open at `began`. */
  connected(began: number, now: number): void {
    this.measure(began, now);
    this.silentSince = now;
    this.unanswered = 0;
    this.timedWrite = this.probe = null;
  }

  /** The client sent a frame that the server acknowledges. */
  written(now: number): void {
    if (this.unanswered === 0) this.silentSince = this.timedWrite = now;
    this.unanswered += 1;
  }

  /** A frame arrived, so the connection is alive and the client closes any second one. */
  received(frame: { pong?: unknown; ack?: unknown; refused?: unknown }, now: number): void {
    const probe = frame.pong ? this.probe : null;
    this.silentSince = now;
    this.probe = null;
    if (!probe && !frame.ack && !frame.refused) return;
    this.measure(probe ? probe.sentAt : this.timedWrite, now);
    this.unanswered = probe ? 0 : Math.max(0, this.unanswered - 1);
    this.timedWrite = null;
    this.backoff = 1;
  }

  /** When `poll` is due. `pingAfterMs` is the silence after which a client that only listens sends a ping. */
  dueAt(pingAfterMs: number): number {
    return this.probe?.nextAt ?? this.silentSince + (this.unanswered ? this.delay : pingAfterMs);
  }

  /** The action that is due, if any. */
  poll(pingAfterMs: number, now: number): Action | null {
    const { probe, delay } = this;
    if (now < this.dueAt(pingAfterMs)) return null;
    if (!probe) {
      this.probe = { sentAt: now, nextAt: now + delay, tries: 0 };
      return "ping";
    }
    probe.nextAt = now + delay;
    probe.tries += 1;
    this.backoff *= 2;
    if (probe.tries > TRIES_MAX) return "lost";
    return this.spend(now) ? "second" : null;
  }

  /** Takes one connection from the budget; false if it is exhausted. */
  spend(now: number): boolean {
    const refilledAt = Math.max(this.refilledAt, now);
    if (refilledAt - now > (CONNECTION_BUDGET - 1) * BUDGET_REFILL_MS) return false;
    this.refilledAt = refilledAt + BUDGET_REFILL_MS;
    return true;
  }

  /** Records a response time. It is capped, because the device may have slept meanwhile. */
  measure(began: number | null, now: number): void {
    if (began !== null) this.responseTime += (Math.min(DELAY_MAX_MS, now - began) - this.responseTime) / 4;
  }
}
