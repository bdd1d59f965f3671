/** What is not in the events: the queue position and the time of the reply. */

import type { Event, SessionStatus } from "../../src/api/index.ts";

const POLL_QUEUED_MS = 3000;
/** A reply that comes later changes only with the opening hours, or with an event. */
const POLL_LATER_MS = 60_000;
/** Events that arrive together cause one request. */
const BATCH_MS = 50;

/** Whether the reply comes later, so that its time matters instead of a queue position. */
export const isReplyLater = ({ reply, async: isAsync }: SessionStatus): boolean =>
  !!(reply?.deferred || reply?.parked || (isAsync && reply?.opens_at));

/** The session's status, which is polled while the customer waits for an agent. */
export class Queue {
  isQueued = false;
  status: SessionStatus | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private generation = 0;
  private readonly load: () => Promise<SessionStatus>;
  private readonly onChange: () => void;

  constructor(load: () => Promise<SessionStatus>, onChange: () => void) {
    this.load = load;
    this.onChange = onChange;
  }

  /** Reads the status again after an event that can change it. */
  follow(event: Event): void {
    if (event.type === "joined" && event.party.role === "agent") return this.over();
    if (event.type === "queued") this.isQueued = true;
    const keys = event.type === "data" ? Object.keys(event.set ?? {}) : [];
    const reply = this.status?.reply;
    const isAwaited = event.type === "message" && (reply?.needs_message || (this.isQueued && reply?.deferred));
    const affectsStatus = keys.includes("system.deferred") || keys.includes("customer.email") || isAwaited;
    if (affectsStatus || event.type === "queued" || event.type === "left") this.schedule(BATCH_MS);
  }

  over(): void {
    this.cancel();
    this.isQueued = false;
    this.status = null;
  }

  private cancel(): void {
    this.generation += 1;
    clearTimeout(this.timer);
  }

  private schedule(delay: number): void {
    this.cancel();
    this.timer = setTimeout(() => void this.read(), delay);
  }

  private async read(): Promise<void> {
    const { generation: turn } = this;
    const status = await this.load().catch(() => null);
    if (turn !== this.generation) return;
    if (status && status.state !== "online") this.over();
    else if (status) this.status = status;
    this.onChange();
    if (turn !== this.generation) return;
    const isLater = status && isReplyLater(status);
    if (status && !isLater && !this.isQueued) return;
    this.schedule((isLater ? POLL_LATER_MS : POLL_QUEUED_MS) + Math.random() * 1000);
  }
}
