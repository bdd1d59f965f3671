/** Today's figures of several queues together. */

import type { TodayRow } from "../../api/index.ts";
import { commonTarget } from "../../staff/serviceLevel.ts";

/** Ratios come from the sums, so that a small queue weighs less than a large one. */
export function totalsOf(queues: readonly TodayRow[]) {
  const sum = (field: "offered" | "answered" | "abandoned" | "answered_in_time" | "service_level_base" | "answered_wait_ms") =>
    queues.reduce((total, queue) => total + queue[field], 0);
  const ratio = (part: number, whole: number) => (whole ? part / whole : null);
  const active = queues.filter((queue) => queue.service_level_base > 0);
  return {
    offered: sum("offered"),
    answered: sum("answered"),
    abandoned: sum("abandoned"),
    serviceLevel: ratio(sum("answered_in_time"), sum("service_level_base")),
    target: commonTarget(active.map((queue) => queue.service_level_target / 100)),
    asaMs: ratio(sum("answered_wait_ms"), sum("answered")),
  };
}
