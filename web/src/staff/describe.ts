/** What staff are told of events, with people and queues by the names that they go by. */

import type { Talk, Tell } from "../conversation/index.ts";
import { tellStaff } from "../conversation/staff.ts";
import { isolate } from "../i18n/index.ts";
import { sayStaff } from "../i18n/staff.ts";
import type { Event } from "../transport/index.ts";
import { agentName, queueTitle, resultName } from "./choices.ts";

function named(event: Event): Event {
  switch (event.type) {
    case "queued":
      return { ...event, queue: queueTitle(event.queue) };
    case "offered":
    case "assigned":
    case "concluded":
      return { ...event, agent: agentName(event.agent) };
    case "transferred": {
      const { agent, queue } = event.to;
      return { ...event, to: agent ? { agent: agentName(agent) } : { queue: queueTitle(queue ?? "") } };
    }
    case "disposition":
      return { ...event, code: resultName(event.code) };
    default:
      return event;
  }
}

/** That somebody was offered it and took it is said by their coming. */
const UNTOLD = ["offered", "assigned"];

export const tellByName: Tell = (event, talk) => (UNTOLD.includes(event.type) ? null : tellStaff(named(event), talk));

/** The author of a message, such as "Ann · Agent". */
export function authorOf({ by, by_staff, by_integration }: Event, talk: Talk): string {
  const party = talk.parties.value.get(by ?? 0);
  const role = party?.role ?? (by_staff ? "agent" : by_integration ? "integration" : "flow");
  const name = party?.nick || (by_staff ? agentName(by_staff) : by_integration);
  return [role !== "flow" && name && isolate(name), sayStaff(`role.${role}`)].filter(Boolean).join(" · ");
}
