/**
 * Derives the desk's view of a conversation from its events: who takes part, who is waiting for a reply, and
 * what the agent still has to do. All functions are pure.
 */

import type { CenterEvent, Event, EventOf, IgnoredEvent, MessagingEvent, Party, TextRange } from "../../api/index.ts";
import { resetsIdle } from "../../conversation/events.ts";
import { redactText } from "../../transport/index.ts";
import { type CenterFacts, centerChanges, NO_CENTER_FACTS } from "./center.ts";

/**
 * The agent's stage in a conversation. In `taking`, the agent has accepted an offer and the server has not
 * confirmed it yet. In `wrap-up`, the conversation is closed but the agent has not concluded it. In
 * `reading`, the agent opened the conversation from a list and cannot write in it.
 */
export type Phase = "taking" | "open" | "wrap-up" | "done" | "reading";

export interface PresentParty extends Party {
  away?: boolean;
}

export interface Facts extends CenterFacts {
  phase: Phase;
  /** Whether the chat has ended. An agent who is assigned after the end only does the wrap-up. */
  isClosed: boolean;
  service: string;
  /** The messaging channel; empty for a web chat. */
  channel: string;
  queue: string;
  unit: string;
  /** The first conversation of the thread, if this one continues another. */
  thread: string;
  /** Whether the agent started its thread. */
  isOwnStart: boolean;
  /** The agent who is assigned. */
  assigned: string;
  /** The customer's party number. It and `nick` keep their values after the customer has left. */
  customer: number;
  nick: string;
  contact: Record<string, string>;
  data: Record<string, string>;
  /** Where unread replies are emailed while the customer is away. */
  email: { target: number; address: string } | null;
  /** The customer's verified identity; empty for an anonymous customer. */
  identity: string;
  /**
   * The agent's party number. The agent's `audience` is `staff` when they coach, and `supervisors` when they
   * only listen.
   */
  me: number;
  audience: Party["audience"];
  present: ReadonlyMap<number, PresentParty>;
  /**
   * When the wait for the agent's reply began. For a consultant, the waiting party is a colleague. For any
   * other agent it is the customer, and `withWait` sets this field.
   */
  since: string | null;
  /** The latest message. Its text is empty if the message was deleted or is a file without a name. */
  last: { seq: number; text: string; at: string; by: number; edit?: number; new_text?: TextRange } | null;
  /** The `seq` up to which the agent has read, in this tab or any other. */
  read: number;

  disposition: string;
  /** The time at which the chat closes if nobody writes. */
  closesAt: string | null;
  /** The time at which the agent's work on the conversation ended. */
  doneAt: string;
}

export const EMPTY_FACTS: Facts = {
  ...NO_CENTER_FACTS,
  phase: "taking",
  isClosed: false,
  service: "",
  channel: "",
  queue: "",
  unit: "",
  thread: "",
  isOwnStart: false,
  assigned: "",
  customer: 0,
  nick: "",
  contact: {},
  data: {},
  email: null,
  identity: "",
  me: 0,
  audience: "all",
  present: new Map(),
  since: null,
  last: null,
  read: 0,

  disposition: "",
  closesAt: null,
  doneAt: "",
};

/**
 * Whether the agent is responsible for the customer, rather than coaching or helping as an invited colleague.
 */
export const isServing = ({ phase, audience, invitedAs }: Facts): boolean => phase === "open" && audience === "all" && !invitedAs;

/** Whether a flow or a bot is still handling this inbox conversation. The team can take it over. */
export const isWithBot = ({ inbox, isClosed }: Facts): boolean => inbox?.why === "with_bot" && !isClosed;

export const isOverdue = (facts: Facts): boolean => facts.overdue !== null && isServing(facts);

export const isActive = ({ phase }: Facts): boolean => phase !== "done" && phase !== "reading";

/**
 * Adjusts the phase to the agent's access. Any team member can work on an inbox conversation without joining
 * it. Any other conversation is read-only if the agent only opened it from a list (`isVisit`).
 */
export function withAccess(facts: Facts, isVisit: boolean): Facts {
  if (facts.inbox)
    return { ...facts, phase: facts.isClosed || facts.completing ? "done" : "open", audience: "all", invitedAs: null };
  return isVisit && (facts.phase === "taking" || facts.phase === "done") ? { ...facts, phase: "reading" } : facts;
}

