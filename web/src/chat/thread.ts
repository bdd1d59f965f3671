/** What connects a conversation with the one before it, and whether a closed one invites an answer. */

import type { Conversation, State } from "../../client/src/index.ts";
import { urlOptions } from "./asked.ts";
import { store } from "./storage.ts";

/** Access to the conversation that `next` continues. */
export interface PreviousAccess {
  session: string;
  token: string;
  /** Absent if `token` is that of a link, which must be exchanged first. */
  party?: number;
  next: string;
}

const keyOf = (name: string) => `link.${name}/previous`;

export function rememberPrevious(name: string, { session, access, party }: Conversation, next: string): void {
  store.set(keyOf(name), { session, token: access.token, party, next });
}

export const forgetPrevious = (name: string): void => store.remove(keyOf(name));

/** The link in an emailed reply opens its question too. */
export function previousOf(name: string, session: string): PreviousAccess | undefined {
  const stored = store.get<PreviousAccess>(keyOf(name));
  if (stored?.next === session) return stored;
  return urlOptions.previous && urlOptions.resume?.session === session ? { ...urlOptions.previous, next: session } : undefined;
}

/** Whether an agent has replied to a message that the customer left, so that the customer could not answer in time. */
export function hasLateReply({ events, parties }: State): boolean {
  const wasLeft = events.some((event) => event.type === "data" && event.set?.["system.deferred"]);
  return wasLeft && events.some(({ type, by = 0 }) => type === "message" && /agent|supervisor/.test(parties.get(by)?.role ?? ""));
}
