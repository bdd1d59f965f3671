/** The timeline's one-line texts for events other than messages. */

import type { CenterEvent, CloseReason, Event, IgnoredEvent, MessagingEvent, Party } from "../../api/index.ts";
import { isolate, t } from "../../i18n/index.ts";
import type { ConversationView } from "../model.ts";

export type DescribeEvent = (event: Event, model: ConversationView) => string | null;

/** Events that only staff see a line for. `describeForStaff` must have a case for each. */
export type StaffEvent = RoutingEvent | "disposition" | "data" | "idle_alert" | "stopped";
type RoutingEvent = "queued" | "offered" | "assigned" | "concluded" | "transferred";

const CLOSE_TEXTS: Partial<Record<CloseReason, Parameters<typeof t>[0]>> = {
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
    const subject = model.party(party);
    return model.isMine(party) || !subject || subject.role === "flow" ? null : t(key, { name: nameOf(subject) });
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
    case "message_deleted":
      return t("talk.retracted");
    case "closed":
      return t(CLOSE_TEXTS[event.why] ?? "talk.ended");
    case "notice":
      if (event.kind === "nick") return t("talk.renamed", { name: isolate(event.nick) });
      if (event.kind === "file") return t("talk.file", { name: nameOf(model.party(event.by)), file: isolate(event.name) });
      // A link has its own row in rows.ts, like a stored file. The others are not shown.
      event.kind satisfies "url" | "custom" | "read";
      return null;
    default:
      // These have their own rows, or no line for customers.
      event.type satisfies
        | IgnoredEvent
        | StaffEvent
        | CenterEvent
        | MessagingEvent
        | "created"
        | "message"
        | "note"
        | "flow"
        | "file_gone";
      return null;
  }
};
