/** The team inbox by channel: its backlog, and today's replies in time. */

import { useComputed } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { Board } from "../../api/index.ts";
import { language } from "../../i18n/index.ts";
import { asked } from "../../staff/address.ts";
import { sumOf, useBacklog } from "../../staff/backlog.ts";
import { channelTitle } from "../../staff/choices.ts";
import { now } from "../../staff/index.ts";
import { tWatch } from "../i18n.ts";

const REFRESH_MS = 30_000;

/** The share of one channel, or of all. */
export function repliesInTime({ today }: Board, channel?: string): string {
  const inTime = sumOf(today?.inbox ?? [], "in_time", channel);
  const all = inTime + sumOf(today?.inbox ?? [], "late", channel);
  return all ? (inTime / all).toLocaleString(language.value, { style: "percent" }) : "–";
}

export function Backlog({ board }: { board: Board }) {
  const tick = useComputed(() => Math.floor(now.value / REFRESH_MS)).value;
  const revision = useRef(tick);
  if (!document.hidden) revision.current = tick;
  const backlog = useBacklog(revision.current);
  const channels = [...new Set([...(backlog ?? []), ...(board.today?.inbox ?? [])].map(({ channel }) => channel))].sort();
  if (!backlog || channels.length === 0) return null;
  return (
    <section class="card" aria-labelledby="backlog">
      <h2 id="backlog">
        {tWatch("inbox.title")} {asked.value["unit"] && <span>{tWatch("tile.allUnits")}</span>}
      </h2>
      <table class="backlog">
        <thead>
          <tr>
            <th scope="col">{tWatch("inbox.channel")}</th>
            {(["open", "unattended", "inTime"] as const).map((name) => (
              <th key={name} scope="col" class="n">
                {tWatch(`inbox.${name}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {channels.map((channel) => (
            <tr key={channel}>
              <th scope="row">
                <span class="tide" style={{ "--t": 0 }} />
                {channelTitle(channel)}
              </th>
              <td class="n">{sumOf(backlog, "open", channel)}</td>
              <td class="n">{sumOf(backlog, "unattended", channel)}</td>
              <td class="n">{repliesInTime(board, channel)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
