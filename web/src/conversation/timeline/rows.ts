/** Turns events into timeline rows: day separators, runs of messages by one author, and event lines. Pure. */

import type { Event, EventOf, FileNoticeEvent, UrlNoticeEvent } from "../../api/index.ts";
import { daysBetween } from "../../i18n/time.ts";
import { arrivedAt } from "../events.ts";
import type { ConversationView } from "../model.ts";
import type { DescribeEvent } from "./describe.ts";

export type Row =
  | { kind: "day"; key: string; at: string }
  | { kind: "new"; key: string }
  | { kind: "line"; key: string; event: Event; text: string; folded?: Row[] }
  | { kind: "link"; key: string; event: UrlNoticeEvent }
  | { kind: "file"; key: string; event: FileNoticeEvent; isGone: boolean }
  | { kind: "message"; key: string; event: EventOf<"message"> | EventOf<"note">; mine: boolean; last: boolean };

export interface RowsOptions {
  model: Pick<ConversationView, "isMine" | "party">;
  describe: (event: Event) => ReturnType<DescribeEvent>;
  /** The first unread event. */
  unread?: number | undefined;
}

const key = (event: Event): string => `e${event.seq}`;

export function buildRows(events: readonly Event[], { model, describe, unread }: RowsOptions): Row[] {
  const out: Row[] = [];
  const gone = new Set(events.flatMap((event) => (event.type === "file_gone" ? [event.of] : [])));
  let before: Event | undefined;
  for (const event of events) {
    const row = rowOf(event, model, describe, gone);
    if (!row) continue;
    if (!before || daysBetween(arrivedAt(before), arrivedAt(event)) !== 0)
      out.push({ kind: "day", key: `d${event.seq}`, at: arrivedAt(event) });
    if (unread !== undefined && event.seq >= unread && (before?.seq ?? 0) < unread) out.push({ kind: "new", key: "new" });
    endRun(out.at(-1), row);
    out.push(row);
    before = event;
  }
  return out;
}

function rowOf(event: Event, model: RowsOptions["model"], describe: RowsOptions["describe"], gone: Set<number>): Row | null {
  if (event.type === "message" || event.type === "note") {
    return { kind: "message", key: key(event), event, mine: model.isMine(event.by), last: true };
  }
  if (event.type === "notice" && event.kind === "url") return { kind: "link", key: key(event), event };
  if (event.type === "notice" && event.kind === "file" && (event.here || gone.has(event.seq)))
    return { kind: "file", key: key(event), event, isGone: gone.has(event.seq) };
  const text = describe(event);
  return text === null ? null : { kind: "line", key: key(event), event, text };
}

/** Only the last message of a run shows an avatar and a time. */
function endRun(previous: Row | undefined, next: Row): void {
  if (previous?.kind !== "message" || next.kind !== "message") return;
  const isSame = previous.event.by === next.event.by && previous.event.audience === next.event.audience;
  const isSoon = Date.parse(next.event.at) - Date.parse(previous.event.at) < 60_000;
  if (isSame && isSoon) previous.last = false;
}
