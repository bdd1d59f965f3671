/** What staff are told beside what customers see. It is a file of its own, so that the customer's page does not carry it. */

import { isolate, time } from "../i18n/index.ts";
import { sayStaff } from "../i18n/staff.ts";
import type { Event } from "../transport/index.ts";
import { nameOf, type Tell, tell } from "./timeline/describe.ts";

export const tellStaff: Tell = (event, talk) => {
  switch (event.type) {
    case "queued":
      return sayStaff("event.queued", { queue: event.queue });
    case "offered":
      return sayStaff("event.offered", { agent: event.agent });
    case "assigned":
      return sayStaff("event.assigned", { agent: event.agent });
    case "concluded":
      return sayStaff("event.concluded", { agent: event.agent });
    case "transferred":
      return sayStaff("event.transferred", { to: event.to?.agent ?? event.to?.queue ?? "" });
    case "disposition":
      return sayStaff("event.disposition", { code: event.code });
    case "data":
      return sayStaff("event.data", { data: pairs(event.set) });
    case "idle_alert":
      return sayStaff("event.idle");
    case "stopped":
      return sayStaff("event.stopped");
    default:
      return tell(event, talk);
  }
};

const pairs = (set: Record<string, string> = {}): string =>
  Object.entries(set)
    .map(([key, value]) => `${key} = ${isolate(String(value))}`)
    .join(", ");

/** Said of words that a mask has hidden. */
export const originalUntil = (until: string): string => sayStaff("talk.original", { time: time(until) });

/** Whom a whisper is for: "Kim to colleagues". Null for what the customer sees, too. */
export function whisperTo(event: Event, talk: Parameters<Tell>[1]): string | null {
  const party = talk.party(event.by);
  const sender = event.by_staff ?? event.by_integration;
  const name = !party && sender ? isolate(sender) : nameOf(party);
  if (event.type === "note") return party || sender ? sayStaff("event.noteFrom", { name }) : sayStaff("event.note");
  if (typeof event.audience === "object") return sayStaff("event.toOne", { name, only: nameOf(talk.party(event.audience.only)) });
  if (event.audience === "staff") return sayStaff("event.toColleagues", { name });
  return event.audience === "supervisors" ? sayStaff("event.toSupervisors", { name }) : null;
}
