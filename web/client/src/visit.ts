/** What a client stores: the request while a session is being created, and then its party and token. */

import type { Call, Entered } from "../../src/api/index.ts";

/** How a conversation begins. */
export interface Start {
  nick?: string;
  /** The first message. */
  text?: string;
  contact?: Record<string, string>;
  /** Userdata, whose keys begin with `customer.`. */
  data?: Record<string, string>;
  /** An existing session, which `invitation` or `resume` opens. */
  invited?: string;
  invitation?: string;
  /** The token of a resume link. */
  resume?: string;
  /** The token of the closed session `invited`, which `text` answers in a new, unverified one. */
  continues?: string;
}

/** The value of `holdfast.visit.NAME` in storage. All tabs of a browser share it. */
export interface Visit extends Start, Partial<Entered> {
  /** The creation key. It is stored before it is used, so that a retry after a restart finds the same session. */
  key: string;
  /** The address from `contact`, which the server does not show to customers. */
  email?: string;
  identity?: string;
  /** The hash of the identity's `sub`, or "" without one. Earlier releases did not store it. */
  subject?: string;
  /** When the token was issued, by the local clock. */
  issued?: number;
  /** The name of the registered push device. */
  device?: string;
}

export type Created = Visit & Entered;

export const isCreated = (visit: Visit | null): visit is Created => !!visit?.session;

/** Creates, joins or resumes the session. Every retry sends the same key and body, without empty fields. */
export function enter(call: Call<"public">, visit: Visit, service: string): Promise<Entered> {
  const { key, contact, data, invitation, resume, continues, invited = "" } = visit;
  if (resume) return call("POST /v1/sessions/{session}/resume", { path: { session: invited }, body: { token: resume } });
  const [nick, text, identity] = [visit.nick, visit.text, visit.identity].map((value) => value || undefined);
  const header = { "Idempotency-Key": key };
  if (continues && text)
    return call("POST /v1/sessions/{session}/continue", { path: { session: invited }, token: continues, header, body: { text } });
  return invitation
    ? call("POST /v1/sessions/{session}/join", { path: { session: invited }, header, body: { invitation, nick } })
    : call("POST /v1/sessions", { header, body: { service, nick, text, contact, data, identity } });
}
