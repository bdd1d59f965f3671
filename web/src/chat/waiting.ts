/** What is not in the events: the queue position and the time of the reply, which are polled, and the countdown of an idle chat. */

import { signal } from "@preact/signals";
import type { Event, SessionStatus } from "../api/index.ts";
import { type ConversationModel, resetsIdle } from "../conversation/index.ts";
import { day, daysBetween, period, time } from "../i18n/index.ts";
import { call, clock } from "../transport/index.ts";
import { t } from "./i18n.ts";
import type { Created } from "./visit.ts";

type Timer = ReturnType<typeof setTimeout>;

const POLL_QUEUED_MS = 3000;
/** A reply that comes later changes only with the opening hours, or with an event. */
const POLL_LATER_MS = 60_000;
/** Events that arrive together cause one request. */
const BATCH_MS = 50;

/** Whether the reply comes later, so that its time matters instead of a queue position. */
export const isReplyLater = ({ reply, async: isAsync }: SessionStatus): boolean =>
  !!(reply?.deferred || reply?.parked || (isAsync && reply?.opens_at));

/** When to expect a reply, in the customer's time zone. `opensAt` is set while the service is closed. */
export function replyTime(opensAt: string | null | undefined, withinSeconds?: number): string {
  if (!opensAt) return withinSeconds ? t("reply.within", { time: period(withinSeconds) }) : t("reply.soon");
  const ahead = daysBetween(Date.now(), opensAt);
  return t(ahead < 1 ? "reply.today" : ahead === 1 ? "reply.tomorrow" : "reply.day", { day: day(opensAt), time: time(opensAt) });
}

/** The session's status, which is polled while the customer waits for an agent. */
export class Place {
  readonly isQueued = signal(false);
  readonly status = signal<SessionStatus | null>(null);
  private timer: Timer | undefined;
  private turn = 0;

  /** Reads the status again after an event that can change it. */
  follow(event: Event, visit: Created): void {
    if (event.type === "joined" && event.party.role === "agent") return this.over();
    if (event.type === "queued") this.isQueued.value = true;
    const keys = event.type === "data" ? Object.keys(event.set ?? {}) : [];
    const isAwaited = event.type === "message" && this.status.value?.reply?.needs_message;
    const isNews = keys.includes("system.deferred") || keys.includes("customer.email") || isAwaited;
    if (isNews || event.type === "queued" || event.type === "left") this.schedule(visit, BATCH_MS);
  }

  over(): void {
    this.cancel();
    this.isQueued.value = false;
    this.status.value = null;
  }

  private cancel(): void {
    this.turn += 1;
    clearTimeout(this.timer);
  }

  private schedule(visit: Created, delay: number): void {
    this.cancel();
    this.timer = setTimeout(() => void this.read(visit), delay);
  }

  private async read(visit: Created): Promise<void> {
    const { turn } = this;
    const { session, token } = visit;
    const status = await call("GET /v1/sessions/{session}", { token, path: { session } }).catch(() => null);
    if (turn !== this.turn) return;
    if (status && status.state !== "online") return this.over();
    if (status) this.status.value = status;
    const isLater = status && isReplyLater(status);
    if (status && !isLater && !this.isQueued.value) return;
    this.schedule(visit, (isLater ? POLL_LATER_MS : POLL_QUEUED_MS) + Math.random() * 1000);
  }
}

/** Seconds until an idle chat is closed, by the server's clock; null while it is not idle. */
export class Idle {
  readonly left = signal<number | null>(null);
  private timer: Timer | undefined;

  count(closesAt: string): void {
    this.over();
    const tick = () => {
      this.left.value = clock.secondsUntil(closesAt);
    };
    tick();
    this.timer = setInterval(tick, 1000);
  }

  over(): void {
    clearInterval(this.timer);
    this.left.value = null;
  }
}

const PEOPLE = ["customer", "agent", "supervisor", "bot"];

/** The flow's own reminder is a message too, and calms nobody; neither does a new name or having read something. */
export function calms(event: Event, model: ConversationModel): boolean {
  if (event.type === "message") return PEOPLE.includes(model.party(event.by)?.role ?? "");
  if (event.type === "notice") return resetsIdle(event);
  return event.type === "closed";
}