/**
 * Sets `since` to the start of the customer's wait. `ofLiveChat` is the start time that the server reports
 * for a conversation outside the inbox.
 */
export function withWait(facts: Facts, ofLiveChat: string | null): Facts {
  if (facts.invitedAs === "consult") return facts;
  const since = facts.inbox ? (facts.inbox.waiting_since ?? null) : ofLiveChat;
  return { ...facts, since: facts.isClosed || facts.parked || !isActive(facts) ? null : since };
}

/** Returns the facts after one more event. `agent` is the agent who uses this desk. */
export function applyEvent(facts: Facts, event: Event, agent: string): Facts {
  switch (event.type) {
    case "created": {
      const { service, channel = "", contact = {}, data = {}, identity = "", unit = "", thread = "" } = event;
      const isOwnStart = (event.by_staff ?? data["system.started_by"]) === agent;
      return { ...EMPTY_FACTS, service, channel, unit, thread, contact, data, identity, isOwnStart };
    }
    case "joined":
      return applyJoined(facts, event.party, agent);
    case "left":
      return applyLeft(facts, event, agent);
    case "away":
    case "back":
      return { ...facts, present: updateParty(facts.present, event.party, { away: event.type === "away" }) };
    case "message":
      return applyMessage(facts, event);
    case "notice":
      return applyNotice(facts, event);
    case "attachment_pending":
      return applyMessage(facts, { ...event, type: "message", text: event.name ?? "" });
    case "message_edited":
      return withLastText(facts, event.of, event.text, event.seq);
    case "message_deleted":
      return withLastText(facts, event.of, "");
    case "message_redacted":
      return event.field ? facts : applyRedaction(facts, event);
    case "reaction":
      return event.emoji ? { ...facts, last: { seq: event.seq, text: event.emoji, at: event.at, by: event.by ?? 0 } } : facts;
    case "data":
      return { ...facts, data: mergeData(facts.data, event.set, event.removed) };
    case "delivery_target_added":
      return event.kind === "email" ? { ...facts, email: { target: event.target, address: event.address ?? "" } } : facts;
    case "delivery_target_removed":
      return event.target === facts.email?.target ? { ...facts, email: null } : facts;
    case "note":
      return event.mentions?.includes(agent) ? { ...facts, mention: event.seq, wasMentioned: true } : facts;
    case "transferred":
      return facts.inbox && "step" in event.to ? markDone({ ...facts, inbox: null, parked: null }, event.at) : facts;
    case "idle_alert":
      return { ...facts, closesAt: event.closes_at };
    case "queued":
      return { ...facts, queue: event.queue };
    case "assigned":
      return applyAssigned(facts, event, agent);
    case "disposition":
      return { ...facts, disposition: event.code };
    case "closed": {
      const phase = facts.phase === "open" ? "wrap-up" : facts.phase;
      return { ...facts, isClosed: true, phase, since: null, closesAt: null, parked: null, overdue: null, completing: null };
    }
    case "concluded": {
      const next = event.agent === facts.assigned ? { ...facts, assigned: "" } : facts;
      return event.agent === agent ? markDone(next, event.at) : next;
    }
    case "stopped":
      return markDone(facts, event.at);
    case "identified":
    case "consult_requested":
    case "consult_offered":
    case "consult_offer_ended":
    case "consult_accepted":
    case "consult_ended":
    case "parked":
    case "unparked":
    case "inbox_changed":
    case "seen":
    case "completing":
    case "completion_canceled":
    case "linked":
    case "rule_applied":
    case "action":
    case "tags_changed":
    case "follow_up_resolved":
    case "reply_deadline_missed":
      return applyCenterEvent(facts, event, agent);
    default:
      event.type satisfies IgnoredEvent | MessagingEvent | "flow" | "offered" | "file_gone";
      return facts;
  }
}

const markDone = (facts: Facts, at: string): Facts =>
  facts.phase === "done" ? facts : { ...facts, phase: "done", since: null, closesAt: null, doneAt: at };

const withLastText = (facts: Facts, seq: number | undefined, text: string, edit?: number): Facts =>
  facts.last && facts.last.seq === seq ? { ...facts, last: { ...facts.last, text, ...(edit && { edit }) } } : facts;

