/** Event texts and labels for staff. Kept out of index.ts, so that the customer's bundle omits them. */

import type { Event } from "../api/index.ts";
import { isolate, time } from "../i18n/index.ts";
import { displayTitle } from "../i18n/names.ts";
import { tStaff } from "../i18n/staff.ts";
import { agentName } from "../staff/choices.ts";
import { type DescribeEvent, describeForCustomer, nameOf, type StaffEvent } from "./timeline/describe.ts";

export const describeForStaff: DescribeEvent = (event, model) => {
  if (event.type === "joined" && event.party.audience !== "all")
    return tStaff("event.joinedHidden", { name: nameOf(event.party) });
  switch (event.type) {
    case "queued":
      return tStaff("event.queued", { queue: event.queue });
    case "offered":
      return tStaff("event.offered", { agent: event.agent });
    case "assigned":
      return tStaff("event.assigned", { agent: event.agent });
    case "concluded":
      return tStaff("event.concluded", { agent: event.agent });
    case "transferred":
      return tStaff("event.transferred", { to: Object.values(event.to).join() });
    case "disposition":
      return tStaff("event.disposition", { code: event.code });
    case "data":
      return tStaff("event.data", { data: pairsText(event.set) });
    case "idle_alert":
      return tStaff("event.idle");
    case "stopped":
      return tStaff("event.stopped");
    default:
      event.type satisfies Exclude<Event["type"], StaffEvent>;
      return describeForCustomer(event, model);
  }
};

/** `customer.order-number` becomes "Order number (customer)", because customers can set such keys themselves. */
export function dataLabel(key: string): string {
  const name = displayTitle(key.replace(/^(customer|system)\./, "").replace(/[.-]/g, " "));
  return key.startsWith("customer.") ? tStaff("event.customerData", { name: isolate(name) }) : name;
}

const pairsText = (set: Record<string, string> = {}): string =>
  Object.entries(set)
    .map(([key, value]) => `${dataLabel(key)} = ${isolate(String(value))}`)
    .join(", ");

/** The note under a message that is temporarily shown unmasked. */
export const originalNotice = (until: string): string => tStaff("talk.original", { time: time(until) });

/** The label of an internal message, such as "Kim to supervisors"; null if the customer sees the message. */
export function whisperLabel(event: Event, model: Parameters<DescribeEvent>[1]): string | null {
  const party = model.party(event.by);
  const sender = event.by_staff ?? event.by_integration;
  const name = !party && sender ? isolate(event.by_staff ? agentName(sender) : sender) : nameOf(party);
  if (event.type === "note") return party || sender ? tStaff("event.toColleagues", { name }) : tStaff("event.note");
  if (typeof event.audience === "object") return tStaff("event.toOne", { name, only: nameOf(model.party(event.audience.only)) });
  if (event.audience === "staff") return tStaff("event.toColleagues", { name });
  return event.audience === "supervisors" ? tStaff("event.toSupervisors", { name }) : null;
}
