/** Which messages a customer has not read. Pure. */

import type { Event, Party } from "../../src/api/index.ts";
import { isMessage } from "./events.ts";

/** Whether it is a message, file or link from anyone but this party. */
export const isIncoming = (event: Event, party: number): boolean =>
  event.by !== party && (isMessage(event) || (event.type === "notice" && event.kind === "url"));

/**
 * The incoming messages after `read`. Answering a message or ending the chat counts as reading, as it does on
 * the server. The automatic messages of its end and its survey never count.
 */
export function unreadAfter(read: number, events: readonly Event[], party: number, parties: ReadonlyMap<number, Party>): Event[] {
  const closed = events.find((event) => event.type === "closed");
  let unread: Event[] = [];
  for (const event of events) {
    const hasLeft = event.type === "left" && event.party === party && event.reason === "own";
    const isAutomatic = (parties.get(event.by ?? 0)?.role ?? "flow") === "flow";
    const isEpilogue = closed && isAutomatic && event.at >= closed.at;
    if (hasLeft || (event.by === party && (isMessage(event) || event === closed))) unread = [];
    else if (event.seq > read && isIncoming(event, party) && !isEpilogue) unread.push(event);
  }
  return unread;
}
