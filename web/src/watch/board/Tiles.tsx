/** The key figures of the monitor and the wallboard. */

import type { Board } from "../../api/index.ts";
import { asked } from "../../staff/address.ts";
import { queueTitle } from "../../staff/choices.ts";
import { now, waitTime } from "../../staff/index.ts";
import { type Heat, limit, waitOf } from "../../staff/waitLimit.ts";
import { tWatch } from "../i18n.ts";
import { repliesInTime } from "./Backlog.tsx";
import { isActive, loadOf } from "./board.ts";
import { minutes, type Trend } from "./trend.ts";

export function Tiles({ board, trend }: { board: Board; trend: Trend }) {
  const { queues, agents, open, more } = board;
  const waiting = queues.reduce((sum, queue) => sum + queue.waiting, 0);
  const worst = queues
    .filter((queue) => queue.longest_since)
    .sort((a, b) => (a.longest_since ?? "").localeCompare(b.longest_since ?? ""))[0];
  const wait = waitOf(worst?.longest_since);
  const here = agents.filter(({ state }) => state === "ready" || state === "not_ready");
  const ready = here.filter((agent) => agent.state === "ready" && loadOf(agent) < agent.capacity);
  const room = ready.reduce((sum, agent) => sum + agent.capacity - loadOf(agent), 0);
  // A large center's board omits agents.
  const atLeast = (count: number) => (more.agents > 0 ? `${count}+` : count);
  const before = queues.map(({ queue }) => minutes(trend, queue, now.value)[0]);
  const hourAgo = before.every((count) => count !== undefined)
    ? before.reduce((sum, count) => (sum ?? 0) + (count ?? 0), 0)
    : undefined;
  return (
    <dl class="card tiles">
      <Tile
        name={tWatch("tile.line")}
        value={String(waiting)}
        more={hourAgo === undefined ? "" : tWatch("tile.hourAgo", { count: hourAgo })}
      />
      <Tile
        name={tWatch("tile.longest")}
        value={worst ? waitTime(wait.seconds) : "–"}
        more={
          worst ? tWatch("tile.where", { queue: queueTitle(worst.queue), time: waitTime(limit.value) }) : tWatch("tile.nobody")
        }
        heat={wait.heat}
      />
      <Tile
        name={tWatch("tile.room")}
        value={String(atLeast(ready.length))}
        more={tWatch("tile.signedIn", { count: atLeast(here.length) })}
        heat={waiting > 0 && ready.length === 0 && more.agents === 0 ? "hot" : ""}
      />
      <Tile
        name={tWatch("tile.open")}
        value={String(open.filter(isActive).length + more.open)}
        more={tWatch("tile.more", { count: atLeast(room) })}
      />
      {board.unattended !== undefined && (
        <Tile
          name={tWatch("inbox.tile")}
          value={String(board.unattended)}
          more={asked.value["unit"] ? tWatch("tile.allUnits") : tWatch("inbox.today", { share: repliesInTime(board) })}
        />
      )}
      {!!board.follow_ups && (
        <Tile name={tWatch("tile.followUps")} value={String(board.follow_ups)} more={tWatch("tile.allUnits")} />
      )}
    </dl>
  );
}

function Tile({ name, value, more, heat = "" }: { name: string; value: string; more: string; heat?: Heat }) {
  return (
    <div class={`tile ${heat}`}>
      <dt>{name}</dt>
      <dd class="figure">{value}</dd>
      <dd>{more}</dd>
    </div>
  );
}
