/** What connects a conversation with the one before it, and whether a closed one invites an answer. */

import type { Conversation, State } from "../../client/src/index.ts";
import { store, storedVisit } from "./storage.ts";

/** Access to the conversation that `next` continues. */
export interface Previous {
  session: string;
  token: string;
  party: number;
  next: string;
}

const keyOf = (name: string) => `link.${name}/previous`;

export function rememberPrevious(name: string, { session, access, party }: Conversation, next: string): void {
  store.set(keyOf(name), { session, token: access.token, party, next });
}

export const forgetPrevious = (name: string): void => store.remove(keyOf(name));

/** An emailed link may open the reply in the browser that still has the question. */
export function previousOf(name: string, session: string, [first]: State["events"]): Previous | undefined {
  const [stored, own] = [store.get<Previous>(keyOf(name)), storedVisit()];
  if (stored?.next === session) return stored;
  const isOwn = first?.type === "created" && own?.session && first.reopens === own.session && own.subject === "";
  return isOwn ? ({ ...own, next: session } as Previous) : undefined;
}

/** Whether an agent has replied to a message that the customer left, so that the customer could not answer in time. */
export function hasLateReply({ events, parties }: State): boolean {
  const wasLeft = events.some((event) =>
    event.type === "data" ? event.set?.["system.deferred"] : event.type === "created" && event.reopens,
  );
  return wasLeft && events.some(({ type, by = 0 }) => type === "message" && /agent|supervisor/.test(parties.get(by)?.role ?? ""));
}
