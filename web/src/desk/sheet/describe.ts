/** What the desk says of events: not what the agent has just done, nor what the page shows elsewhere for as long as it is so. */

import type { Tell } from "../../conversation/index.ts";
import { resultName } from "../../staff/choices.ts";
import { tellByName } from "../../staff/describe.ts";
import { me } from "../../staff/index.ts";

export const tellDesk: Tell = (event, talk) => {
  switch (event.type) {
    case "queued":
    case "offered":
    case "away":
    case "back":
    case "stopped":
      return null;
    case "joined":
      return event.party.role === "customer" ? null : tellByName(event, talk);
    case "assigned":
    case "concluded":
      return event.agent === me.value?.agent ? null : tellByName(event, talk);
    case "disposition":
      return tellByName({ ...event, code: resultName(event.code) }, talk);
    default:
      return tellByName(event, talk);
  }
};
