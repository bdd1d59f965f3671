/** A conversation's contact, consults, parking, tags and reply deadline, derived from its events. Pure. */

import type { CenterEvent, ConsultMode, DeadlineKind, EventOf } from "../../api/index.ts";

export interface OpenConsult {
  /** The `seq` of its request. */
  consult: number;
  mode: ConsultMode;
  target: EventOf<"consult_requested">["target"];
  /** The colleague who accepted; empty until then. */
  agent: string;
}

export interface CenterFacts {
  /** The latest link to a contact. */
  link: EventOf<"identified"> | null;
  consults: readonly OpenConsult[];
  /** How the desk's agent takes part, if they were invited. */
  invitedAs: ConsultMode | null;
  parked: EventOf<"parked"> | null;
  /** Its state in the team inbox. The last one stays after the close. */
  inbox: EventOf<"inbox_changed"> | null;
  /** Set while a completion can be undone. */
  completing: EventOf<"completing"> | null;
  /** The conversation that continues it after a merge. */
  mergedInto: string;
  /** The `seq` of a note that mentions the agent, until they have seen it. */
  mention: number;
  /** A mentioned agent may write notes without joining. */
  wasMentioned: boolean;
  tags: readonly string[];
  /** The reply deadline that was missed, until the customer gets a reply. */
  overdue: DeadlineKind | null;
}

export const NO_CENTER_FACTS: CenterFacts = {
  link: null,
  consults: [],
  invitedAs: null,
  parked: null,
  inbox: null,
  completing: null,
  mergedInto: "",
  mention: 0,
  wasMentioned: false,
  tags: [],
  overdue: null,
};

/** The facts that one event changes. `me` is the desk's agent. */
export function centerChanges(facts: CenterFacts, event: EventOf<CenterEvent>, me: string): Partial<CenterFacts> {
  const withConsults = (consults: readonly OpenConsult[]) => ({
    consults,
    invitedAs: consults.findLast(({ agent }) => agent === me)?.mode ?? null,
  });
  switch (event.type) {
    case "identified":
      return { link: event };
    case "consult_requested":
      return withConsults([...facts.consults, { consult: event.seq, mode: event.mode, target: event.target, agent: "" }]);
    case "consult_offered":
    case "consult_offer_ended":
      return {};
    case "consult_accepted":
      return withConsults(
        facts.consults.map((open) => (open.consult === event.consult ? { ...open, agent: event.agent } : open)),
      );
    case "consult_ended":
      return withConsults(facts.consults.filter(({ consult }) => consult !== event.consult));
    case "parked":
      return { parked: event, overdue: null };
    case "unparked":
      return { parked: null };
    case "inbox_changed":
      if (event.why === "routed") return { inbox: null };
      return { inbox: event, ...(event.state === "open" && { parked: null }), ...(!event.waiting_since && { overdue: null }) };
    case "seen":
      return event.agent === me && event.through >= facts.mention ? { mention: 0 } : {};
    case "completing":
      return { completing: event };
    case "completion_canceled":
      return { completing: null };
    case "linked":
      return event.relation === "merged_into" ? { mergedInto: event.linked_session } : {};
    case "tags_changed": {
      if (event.of === "contact") return {};
      return { tags: [...new Set([...facts.tags, ...event.added])].filter((tag) => !event.removed.includes(tag)) };
    }
    case "rule_applied":
    case "action":
    case "follow_up_resolved":
      return {};
    case "reply_deadline_missed":
      return { overdue: event.kind };
  }
}
