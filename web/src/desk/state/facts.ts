/** What the desk has to know of a conversation, gathered event by event: who it is, who waits for whom, what is left to do. Pure. */

import type { Event, EventOf, IgnoredEvent, Party } from "../../api/index.ts";
import { resetsIdle } from "../../conversation/events.ts";

/** `taking`: an accepted offer awaits the server's confirmation. `wrap-up`: closed, but not yet concluded. */
export type Phase = "taking" | "open" | "wrap-up" | "done";

export interface Here extends Party {
  away?: boolean;
}

export interface Facts {
  phase: Phase;
  /** Whether the chat is over: what is taken then is only wrapped up. */
  isClosed: boolean;
  service: string;
  queue: string;
  /** The customer's party and name; the name stays when they have left. */
  customer: number;
  nick: string;
  contact: Record<string, string>;
  data: Record<string, string>;
  /** Who the customer has proved to be. */
  identity: string;
  /** Our own party, and for whom it speaks: `staff` coaches, `supervisors` only listens. */
  me: number;
  audience: Party["audience"];
  here: ReadonlyMap<number, Here>;
  /** Since when the customer waits for a word of ours. */
  since: string | null;
  last: { text: string; at: string; by: number } | null;
  /** How far we have read, on whatever page. */
  read: number;
  notes: readonly EventOf<"note">[];
  disposition: string;
  /** The chat closes then, if nobody writes. */
  closesAt: string | null;
  /** When we were done with it. */
  doneAt: string;
}

export const NOTHING: Facts = {
  phase: "taking",
  isClosed: false,
  service: "",
  queue: "",
  customer: 0,
  nick: "",
  contact: {},
  data: {},
  identity: "",
  me: 0,
  audience: "all",
  here: new Map(),
  since: null,
  last: null,
  read: 0,
  notes: [],
  disposition: "",
  closesAt: null,
  doneAt: "",
};

/** The facts after one more event; `agent` is the reader. */
export function follow(facts: Facts, event: Event, agent: string): Facts {
  switch (event.type) {
    case "created": {
      const { service, contact = {}, data = {}, identity = "" } = event;
      return { ...NOTHING, service, contact, data, identity, since: event.at };
    }
    case "joined":
      return joined(facts, event.party, agent);
    case "left":
      return left(facts, event);
    case "away":
    case "back":
      return { ...facts, here: changed(facts.here, event.party, { away: event.type === "away" }) };
    case "message":
      return said(facts, event);
    case "notice":
      return noticed(facts, event);
    case "data":
      return { ...facts, data: merged(facts.data, event.set, event.removed) };
    case "note":
      return { ...facts, notes: [...facts.notes, event] };
    case "idle_alert":
      return { ...facts, closesAt: event.closes_at };
    case "queued":
      return { ...facts, queue: event.queue };
    case "assigned":
      return event.agent === agent ? { ...facts, phase: facts.isClosed ? "wrap-up" : "open" } : facts;
    case "disposition":
      return { ...facts, disposition: event.code };
    case "closed":
      return { ...facts, isClosed: true, phase: facts.phase === "open" ? "wrap-up" : facts.phase, since: null, closesAt: null };
    case "concluded":
      return event.agent === agent ? done(facts, event.at) : facts;
    case "stopped":
      return done(facts, event.at);
    default:
      event.type satisfies IgnoredEvent | "flow" | "offered" | "transferred" | "file_gone";
      return facts;
  }
}

const done = (facts: Facts, at: string): Facts =>
  facts.phase === "done" ? facts : { ...facts, phase: "done", since: null, closesAt: null, doneAt: at };

function joined(facts: Facts, party: Party, agent: string): Facts {
  const here = new Map(facts.here).set(party.party, party);
  if (party.role === "customer") return { ...facts, here, customer: party.party, nick: party.nick ?? "" };
  if (party.agent !== agent) return { ...facts, here };
  return { ...facts, here, phase: "open", me: party.party, audience: party.audience ?? "all" };
}

function left(facts: Facts, { party, reason, at }: EventOf<"left">): Facts {
  const here = new Map(facts.here);
  here.delete(party);
  const next = { ...facts, here };
  return party === facts.me && reason !== "closed" && facts.phase === "open" ? done(next, at) : next;
}

function said(facts: Facts, { by = 0, text, at, audience }: EventOf<"message">): Facts {
  if (audience !== undefined && audience !== "all") return facts;
  const who = facts.here.get(by);
  const next = { ...facts, closesAt: null, last: { text, at, by } };
  if (by === facts.customer && by) return { ...next, since: facts.since ?? at };
  // What a flow or a bot says answers nobody who waits for a person.
  return who?.role === "agent" || who?.role === "supervisor" ? { ...next, since: null } : facts;
}

function noticed(facts: Facts, event: EventOf<"notice">): Facts {
  const { by = 0 } = event;
  if (event.kind === "read") return by === facts.me && by ? { ...facts, read: Math.max(facts.read, event.read) } : facts;
  if (event.kind === "file") return said(facts, { ...event, type: "message", text: event.name });
  if (event.kind !== "nick") return resetsIdle(event) ? { ...facts, closesAt: null } : facts;
  const { nick } = event;
  const here = changed(facts.here, by, { nick });
  return { ...facts, here, nick: by === facts.customer ? nick : facts.nick };
}

function changed(here: Facts["here"], party: number, more: Partial<Here>): Facts["here"] {
  const known = here.get(party);
  return known ? new Map(here).set(party, { ...known, ...more }) : here;
}

function merged(data: Record<string, string>, set: Record<string, string> = {}, removed: string[] = []) {
  const next = { ...data, ...set };
  for (const key of removed) delete next[key];
  return next;
}