function applyRedaction(facts: Facts, { of, ranges }: EventOf<"message_redacted">): Facts {
  const { last } = facts;
  const isLast = last && (last.edit ?? last.seq) === of;
  return { ...facts, last: isLast ? { ...last, text: redactText(last.text, ranges) } : last };
}

function applyAssigned(facts: Facts, event: EventOf<"assigned">, agent: string): Facts {
  const next = { ...facts, assigned: event.agent };
  return event.agent === agent ? { ...next, phase: facts.isClosed ? "wrap-up" : "open" } : next;
}

function applyCenterEvent(facts: Facts, event: EventOf<CenterEvent>, agent: string): Facts {
  const next = { ...facts, ...centerChanges(facts, event, agent) };
  // Parking pauses the idle timers.
  if (event.type === "parked") return { ...next, closesAt: null };
  if (!facts.invitedAs && next.invitedAs === "consult") return { ...next, since: event.at };
  // An invited colleague has no wrap-up.
  return facts.invitedAs && !next.invitedAs && facts.assigned !== agent ? markDone(next, event.at) : next;
}

function applyJoined(facts: Facts, party: Party, agent: string): Facts {
  const present = new Map(facts.present).set(party.party, party);
  if (party.role === "customer") return { ...facts, present, customer: party.party, nick: party.nick ?? "" };
  if (party.agent !== agent) return { ...facts, present };
  return { ...facts, present, phase: "open", me: party.party, audience: party.audience ?? "all" };
}

function applyLeft(facts: Facts, { party, reason, at }: EventOf<"left">, agent: string): Facts {
  const present = new Map(facts.present);
  present.delete(party);
  const next = { ...facts, present };
  // To become visible to the customer, a consultant leaves and then joins again with the next event.
  if (facts.audience !== "all" && (facts.invitedAs === "conference" || facts.assigned === agent)) return next;
  return party === facts.me && reason !== "closed" && facts.phase === "open" ? markDone(next, at) : next;
}

function applyMessage(facts: Facts, event: EventOf<"message">): Facts {
  const next = applyPublicMessage(facts, event);
  if (facts.invitedAs !== "consult") return next;
  // A consultant owes a reply to colleagues, not to the customer.
  if (event.audience !== "staff") return next;
  const { seq, by = 0, text, at } = event;
  return { ...next, last: { seq, text, at, by }, since: by === facts.me ? null : (facts.since ?? at) };
}

function applyPublicMessage(facts: Facts, { seq, by = 0, text, at, audience, external, new_text }: EventOf<"message">): Facts {
  if (audience !== undefined && audience !== "all") return facts;
  const author = facts.present.get(by);
  const next = { ...facts, closesAt: null, last: { seq, text, at, by, ...(new_text && { new_text }) } };
  if (by === facts.customer && by) return next;
  // A message from a flow or a bot does not count as a reply, so it does not clear `overdue`.
  return external || author?.role === "agent" || author?.role === "supervisor" ? { ...next, overdue: null } : facts;
}

function applyNotice(facts: Facts, event: EventOf<"notice">): Facts {
  const { by = 0 } = event;
  if (event.kind === "read") return by === facts.me && by ? { ...facts, read: Math.max(facts.read, event.read) } : facts;
  // The `attachment_pending` event has already counted this file as a message, so only a missing name is
  // added.
  if (event.kind === "file" && event.attachment)
    return facts.last?.text ? facts : withLastText(facts, event.attachment, event.name);
  if (event.kind === "file") return applyMessage(facts, { ...event, type: "message", text: event.name });
  if (event.kind !== "nick") return resetsIdle(event) ? { ...facts, closesAt: null } : facts;
  const { nick } = event;
  const here = updateParty(facts.present, by, { nick });
  return { ...facts, present: here, nick: by === facts.customer ? nick : facts.nick };
}

function updateParty(here: Facts["present"], party: number, more: Partial<PresentParty>): Facts["present"] {
  const known = here.get(party);
  return known ? new Map(here).set(party, { ...known, ...more }) : here;
}

function mergeData(data: Record<string, string>, set: Record<string, string> = {}, removed: string[] = []) {
  const next = { ...data, ...set };
  for (const key of removed) delete next[key];
  return next;
}
