/** The customers who wait on any channel, for the monitor and the wallboard. */

import { useComputed } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { Backlog, Board } from "../../api/index.ts";
import { language } from "../../i18n/index.ts";
import { urlQuery } from "../../staff/address.ts";
import { callStaff, isSupervisor, now } from "../../staff/index.ts";
import { useResource } from "../../staff/requests.ts";

const REFRESH_MS = 30_000;
/** The first count of a long backlog takes several seconds. */
const TIMEOUT_MS = 60_000;

/** Reads periodically while the page is visible, for the unit that it shows. */
function usePolled<T>(isWanted: boolean, read: (unit: string | undefined) => Promise<T>): T | null {
  const tick = useComputed(() => Math.floor(now.value / REFRESH_MS)).value;
  const revision = useRef(tick);
  if (!document.hidden) revision.current = tick;
  const unit = urlQuery.value["unit"] || undefined;
  return useResource(async () => (isWanted ? read(unit) : null), `${unit} ${isWanted}`, revision.current).data.value;
}

const readBacklog = (of: string, unit: string | undefined) =>
  callStaff("GET /v1/statistics/backlog", { query: { of, unit }, timeoutMs: TIMEOUT_MS });

/** By channel. It is null while only the queues can have waiting customers, because the board shows those. */
export function useBacklog(board: Board | null): Backlog | null {
  const backlog = usePolled(isSupervisor.value, (unit) => readBacklog("channel", unit));
  return backlog && (board?.unattended !== undefined || backlog.total.waiting > backlog.total.queued) ? backlog : null;
}

/** The work outside live chats of each queue or agent: who waits for them, and their replies today. */
export function useInboxWork(of: "queue" | "agent", isWanted: boolean, day: string | undefined) {
  const backlog = usePolled(isWanted, (unit) => readBacklog(of, unit));
  const today = usePolled(isWanted && !!day, (unit) => {
    const query = { of, unit, from: day ?? "", to: day ?? "", metrics: "inbox_replies" };
    return callStaff("GET /v1/statistics", { query, timeoutMs: TIMEOUT_MS });
  });
  return (id: string) => {
    const { waiting = 0, queued = 0, oldest_since: since = null } = backlog?.rows[id] ?? {};
    return { waiting: waiting - queued, since, replies: today?.rows.find((row) => row.id === id)?.metrics["inbox_replies"] ?? 0 };
  };
}

export type InboxWork = ReturnType<typeof useInboxWork>;

/** The channels on which customers wait, the oldest wait first. */
export const oldestFirst = ({ rows }: Backlog) =>
  Object.entries(rows).sort(([, a], [, b]) => (a.oldest_since ?? "").localeCompare(b.oldest_since ?? ""));

/** Today's share of one channel, or of all. */
export function repliesInTime({ today }: Board, channel?: string): string {
  const unit = urlQuery.value["unit"];
  const rows = (today?.inbox ?? []).filter((row) => (!channel || row.channel === channel) && (!unit || row.unit === unit));
  const inTime = rows.reduce((sum, row) => sum + row.in_time, 0);
  const all = rows.reduce((sum, row) => sum + row.late, inTime);
  return all ? (inTime / all).toLocaleString(language.value, { style: "percent", maximumFractionDigits: 1 }) : "–";
}
