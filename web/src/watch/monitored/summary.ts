/** Derives the state of a monitored conversation from its events. Pure. */

import type { CenterEvent, Event, IgnoredEvent, MessagingEvent } from "../../api/index.ts";

/** How the supervisor takes part: not at all, silently, as a coach hidden from the customer, or openly. */
export type Mode = "none" | "unseen" | "coach" | "open";

export interface Summary {
  nick: string;
  customer: number;
  service: string;
  /** The messaging channel; empty for a web chat. */
  channel: string;
  queue: string;
  /** The assigned agent. */
  agent: string;
  mode: Mode;
  /** 0 if the supervisor has not joined. */
  ownParty: number;
  /** Since when the customer has waited for an agent or a reply. */
  waitingSince: string;
  /** `isClosed`: the chat has ended for the customer. `isOver`: wrap-up has ended too. */
  isClosed: boolean;
  isOver: boolean;
}

export const EMPTY_SUMMARY: Summary = {
  nick: "",
  customer: 0,
  service: "",
  channel: "",
  queue: "",
  agent: "",
  mode: "none",
  ownParty: 0,
  waitingSince: "",
  isClosed: false,
  isOver: false,
};

/** Events that do not affect the summary. */
type Unrelated =
  "away" | "back" | "data" | "flow" | "offered" | "transferred" | "disposition" | "note" | "idle_alert" | "file_gone";

const MODES: Record<string, Mode> = { all: "open", staff: "coach", supervisors: "unseen" };

/** Applies one event. `me` is the supervisor's sign-in name. */
export function summarize(summary: Summary, event: Event, me: string): Summary {
  switch (event.type) {
    case "created":
      return { ...summary, service: event.service, channel: event.channel ?? "" };
    case "joined": {
      const { party, role, nick = "", agent, audience = "all" } = event.party;
      if (role === "customer") return { ...summary, nick, customer: party };
      return agent === me ? { ...summary, ownParty: party, mode: MODES[String(audience)] ?? "open" } : summary;
    }
    case "left":
      return event.party === summary.ownParty ? { ...summary, ownParty: 0, mode: "none" } : summary;
    case "attachment_pending":
    case "message":
      if (event.by === summary.customer && event.by) return { ...summary, waitingSince: summary.waitingSince || event.at };
      return event.audience === "all" && (event.by !== undefined || event.external) ? { ...summary, waitingSince: "" } : summary;
    case "notice":
      return event.kind === "nick" && event.by === summary.customer ? { ...summary, nick: event.nick ?? summary.nick } : summary;
    case "queued":
      return { ...summary, queue: event.queue, agent: "", waitingSince: summary.waitingSince || event.since || event.at };
    case "assigned":
      return { ...summary, agent: event.agent };
    case "concluded":
      return event.agent === summary.agent ? { ...summary, agent: "" } : summary;
    case "closed":
      return { ...summary, isClosed: true, waitingSince: "" };
    case "stopped":
      return { ...summary, isClosed: true, isOver: true, mode: "none", waitingSince: "" };
    default:
      event.type satisfies IgnoredEvent | CenterEvent | MessagingEvent | Unrelated;
      return summary;
  }
}
