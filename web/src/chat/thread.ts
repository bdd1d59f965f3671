/** What connects a conversation with the one before it, and whether a closed one invites an answer. */

import type { Conversation, State } from "../../client/src/index.ts";
import { asked } from "./asked.ts";
import { store, storedVisit } from "./storage.ts";

/** Access to the conversation that `next` continues. */
export interface Previous {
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

/** An emailed link opens the question too, unless the browser still has it. */
export function previousOf(name: string, session: string, [first]: State["events"]): Previous | undefined {
  const [stored, own] = [store.get<Previous>(keyOf(name)), storedVisit()];
  if (stored?.next === session) return stored;
  const reopens = first?.type === "created" && first.reopens;
  if (!reopens) return undefined;
  if (reopens === own?.session && own.subject === "") return { ...own, next: session } as Previous;
  return asked.previous && asked.resume?.session === session
    ? { session: reopens, token: asked.previous, next: session }
    : undefined;
}

/** Whether an agent has replied to a message that the customer left, so that the customer could not answer in time. */
export function hasLateReply({ events, parties }: State): boolean {
  const wasLeft = events.some((event) =>
    event.type === "data" ? event.set?.["system.deferred"] : event.type === "created" && event.reopens,
  );
  return wasLeft && events.some(({ type, by = 0 }) => type === "message" && /agent|supervisor/.test(parties.get(by)?.role ?? ""));
}
