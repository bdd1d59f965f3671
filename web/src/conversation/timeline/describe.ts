/** The timeline's one-line texts for events other than messages. */

import { isolate, t } from "../../i18n/index.ts";
import type { Event, Party } from "../../transport/index.ts";
import type { ConversationModel } from "../model.ts";

export type DescribeEvent = (event: Event, model: ConversationModel) => string | null;

const CLOSE_TEXTS: Record<string, Parameters<typeof t>[0]> = {
  empty: "talk.endedEmpty",
  longest_wait: "talk.endedWait",
  idle: "talk.endedIdle",
};

export function nameOf(party: Party | undefined): string {
  return isolate(party?.nick || t("talk.someone"));
}

/** What customers see. Their own actions are not reported back to them. */
export const describeForCustomer: DescribeEvent = (event, model) => {
  const about = (key: Parameters<typeof t>[0], party: number | undefined): string | null => {
    const who = model.party(party);
    return model.isMine(party) || !who || who.role === "flow" ? null : t(key, { name: nameOf(who) });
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
      return t(CLOSE_TEXTS[event.why] ?? "talk.ended");
    case "notice":
      if (event.kind === "nick") return t("talk.renamed", { name: isolate(event.nick ?? "") });
      if (event.kind === "file") return t("talk.file", { name: nameOf(model.party(event.by)), file: isolate(event.name ?? "") });
      return null;
    default:
      return null;
  }
};
