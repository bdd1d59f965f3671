/** What a supervisor has to know of a conversation that is open on the page, from its events. Pure. */

import type { Event } from "../../transport/index.ts";

/** How the reader takes part: not at all, silently, as a coach whom the customer does not see, or openly. */
export type Part = "none" | "unseen" | "coach" | "open";

export interface About {
  nick: string;
  customer: number;
  service: string;
  queue: string;
  /** Whose work it is. */
  agent: string;
  part: Part;
  /** The reader's own party, 0 if there is none. */
  own: number;
  /** Since when the customer waits for a word, or for somebody at all. */
  waits: string;
  /** The chat is over for the customer; everything is. */
  isClosed: boolean;
  isOver: boolean;
}

export const NOTHING: About = {
  nick: "",
  customer: 0,
  service: "",
  queue: "",
  agent: "",
  part: "none",
  own: 0,
  waits: "",
  isClosed: false,
  isOver: false,
};

const PARTS: Record<string, Part> = { all: "open", staff: "coach", supervisors: "unseen" };

/** What is known after one more event. `me` is the reader's sign-in name. */
export function follow(about: About, event: Event, me: string): About {
  switch (event.type) {
    case "created":
      return { ...about, service: event.service };
    case "joined": {
      const { party, role, nick = "", agent, audience = "all" } = event.party;
      if (role === "customer") return { ...about, nick, customer: party };
      return agent === me ? { ...about, own: party, part: PARTS[String(audience)] ?? "open" } : about;
    }
    case "left":
      return event.party === about.own ? { ...about, own: 0, part: "none" } : about;
    case "message":
      if (event.by === about.customer && event.by) return { ...about, waits: about.waits || event.at };
      return event.audience === "all" && event.by !== undefined ? { ...about, waits: "" } : about;
    case "notice":
      return event.kind === "nick" && event.by === about.customer ? { ...about, nick: event.nick ?? about.nick } : about;
    case "queued":
      return { ...about, queue: event.queue, agent: "", waits: about.waits || event.since || event.at };
    case "assigned":
      return { ...about, agent: event.agent };
    case "concluded":
      return event.agent === about.agent ? { ...about, agent: "" } : about;
    case "closed":
      return { ...about, isClosed: true, waits: "" };
    case "stopped":
      return { ...about, isClosed: true, isOver: true, part: "none", waits: "" };
    default:
      return about;
  }
}
