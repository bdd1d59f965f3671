/** What pages say about an event that is no message: one line, or nothing. */

import { isolate, say } from "../../i18n/index.ts";
import type { Event, Party } from "../../transport/index.ts";
import type { Talk } from "../model.ts";

export type Tell = (event: Event, talk: Talk) => string | null;

const ENDS: Record<string, Parameters<typeof say>[0]> = {
  empty: "talk.endedEmpty",
  longest_wait: "talk.endedWait",
  idle: "talk.endedIdle",
};

/** The name of a party as the reader knows it. */
export function nameOf(party: Party | undefined): string {
  return isolate(party?.nick || say("talk.someone"));
}

/** What customers are told. Of themselves they hear nothing that they have just done. */
export const tell: Tell = (event, talk) => {
  const about = (key: Parameters<typeof say>[0], party: number | undefined): string | null => {
    const who = talk.party(party);
    return talk.isMine(party) || !who || who.role === "flow" ? null : say(key, { name: nameOf(who) });
  };
  switch (event.type) {
    case "joined":
      return about("talk.joined", event.party.party);
    case "left":
      return event.reason === "closed" ? null : about("talk.left", event.party);
    case "away":
      return about("talk.away", event.party);
    case "back":
      return about("talk.back", event.party);
    case "closed":
      return say(ENDS[event.why] ?? "talk.ended");
    case "notice":
      if (event.kind === "nick") return say("talk.renamed", { name: isolate(event.nick ?? "") });
      if (event.kind === "file") return say("talk.file", { name: nameOf(talk.party(event.by)), file: isolate(event.name ?? "") });
      return null;
    default:
      return null;
  }
};
