/** The customers who wait on any channel, for the monitor and the wallboard. */

import { useComputed } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { Backlog, Board } from "../../api/index.ts";
import { language } from "../../i18n/index.ts";
import { asked } from "../../staff/address.ts";
import { callStaff, isSupervisor, now } from "../../staff/index.ts";
import { useResource } from "../../staff/requests.ts";

const REFRESH_MS = 30_000;
/** The first count of a long backlog takes several seconds. */
const TIMEOUT_MS = 60_000;

/** By channel. It is null while only the queues can have waiting customers, because the board shows those. */
export function useBacklog(board: Board | null): Backlog | null {
  const tick = useComputed(() => Math.floor(now.value / REFRESH_MS)).value;
  const revision = useRef(tick);
  if (!document.hidden) revision.current = tick;
  const [unit, isAllowed] = [asked.value["unit"] || undefined, isSupervisor.value];
  const read = async () =>
    isAllowed ? callStaff("GET /v1/statistics/backlog", { query: { of: "channel", unit }, timeoutMs: TIMEOUT_MS }) : null;
  const backlog = useResource(read, `${unit} ${isAllowed}`, revision.current).data.value;
  return backlog && (board?.unattended !== undefined || backlog.total.waiting > backlog.total.queued) ? backlog : null;
}

/** The channels on which customers wait, the oldest wait first. */
export const oldestFirst = ({ rows }: Backlog) =>
  Object.entries(rows).sort(([, a], [, b]) => (a.oldest_since ?? "").localeCompare(b.oldest_since ?? ""));

/** Today's share of one channel, or of all. */
export function repliesInTime({ today }: Board, channel?: string): string {
  const unit = asked.value["unit"];
  const rows = (today?.inbox ?? []).filter((row) => (!channel || row.channel === channel) && (!unit || row.unit === unit));
  const inTime = rows.reduce((sum, row) => sum + row.in_time, 0);
  const all = rows.reduce((sum, row) => sum + row.late, inTime);
  return all ? (inTime / all).toLocaleString(language.value, { style: "percent", maximumFractionDigits: 1 }) : "–";
}
