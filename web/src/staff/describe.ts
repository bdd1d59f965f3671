/** Event texts for staff, with the display names of agents, queues and dispositions. */

import type { Event } from "../api/index.ts";
import { importedData } from "../channels/timeline/imported.ts";
import type { ConversationView, DescribeEvent } from "../conversation/index.ts";
import { describeForStaff } from "../conversation/staff.ts";
import { isolate } from "../i18n/index.ts";
import { tStaff } from "../i18n/staff.ts";
import { agentName, dispositionTitle, queueTitle, stepTitle } from "./choices.ts";
import { givenName } from "./customerName.ts";
import { DEFERRED_KEY, describeDeferral } from "./deferral.ts";
import { describeCenter } from "./describeCenter.ts";

const serviceOf = ({ events }: ConversationView): string =>
  events.peek().find((event) => event.type === "created")?.service ?? "";

function withNames(event: Event, model: ConversationView): Event {
  switch (event.type) {
    case "queued":
      return { ...event, queue: queueTitle(event.queue) };
    case "offered":
    case "assigned":
    case "concluded":
      return { ...event, agent: agentName(event.agent) };
    case "transferred": {
      const { to } = event;
      if ("step" in to) return { ...event, to: { step: stepTitle(to.step, serviceOf(model)) } };
      return { ...event, to: "agent" in to ? { agent: agentName(to.agent) } : { queue: queueTitle(to.queue) } };
    }
    case "disposition":
      return { ...event, code: dispositionTitle(event.code) };
    default:
      return event;
  }
}

/** The `joined` event already shows that an agent was offered the conversation and accepted it. */
const HIDDEN_EVENTS = ["offered", "assigned"];
/** The header and the side panel show the current value of this userdata. */
const SHOWN_BESIDE = /^(system\.(language|locale|reference)|customer\.language)$/;

export const describeWithNames: DescribeEvent = (event, model) => {
  if (["joined", "left", "closed"].includes(event.type) && importedData(model.events.peek()))
    return event.type === "closed" ? tStaff("event.importedEnd") : null;
  const text = describeCenter(event, model);
  if (text !== undefined) return text;
  if (event.type === "data" && event.set?.[DEFERRED_KEY]) return describeDeferral(event.set);
  if (event.type === "data" && event.set?.["system.knowledge"]) return null;
  if (event.type === "data" && Object.keys(event.set ?? {}).every((key) => SHOWN_BESIDE.test(key))) return null;
  // A wait that starts with this event is not the previous conversation's.
  if (event.type === "data" && Number(event.set?.["system.returned_wait"]) < Date.parse(event.at))
    return tStaff("event.waitReturned");
  return HIDDEN_EVENTS.includes(event.type) ? null : describeForStaff(withNames(event, model), model);
};

/** What the other side of a conversation is called. The recipient of a forward is not a customer. */
export function customerRole({ events }: ConversationView): string {
  const [first] = events.peek();
  return tStaff(first?.type === "created" && first.forwarded_from ? "role.recipient" : "role.customer");
}

/** The author of a message, such as "Ann · Agent". */
export function authorOf({ by, by_staff, by_integration }: Event, model: ConversationView): string {
  const party = model.parties.value.get(by ?? 0);
  const role = party?.role ?? (by_staff ? "agent" : by_integration ? "integration" : "flow");
  const name = party?.nick || (by_staff ? agentName(by_staff) : by_integration);
  const isNamed = role !== "flow" && (role !== "customer" || givenName(name));
  const label = role === "customer" ? customerRole(model) : tStaff(`role.${role}`);
  return [isNamed && name && isolate(name), label].filter(Boolean).join(" · ");
}
