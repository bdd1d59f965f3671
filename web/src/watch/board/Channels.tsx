/** The backlog by channel, the oldest wait first, and today's replies in time. */

import type { Backlog, Board } from "../../api/index.ts";
import { channelTitle } from "../../staff/choices.ts";
import { secondsSince, waitAge } from "../../staff/index.ts";
import { tWatch } from "../i18n.ts";
import { oldestFirst, repliesInTime } from "./backlog.ts";

export function Channels({ board, backlog }: { board: Board; backlog: Backlog }) {
  const waits = new Map(oldestFirst(backlog));
  const channels = [...new Set([...waits.keys(), ...(board.today?.inbox ?? []).map(({ channel }) => channel)])];
  if (channels.length === 0) return null;
  return (
    <section class="card" aria-labelledby="backlog">
      <h2 id="backlog">
        {tWatch("backlog.title")} <span>{tWatch(backlog.partial ? "backlog.partial" : "queues.order")}</span>
      </h2>
      <table class="backlog">
        <thead>
          <tr>
            <th scope="col">{tWatch("inbox.channel")}</th>
            {(["backlog.waiting", "backlog.followUps", "backlog.oldest", "backlog.inTime"] as const).map((key) => (
              <th key={key} scope="col" class="n">
                {tWatch(key)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {channels.map((channel) => {
            const { waiting = 0, follow_up: followUps = 0, oldest_since: since = null } = waits.get(channel) ?? {};
            return (
              <tr key={channel}>
                <th scope="row">
                  <span class="tide" style={{ "--t": 0 }} />
                  {channelTitle(channel)}
                </th>
                <td class="n">{waiting}</td>
                <td class="n">{followUps}</td>
                <td class="n">{since ? waitAge(secondsSince(since)) : "–"}</td>
                <td class="n">{repliesInTime(board, channel)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}
