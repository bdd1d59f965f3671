/** Folds runs of routine events, so that they do not push the customer's question off the screen. Pure. */

import type { Event } from "../../api/index.ts";
import type { Row } from "../../conversation/timeline/rows.ts";

const ROUTINE_EVENTS: readonly Event["type"][] = [
  "data",
  "identified",
  "queued",
  "joined",
  "left",
  "away",
  "back",
  "assigned",
  "transferred",
  "inbox_changed",
  "parked",
  "unparked",
  "reply_deadline_missed",
  "concluded",
  "disposition",
  "stopped",
];

const isRoutine = (row: Row | undefined): row is Row & { kind: "line" } =>
  row?.kind === "line" && ROUTINE_EVENTS.includes(row.event.type);

/** The last row stays visible, because it says what has just happened. */
export function foldRoutine(rows: Row[]): Row[] {
  const out: Row[] = [];
  for (const row of rows) {
    const before = out.at(-1);
    if (isRoutine(before) && isRoutine(row) && row !== rows.at(-1))
      out[out.length - 1] = { ...before, folded: [...(before.folded ?? [before]), row] };
    else out.push(row);
  }
  return out;
}
