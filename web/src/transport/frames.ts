/** What server and pages say to each other: docs/integration/api.md, sections "Events" and "Live: WebSocket". */

import type { ProblemDetails } from "./http.ts";

export type Role = "customer" | "agent" | "supervisor" | "bot" | "flow" | "integration";
export type Audience = "all" | "staff" | "supervisors" | { only: number };

export interface Party {
  party: number;
  role: Role;
  nick?: string;
  /** Staff are told who it is. */
  agent?: string;
  audience?: Audience;
}

interface Base {
  seq: number;
  at: string;
  by?: number;
  by_staff?: string;
  by_integration?: string;
  audience?: Audience;
  id?: string;
  /** In how many places something was hidden that may not be stored. */
  masked?: number;
}

interface Types {
  created: { service: string; data?: Record<string, string>; contact?: Record<string, string>; unit?: string; identity?: string };
  joined: { party: Party };
  left: { party: number; reason: string; then?: string };
  away: { party: number };
  back: { party: number };
  message: { text: string; content?: Content; answer?: Answer };
  notice: {
    kind: string;
    url?: string;
    name?: string;
    data?: string;
    file?: string;
    bytes?: number;
    mime?: string;
    /** The file is kept by the server; others lie elsewhere. */
    here?: boolean;
    scanned?: boolean;
    nick?: string;
    read?: number;
  };
  data: { set?: Record<string, string>; removed?: string[] };
  queued: { queue: string; priority?: number; since?: string };
  flow: { step: string; state: string; result?: string };
  offered: { reservation: string; agent: string; queue?: string; deadline?: string };
  offer_ended: { reservation: string; why: string };
  assigned: { reservation?: string; agent: string };
  concluded: { reservation?: string; agent: string; why?: string };
  transferred: { to: { agent?: string; queue?: string } };
  disposition: { code: string };
  note: { text: string };
  file_gone: { of: number; why: string };
  idle_alert: { closes_at: string };
  closed: { why: string };
  stopped: { why: string };
}

export type ContentType = "quick_replies" | "list" | "cards" | "form" | "time" | "link" | "media";

/** Something to look at or to answer, beside the text that says the same. */
export interface Content {
  type: ContentType;
  button?: string;
  multiple?: boolean;
  items: ContentItem[];
}

export interface ContentItem {
  id?: string;
  title?: string;
  text?: string;
  image?: string;
  section?: string;
  url?: string;
  file?: number;
  at?: string;
  minutes?: number;
  input?: "text" | "email" | "phone" | "number" | "date" | "choice";
  required?: boolean;
  choices?: string[];
  actions?: { id?: string; title: string; url?: string }[];
}

/** The answer to a message with content. */
export interface Answer {
  to: number;
  picked?: string[];
  values?: Record<string, string>;
}

/** One event of a session. Later releases add types and fields: pass over what is unknown. */
export type Event = { [Type in keyof Types]: Base & { type: Type } & Types[Type] }[keyof Types];
export type EventOf<Type extends keyof Types> = Extract<Event, { type: Type }>;

/** A write of a page. It travels under the same id until it is answered. */
export interface Write {
  op: string;
  id: string;
  text?: string;
  after?: number;
  audience?: Audience;
  content?: Content;
  answer?: Answer;
  [field: string]: unknown;
}

export interface Ack {
  id: string;
  seq?: number;
  at?: string;
  repeated?: boolean;
  session?: string;
}

export interface Rejection extends ProblemDetails {
  id?: string;
  session?: string;
}

export interface Typing {
  party: number;
  on: boolean;
  preview?: string;
}

/** What a mask hid in a message, for staff who are in the conversation. Nobody may keep it. */
export interface Original {
  seq: number;
  until: string;
  text: string;
}

export interface Offer {
  reservation: string;
  session: string;
  queue: string;
  service?: string;
  nick?: string;
  /** The chat is over: what is offered is what it left to do. */
  afterwards?: boolean;
  /** What a bot has made of it so far. */
  summary?: string | null;
  deadline: string;
  /** Since when the customer waits, their first words, and who was offered it before. */
  since?: string;
  first?: string;
  agents?: string[];
  contact?: Record<string, string>;
}

export interface AgentState {
  state: string;
  reason?: string;
  capacity?: number;
  busy?: number;
  seq?: number;
}

/** A frame of the server: one of these fields is there. */
export interface Frame {
  event?: Event;
  ack?: Ack;
  refused?: Rejection;
  typing?: Typing;
  original?: Original;
  pong?: boolean;
  resume?: { within_ms: number };
  session?: string;
  offer?: Offer;
  offer_ended?: { reservation: string; why: string };
  agent?: AgentState;
  ended?: { session: string };
}
