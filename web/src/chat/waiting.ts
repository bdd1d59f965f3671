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
export class Idle {
  readonly left = signal<number | null>(null);
  private timer: Timer | undefined;

  count(closesAt: string): void {
    this.over();
    const tick = () => {
      this.left.value = client.clock.secondsUntil(closesAt);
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

/**
 * Whether an event cancels the idle countdown. The flow's own reminder, a new nickname and a read receipt do
 * not.
 */
export function calms(event: Event, model: ConversationView): boolean {
  if (event.type === "message") return PEOPLE.includes(model.party(event.by)?.role ?? "");
  if (event.type === "notice") return resetsIdle(event);
  return event.type === "closed";
}
