/** The open conversations of the team inbox, by channel. */

import { choices } from "./choices.ts";
import { callStaff } from "./index.ts";
import { useResource } from "./requests.ts";

export const hasInbox = (): boolean => !!choices.value?.services.some(({ inbox }) => inbox);

/** Counts all of the caller's units, and reloads when `revision` changes. Web chats have the channel `web`, as in reports. */
export function useBacklog(revision: unknown) {
  const counts = useResource(() => callStaff("GET /v1/inbox/counts", { query: { agents: "none" } }), "", revision).data.value;
  return counts?.channels.map((row) => ({ ...row, channel: row.channel ?? "web" }));
}

/** Sums a field over the rows of one channel, or of all. */
export const sumOf = <K extends string>(rows: ({ channel: string } & Record<K, number>)[], key: K, channel?: string): number =>
  rows.reduce((sum, row) => sum + (!channel || row.channel === channel ? row[key] : 0), 0);
