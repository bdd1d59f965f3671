/** The time of a later reply, and the countdown of an idle chat. */

import { signal } from "@preact/signals";
import type { Event } from "../api/index.ts";
import { type ConversationView, resetsIdle } from "../conversation/view.ts";
import { day, daysBetween, period, time } from "../i18n/index.ts";
import { t } from "./i18n.ts";
import { client } from "./storage.ts";

type Timer = ReturnType<typeof setTimeout>;

/** When to expect a reply, in the customer's time zone. `opensAt` is set while the service is closed. */
export function replyTime(opensAt: string | null | undefined, withinSeconds?: number): string {
  if (!opensAt) return withinSeconds ? t("reply.within", { time: period(withinSeconds) }) : t("reply.soon");
  const ahead = daysBetween(Date.now(), opensAt);
  return t(ahead < 1 ? "reply.today" : ahead === 1 ? "reply.tomorrow" : "reply.day", { day: day(opensAt), time: time(opensAt) });
}

/** Seconds until an idle chat is closed, by the server's clock; null while it is not idle. */
export class IdleCountdown {
  readonly secondsLeft = signal<number | null>(null);
  private timer: Timer | undefined;

  start(closesAt: string): void {
    this.stop();
    const tick = () => {
      this.secondsLeft.value = client.clock.secondsUntil(closesAt);
    };
    tick();
    this.timer = setInterval(tick, 1000);
  }

  stop(): void {
    clearInterval(this.timer);
    this.secondsLeft.value = null;
  }
}

const PARTICIPANT_ROLES = ["customer", "agent", "supervisor", "bot"];

/**
 * Whether an event cancels the idle countdown. The flow's own reminder, a new nickname and a read receipt do
 * not.
 */
export function cancelsIdle(event: Event, model: ConversationView): boolean {
  if (event.type === "message") return PARTICIPANT_ROLES.includes(model.party(event.by)?.role ?? "");
  if (event.type === "notice") return resetsIdle(event);
  return event.type === "closed";
}
