/** What is not in the events: the place in line, which is asked for, and the countdown of an idle chat. */

import { signal } from "@preact/signals";
import type { Event } from "../api/index.ts";
import { type ConversationModel, resetsIdle } from "../conversation/index.ts";
import { call, clock } from "../transport/index.ts";
import type { Created } from "./visit.ts";

type Timer = ReturnType<typeof setTimeout>;

/** Our place in line, and 0 while it is not known or an agent is just being asked; null while we do not wait. */
export class Place {
  readonly number = signal<number | null>(null);
  /** The estimated wait, if the server has one. */
  readonly minutes = signal<number | null>(null);
  private timer: Timer | undefined;
  private turn = 0;

  async wait(visit: Created): Promise<void> {
    this.turn += 1;
    const { turn } = this;
    clearTimeout(this.timer);
    this.number.value ??= 0;
    const { session, token } = visit;
    const look = await call("GET /v1/sessions/{session}", { token, path: { session } }).catch(() => null);
    if (turn !== this.turn) return;
    if (look) this.number.value = (look.queue?.state !== "none" && look.queue?.position) || 0;
    if (look) this.minutes.value = look.queue?.wait_s === undefined ? null : Math.max(1, Math.round(look.queue.wait_s / 60));
    if (look && look.state !== "online") return this.over();
    this.timer = setTimeout(() => void this.wait(visit), 3000 + Math.random() * 1000);
  }

  over(): void {
    this.turn += 1;
    clearTimeout(this.timer);
    this.number.value = null;
    this.minutes.value = null;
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
