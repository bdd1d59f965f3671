/** The member of staff whom the widget's header shows. */

import type { ConversationView } from "../conversation/view.ts";

export interface Partner {
  nick: string;
  isAway: boolean;
}

/** The last agent or supervisor who joined and has not left. One who was there at the close stays shown. */
export function partnerOf(model: ConversationView): Partner | null {
  const isAway = new Map<number, boolean>();
  for (const event of model.events.value) {
    if (event.type === "joined" && ["agent", "supervisor"].includes(event.party.role)) isAway.set(event.party.party, false);
    if ((event.type === "away" || event.type === "back") && isAway.has(event.party))
      isAway.set(event.party, event.type === "away");
    if (event.type === "left" && event.reason !== "closed") isAway.delete(event.party);
  }
  const last = [...isAway].at(-1);
  return last ? { nick: model.party(last[0])?.nick ?? "", isAway: last[1] } : null;
}
