/**
 * The wallboard: the key figures and the queues, readable across a room. The page runs unattended, so it
 * reconnects and renews its sign-in automatically. It also reloads every night to get the current release.
 */

import { useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { Board, QueueRow, TodayRow } from "../../api/index.ts";
import { urlQuery } from "../../staff/address.ts";
import { choices, loadChoices, queueTitle } from "../../staff/choices.ts";
import { AsOf, isCurrent, type Me, me, SignIn, StaffSocket, waitTime } from "../../staff/index.ts";
import { readPreferences } from "../../staff/language.ts";
import { startClock } from "../../staff/time.ts";
import { waitOf } from "../../staff/waitLimit.ts";
import { Store, uid } from "../../transport/index.ts";
import { useBacklog } from "../board/backlog.ts";
import { worstFirst } from "../board/board.ts";
import { Tiles } from "../board/Tiles.tsx";
import { inUnit } from "../board/unit.ts";
import { tWatch } from "../i18n.ts";
import { startNightlyReload } from "./nightly.ts";
import { ServiceLevel, Today } from "./Today.tsx";

import "./wall.css";

/**
 * The wallboard shows only this many of the most urgent queues, so that the table stays readable from a
 * distance.
 */
const QUEUES_SHOWN_MAX = 8;

export function Wall() {
  const user = me.value;
  return user ? <Screen key={user.agent} user={user} /> : <SignIn />;
}

function Screen({ user }: { user: Me }) {
  const board = useSignal<Board | null>(null);
  useEffect(() => void readPreferences(), []);
  const socket = useMemo(() => {
    const created: StaffSocket = new StaffSocket(user, {
      store: new Store("sessionStorage", "holdfast.wall."),
      onFrame: (frame) => {
        if (frame.board) board.value = frame.board;
      },
      onConnect: () => {
        void loadChoices();
        created.send({ op: "follow", id: uid(), what: "board" });
      },
    });
    return created;
  }, []);
  useEffect(() => {
    socket.start();
    const ends = [startClock(() => socket.lastReceivedAt), startNightlyReload(), stayAwake()];
    return () => {
      socket.stop();
      for (const end of ends) end();
    };
  }, []);
  const unit = urlQuery.value["unit"] ?? "";
  const title = choices.value?.units.find((one) => one.unit === unit)?.title || unit;
  return (
    <main class={`wall ${isCurrent.value ? "" : "lost"}`}>
      <h1 class="unseen">{tWatch("wall.title")}</h1>
      {board.value ? <Figures board={inUnit(board.value, unit)} /> : <p role="status">{tWatch("board.waits")}</p>}
      <footer>
        <AsOf />
        <span class="grow" />
        <span>{title || tWatch("wall.everything")}</span>
      </footer>
    </main>
  );
}

function Figures({ board }: { board: Board }) {
  const today = board.today?.queues;
  const backlog = useBacklog(board);
  return (
    <>
      <Tiles board={board} backlog={backlog} trend={{}} />
      {today && <Today queues={today} />}
      <section class="card">
        <table>
          <thead>
            <tr>
              <th scope="col">{tWatch("queues.name")}</th>
              <th scope="col" class="n">
                {tWatch("queues.line")}
              </th>
              <th scope="col" class="n">
                {tWatch("queues.longest")}
              </th>
              <th scope="col" class="n">
                {tWatch("queues.room")}
              </th>
              {today && (
                <>
                  <th scope="col" class="n">
                    {tWatch("today.queueOffered")}
                  </th>
                  <th scope="col" class="n">
                    {tWatch("today.queueLevel")}
                  </th>
                </>
              )}
            </tr>
          </thead>
          <tbody>
            {worstFirst(board.queues)
              .slice(0, QUEUES_SHOWN_MAX)
              .map((row) => (
                <Queue key={row.queue} row={row} today={today?.filter(({ queue }) => queue === row.queue)} />
              ))}
          </tbody>
        </table>
      </section>
    </>
  );
}

function Queue({ row: { queue, waiting, longest_since: since, ready }, today }: { row: QueueRow; today?: TodayRow[] }) {
  const wait = waitOf(since);
  return (
    <tr class={wait.heat}>
      <th scope="row">
        <span class={`tide ${wait.heat}`} style={{ "--t": wait.part }} />
        <span dir="auto">{queueTitle(queue)}</span>
      </th>
      <td class="n">{waiting}</td>
      <td class="n time">{since ? waitTime(wait.seconds) : "–"}</td>
      <td class={`n ${waiting > 0 && ready === 0 ? "bad" : ""}`}>{ready}</td>
      {today && (
        <>
          <td class="n">{today[0]?.offered ?? 0}</td>
          <td class="n">
            <ServiceLevel queues={today} />
          </td>
        </>
      )}
    </tr>
  );
}

/**
 * Keeps the screen on. Browsers release the wake lock when the page is hidden, so the page requests the lock
 * again on becoming visible.
 */
function stayAwake(): () => void {
  const keep = () => {
    if (document.visibilityState === "visible") void navigator.wakeLock?.request("screen").catch(() => null);
  };
  keep();
  document.addEventListener("visibilitychange", keep);
  return () => document.removeEventListener("visibilitychange", keep);
}
