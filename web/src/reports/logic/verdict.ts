/** Whether a change is good or bad. Volumes and occupancy are neither. */

import type { Metric } from "../i18n.ts";

const BETTER: Record<"up" | "down", Metric[]> = {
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

export function judge(metric: Metric, direction: "up" | "down"): "better" | "worse" | undefined {
  if (BETTER[direction].includes(metric)) return "better";
  return BETTER[direction === "up" ? "down" : "up"].includes(metric) ? "worse" : undefined;
}
