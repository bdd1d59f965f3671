/** Timeline texts of the events about contacts, consults, parking, tags and reply deadlines. */

import type { CenterEvent, ConsultEndReason, Event, EventOf, Party } from "../api/index.ts";
import type { ConversationView } from "../conversation/index.ts";
import { dayAndTime, isolate } from "../i18n/index.ts";
import { tStaff } from "../i18n/staff.ts";
import { actionTitle, agentName, queueTitle, tagTitle, workbinTitle } from "./choices.ts";
import { tMacro } from "./macros/i18n.ts";

const SKIPPABLE_EFFECTS = ["tags", "set", "mention", "assign", "queue", "say", "dismiss", "limit"] as const;

/** Returns `undefined` for other events, and null for those that get no line. */
export function describeCenter(event: Event, model: ConversationView): string | null | undefined {
  switch (event.type) {
    case "identified":
      return describeIdentified(event, model);
    case "consult_requested": {
      const from = actorName(event, model);
      const text = tStaff(`event.invited.${event.mode}`, { from, to: inviteeName(event.target) });
      return event.note ? `${text}: ${isolate(event.note)}` : text;
    }
    case "consult_offered":
    case "consult_offer_ended":
      return null;
    case "consult_accepted":
      // The `joined` event of a conference has its own line.
      return requestOf(event, model)?.mode === "consult" ? tStaff("event.consultBegan", { name: agentName(event.agent) }) : null;
    case "consult_ended":
      return describeConsultEnd(event, model);
    case "parked": {
      const text = tStaff(event.on_due === "close" ? "event.parkedToClose" : "event.parked", { due: dayAndTime(event.due) });
      return event.workbin && !event.workbin.startsWith("agent:") ? `${text} (${workbinTitle(event.workbin)})` : text;
    }
    case "unparked":
      if (event.why === "pull") return null;
      if (event.why === "due") return tStaff(`event.unparked.${wakeReason(event, model)}`);
      return tStaff(event.why === "message" ? "event.unparked.message" : "event.unparked");
    case "inbox_changed":
      if (event.why !== "entered" && event.why !== "assigned") return null;
      return event.assignee ? tStaff("event.assigned", { agent: agentName(event.assignee) }) : tStaff("event.inInbox");
    case "seen":
      return null;
    case "completing":
      return tStaff(event.outcome === "spam" ? "event.completingSpam" : "event.completing", { name: actorName(event, model) });
    case "completion_canceled":
      return event.by_staff ? tStaff("event.undone", { name: actorName(event, model) }) : tStaff("event.keptOpen");
    case "linked":
      return event.relation === "redirected" ? null : tStaff(`event.linked.${event.relation}`, { name: actorName(event, model) });
    case "tags_changed": {
      const changes = [...event.added.map((tag) => `+${tagTitle(tag)}`), ...event.removed.map((tag) => `−${tagTitle(tag)}`)];
      return tStaff(event.of === "contact" ? "event.contactTags" : "event.tags", { changes: changes.join(", ") });
    }
    case "rule_applied": {
      const skipped = SKIPPABLE_EFFECTS.filter((effect) => event.skipped.includes(effect)).map((effect) =>
        tMacro(`event.skipped.${effect}`),
      );
      return tMacro(skipped.length ? "event.ruleSkipped" : "event.rule", {
        title: isolate(event.title),
        skipped: skipped.join(", "),
      });
    }
    case "action":
      // `ActionLine`, which loads after the first view, adds the step.
      return event.step === "started" ? null : actionTitle(event.action);
    case "reply_deadline_missed":
      return tStaff(event.kind === "next_reply" ? "event.missedNextReply" : "event.missedFirstReply");
    case "follow_up_resolved":
      return event.replied_in ? tStaff("event.followedUp") : tStaff("event.followUpDismissed", { name: actorName(event, model) });
    default:
      event.type satisfies Exclude<Event["type"], CenterEvent>;
      return describeRelated(event, model);
  }
}

