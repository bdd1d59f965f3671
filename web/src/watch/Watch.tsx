/** The supervisor's page: who waits, who works, what is said. */

import { useSignal, useSignalEffect } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { duration } from "../i18n/index.ts";
import { ask, asked } from "../staff/address.ts";
import { choices } from "../staff/choices.ts";
import { Frame, isSupervisor, type Me, me, now, pageAddress, SignIn, way } from "../staff/index.ts";
import { Button, CloseIcon, GaugeIcon } from "../ui/index.tsx";
import { Dialogs } from "./Asks.tsx";
import { Agents } from "./board/Agents.tsx";
import type { Board } from "./board/board.ts";
import { LIMITS, limit, setLimit } from "./board/limit.ts";
import { People } from "./board/People.tsx";
import { Queues } from "./board/Queues.tsx";
import { Tiles } from "./board/Tiles.tsx";
import { inUnit } from "./board/unit.ts";
import { sayWatch } from "./i18n.ts";
import { Seats } from "./monitored/ChatGrid.tsx";
import { Floor } from "./state.ts";

import "./watch.css";

export function Watch() {
  const who = me.value;
  return who ? <Page key={who.agent} who={who} /> : <SignIn />;
}

function Page({ who }: { who: Me }) {
  const floor = useMemo(() => new Floor(who), []);
  useEffect(() => {
    floor.start();
    return () => floor.stop();
  }, []);
  const board = floor.board.value;
  const isWatching = floor.seats.value.length > 0 || floor.followed.value.length > 0;
  return (
    <Frame page="watch" line={floor.line} status={<Own floor={floor} />}>
      <main class={`page ${isWatching ? "watching" : ""}`}>
        <header>
          <h1>{sayWatch("title")}</h1>
          <Units />
          <Limit />
          <span class="grow" />
          <a class="button bare low" href={wall()} target="_blank" rel="noopener opener">
            <GaugeIcon />
            {sayWatch("wall.open")}
          </a>
        </header>
        <News floor={floor} />
        {isSupervisor.value ? board ? <Whole floor={floor} board={board} /> : <Waits isOld={floor.isOld.value} /> : <Need />}
      </main>
      <Dialogs floor={floor} />
    </Frame>
  );
}

/** The board; beside what is followed it is narrower. */
export function Whole({ floor, board }: { floor: Floor; board: Board }) {
  const trend = floor.trends.trend.value;
  const seen = inUnit(board, asked.value["unit"] ?? "");
  const isWatching = floor.seats.value.length > 0 || floor.followed.value.length > 0;
  return (
    <>
      {board.partial && (
        <p class="notice" role="status">
          {sayWatch("board.partial")}
        </p>
      )}
      <Tiles board={seen} trend={trend} />
      <div class="split">
        <div class="stack">
          <Queues queues={seen.queues} trend={trend} />
          <People floor={floor} board={board} />
          {isWatching && <Agents agents={seen.agents} floor={floor} />}
        </div>
        {isWatching ? <Seats floor={floor} /> : <Agents agents={seen.agents} floor={floor} />}
      </div>
    </>
  );
}

function Units() {
  const units = choices.value?.units ?? [];
  if (units.length < 2) return null;
  const label = sayWatch("filter.unit");
  return (
    <select
      class="pick"
      aria-label={label}
      title={label}
      value={asked.value["unit"] ?? ""}
      onChange={({ currentTarget }) => ask({ unit: currentTarget.value })}
    >
      <option value="">{sayWatch("filter.units")}</option>
      {units.map(({ unit, title }) => (
        <option key={unit} value={unit}>
          {title || unit}
        </option>
      ))}
    </select>
  );
}

function Limit() {
  const label = sayWatch("filter.limit");
  const all = [...new Set([...LIMITS, limit.value])].sort((a, b) => a - b);
  return (
    <select
      class="pick"
      aria-label={label}
      title={label}
      value={limit.value}
      onChange={({ currentTarget }) => {
        setLimit(Number(currentTarget.value));
        ask({ limit: "" });
      }}
    >
      {all.map((seconds) => (
        <option key={seconds} value={seconds}>
          {sayWatch("filter.limitIs", { time: duration(seconds) })}
        </option>
      ))}
    </select>
  );
}

/** The wall shows what this page shows. */
function wall(): string {
  const unit = asked.value["unit"];
  return `${pageAddress("watch/wall")}?${new URLSearchParams({ ...(unit ? { unit } : {}), limit: String(limit.value) })}`;
}

/** How the last thing went that the supervisor did. It goes by itself when it was good. */
function News({ floor }: { floor: Floor }) {
  const news = floor.news.value;
  const since = useSignal(0);
  useSignalEffect(() => {
    if (floor.news.value) since.value = now.peek();
  });
  useSignalEffect(() => {
    const isOld = now.value - since.value > 8000;
    if (isOld && floor.news.peek()?.isBad === false) floor.news.value = null;
  });
  return (
    <div role={news?.isBad ? "alert" : "status"} class={`news ${news?.isBad ? "bad" : ""}`}>
      {news && (
        <>
          <span class="grow">{news.text}</span>
          <Button bare low only={sayWatch("news.away")} icon={CloseIcon} onClick={() => (floor.news.value = null)} />
        </>
      )}
    </div>
  );
}

function Own({ floor }: { floor: Floor }) {
  const busy = floor.take.own.value?.busy ?? 0;
  return <span>{busy ? sayWatch("status.own", { count: busy }) : sayWatch("status.watch")}</span>;
}

const Waits = ({ isOld }: { isOld: boolean }) => (
  <p class="empty" role="status">
    {sayWatch(isOld ? "board.old" : "board.waits")}
  </p>
);

const Need = () => (
  <div class="empty">
    <h2>{sayWatch("need.supervisor")}</h2>
    <p>{sayWatch("need.how")}</p>
    <a {...way("watch", "")}>{sayWatch("seat.desk")}</a>
  </div>
);
