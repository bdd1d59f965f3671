/** The key figures of the monitor and the wallboard. */

import type { Backlog, Board } from "../../api/index.ts";
import { urlQuery } from "../../staff/address.ts";
import { channelTitle, queueTitle } from "../../staff/choices.ts";
import { now, secondsSince, waitAge, waitTime } from "../../staff/index.ts";
import { type Heat, waitLimit, waitOf } from "../../staff/waitLimit.ts";
import { tWatch } from "../i18n.ts";
import { oldestFirst, repliesInTime } from "./backlog.ts";
import { isActive, loadOf } from "./board.ts";
import { samplesOf, type Trend } from "./trend.ts";

export function Tiles({ board, backlog, trend }: { board: Board; backlog: Backlog | null; trend: Trend }) {
  const { queues, agents, open, more } = board;
  const waiting = queues.reduce((sum, queue) => sum + queue.waiting, 0);
  const worst = queues
    .filter((queue) => queue.longest_since)
    .sort((a, b) => (a.longest_since ?? "").localeCompare(b.longest_since ?? ""))[0];
  const wait = waitOf(worst?.longest_since);
  const signedIn = agents.filter(({ state }) => state === "ready" || state === "not_ready");
  const ready = signedIn.filter((agent) => agent.state === "ready" && loadOf(agent) < agent.capacity);
  const freeCapacity = ready.reduce((sum, agent) => sum + agent.capacity - loadOf(agent), 0);
  // A large center's board omits agents.
  const atLeast = (count: number) => (more.agents > 0 ? `${count}+` : count);
  const before = queues.map(({ queue }) => samplesOf(trend, queue, now.value)[0]);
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
        name={tWatch("tile.longestInQueue")}
        value={worst ? waitTime(wait.seconds) : "–"}
        more={
          worst
            ? tWatch("tile.where", { queue: queueTitle(worst.queue), time: waitTime(waitLimit.value) })
            : tWatch("tile.noQueue")
        }
        heat={wait.heat}
      />
      <Tile
        name={tWatch("tile.room")}
        value={String(atLeast(ready.length))}
        more={tWatch("tile.signedIn", { count: atLeast(signedIn.length) })}
        heat={waiting > 0 && ready.length === 0 && more.agents === 0 ? "hot" : ""}
      />
      <Tile
        name={tWatch("tile.open")}
        value={String(open.filter(isActive).length + more.open)}
        more={tWatch("tile.more", { count: atLeast(freeCapacity) })}
      />
      {backlog && <BacklogTiles board={board} backlog={backlog} />}
      {!!board.follow_ups && (
        <Tile name={tWatch("tile.followUps")} value={String(board.follow_ups)} more={tWatch("tile.allUnits")} />
      )}
    </dl>
  );
}

function BacklogTiles({ board, backlog }: { board: Board; backlog: Backlog }) {
  const { waiting, oldest_since: since } = backlog.total;
  const [channel] = oldestFirst(backlog)[0] ?? [];
  // The board counts the unattended conversations of all units together.
  const unattended = urlQuery.value["unit"] ? undefined : board.unattended;
  return (
    <>
      <Tile
        name={tWatch("backlog.title")}
        value={`${waiting}${backlog.partial ? "+" : ""}`}
        more={unattended === undefined ? "" : tWatch("backlog.team", { count: unattended, share: repliesInTime(board) })}
      />
      <Tile
        name={tWatch("backlog.oldest")}
        value={since ? waitAge(secondsSince(since)) : "–"}
        more={channel ? channelTitle(channel) : tWatch("tile.nobody")}
      />
    </>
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
