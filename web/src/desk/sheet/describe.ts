/** Event texts of the desk. Omits the agent's own actions, and states that the page shows elsewhere. */

import type { DescribeEvent } from "../../conversation/index.ts";
import { dispositionTitle } from "../../staff/choices.ts";
import { describeWithNames } from "../../staff/describe.ts";
import { me } from "../../staff/index.ts";

export const describeOnDesk: DescribeEvent = (event, model) => {
  switch (event.type) {
    case "queued":
    case "offered":
    case "away":
    case "back":
    case "stopped":
      return null;
    case "identified":
      // The panel shows the contact, so only a change needs a line.
      return model.events.peek().find(({ type }) => type === "identified")?.seq === event.seq
        ? null
        : describeWithNames(event, model);
    case "joined":
      return event.party.role === "customer" ? null : describeWithNames(event, model);
    case "concluded":
      return event.agent === me.value?.agent ? null : describeWithNames(event, model);
    case "disposition":
      return describeWithNames({ ...event, code: dispositionTitle(event.code) }, model);
    default:
      return describeWithNames(event, model);
  }
};
