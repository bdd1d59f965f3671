/** Explains why the matchmaker chose this agent. */

import type { OfferReasons } from "../../api/index.ts";
import { skillLevels } from "../../staff/choices.ts";
import { waitTime } from "../../staff/index.ts";
import { tDesk } from "../i18n.ts";

export function matchReasonText({ tier, eligible, idle_s: idle, levels }: OfferReasons): string {
  if (tier === 0) return tDesk("why.preferred");
  const skills = skillLevels(levels);
  return [
    eligible > 1 ? tDesk("why.first", { count: eligible, idle: waitTime(idle) }) : tDesk("why.only"),
    skills && tDesk("why.skills", { skills }),
    tier > 1 && tDesk("why.expanded", { tier }),
  ]
    .filter(Boolean)
    .join(" ");
}
