/** Whether a change is good or bad. Volumes and occupancy are neither. */

import type { Metric } from "../i18n.ts";

const BETTER_WHEN: Record<"up" | "down", Metric[]> = {
  up: ["replies_in_time", "service_level", "csat", "mean_score", "survey_response_rate", "acceptance_rate", "bot_containment"],
  down: [
    "first_reply_time",
    "asa",
    "average_wait",
    "longest_wait",
    "abandon_rate",
    "aht",
    "first_response_time",
    "response_time",
    "resolution_time",
  ],
};

export function rateChange(metric: Metric, direction: "up" | "down"): "better" | "worse" | undefined {
  if (BETTER_WHEN[direction].includes(metric)) return "better";
  return BETTER_WHEN[direction === "up" ? "down" : "up"].includes(metric) ? "worse" : undefined;
}