/** Before its time, the line above says why, such as the answer to a forward. */
function wakeReason({ seq, at }: Event, model: ConversationView): "due" | "failed" | "related" {
  const earlier = model.events.peek().filter((event) => event.seq < seq);
  const parked = earlier.findLast(({ type }) => type === "parked");
  if (parked?.type === "parked" && Date.parse(parked.due) <= Date.parse(at)) return "due";
  const isFailure = (event: Event) =>
    event.type === "delivery_recorded"
      ? event.outcome === "failed"
      : event.type === "delivery_status" && event.status === "failed";
  return earlier.some((event) => event.at === at && isFailure(event)) ? "failed" : "related";
}

/** Released events whose meaning differs after a pull, a consult or parking. */
function describeRelated(event: Event, model: ConversationView): string | null | undefined {
  if (event.type === "data" && "system.returned_wait" in event.set) return tStaff("event.waitsAgain");
  if (event.type === "assigned" && event.via) {
    return tStaff(event.via === "warm" ? "event.warmTransfer" : "event.taken", { name: agentName(event.agent) });
  }
  if (event.type === "concluded" && (event.why === "parked" || (event.why === "transferred" && isHandedOver(event, model))))
    return null;
  if (event.type === "joined" && isConsultant(event.party, model)) return null;
  if (event.type === "left" && isConsultant(model.party(event.party), model)) return null;
  return undefined;
}

export const inviteeName = (target: EventOf<"consult_requested">["target"]): string =>
  isolate("agent" in target ? agentName(target.agent) : queueTitle(target.queue));

export function actorName({ by, by_staff, by_integration }: Event, model: ConversationView): string {
  return isolate(model.party(by)?.nick || (by_staff ? agentName(by_staff) : by_integration) || tStaff("role.system"));
}

function findLast<Type extends Event["type"]>(model: ConversationView, type: Type, fits: (event: EventOf<Type>) => boolean) {
  return model.events.peek().findLast((event): event is EventOf<Type> => event.type === type && fits(event as EventOf<Type>));
}

const requestOf = ({ consult }: { consult: number }, model: ConversationView) =>
  findLast(model, "consult_requested", ({ seq }) => seq === consult);

/** Whether the next event assigns a colleague directly, and has its own line. */
const isHandedOver = ({ seq }: Event, model: ConversationView): boolean =>
  findLast(model, "assigned", (next) => next.seq === seq + 1)?.via !== undefined;

const isConsultant = (party: Party | undefined, model: ConversationView): boolean =>
  party?.audience === "staff" && findLast(model, "consult_accepted", ({ agent }) => agent === party.agent) !== undefined;

/** The server repeats this event to confirm a change of tags. */
function describeIdentified(event: EventOf<"identified">, model: ConversationView): string | null {
  const before = findLast(model, "identified", ({ seq }) => seq < event.seq);
  if (!before) return tStaff(event.verified ? "event.identifiedVerified" : "event.identified");
  return before.contact_id === event.contact_id ? null : tStaff("event.relinked");
}

const FAILURES: Partial<Record<ConsultEndReason, Parameters<typeof tStaff>[0]>> = {
  declined: "event.invitationDeclined",
  timed_out: "event.invitationTimedOut",
  unavailable: "event.invitationUnavailable",
};

function describeConsultEnd(event: EventOf<"consult_ended">, model: ConversationView): string | null {
  const request = requestOf(event, model);
  if (!request || event.why === "assigned" || event.why === "replaced") return null;
  const accepted = findLast(model, "consult_accepted", ({ consult }) => consult === event.consult);
  if (!accepted) return tStaff(FAILURES[event.why] ?? "event.invitationCancelled", { name: inviteeName(request.target) });
  return request.mode === "consult" ? tStaff("event.consultEnded", { name: agentName(accepted.agent) }) : null;
}
