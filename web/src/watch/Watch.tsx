/** The supervisor's page: queues, agents and monitored conversations. */

import { useSignal, useSignalEffect } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { Backlog, Board } from "../api/index.ts";
import { updateQuery, urlQuery } from "../staff/address.ts";
import { choices } from "../staff/choices.ts";
import { Frame, inboxAddress, isSupervisor, type Me, me, now, pageAddress, pageLink, SignIn, waitTime } from "../staff/index.ts";
import { setWaitLimit, WAIT_LIMIT_CHOICES, waitLimit } from "../staff/waitLimit.ts";
import { Button, CloseIcon, GaugeIcon, TrayIcon } from "../ui/index.tsx";
import { Dialogs } from "./Asks.tsx";
import { Agents } from "./board/Agents.tsx";
import { useBacklog, useInboxWork } from "./board/backlog.ts";
import { Channels } from "./board/Channels.tsx";
import { Overdue } from "./board/Overdue.tsx";

import { Queues } from "./board/Queues.tsx";
import { Tiles } from "./board/Tiles.tsx";
import { inUnit } from "./board/unit.ts";
import { tWatch } from "./i18n.ts";
import { ChatGrid } from "./monitored/ChatGrid.tsx";
import { SupervisorState } from "./state.ts";

import "./watch.css";

export function Watch() {
  const user = me.value;
  return user ? <Page key={user.agent} user={user} /> : <SignIn />;
}

function Page({ user }: { user: Me }) {
  const supervisor = useMemo(() => new SupervisorState(user), []);
  useEffect(() => {
    supervisor.start();
    return () => supervisor.stop();
  }, []);
  const board = supervisor.board.value;
  const backlog = useBacklog(board);
  const isWatching = supervisor.chats.value.length > 0 || supervisor.followed.value.length > 0;
  return (
    <Frame page="watch" socket={supervisor.socket} status={<OwnLoad supervisor={supervisor} />}>
      <main class={`page ${isWatching ? "watching" : ""}`}>
        <header>
          <h1>{tWatch("title")}</h1>
          <Units />
          <Limit />
          <span class="grow" />
          <a class="button bare low" href={inboxAddress({ view: "open", unit: urlQuery.value["unit"] ?? "" })}>
            <TrayIcon />
            {tWatch("conversations")}
          </a>
          <a class="button bare low" href={wallUrl()} target="_blank" rel="noopener opener">
            <GaugeIcon />
            {tWatch("wall.open")}
          </a>
        </header>
        <FeedbackBar supervisor={supervisor} />
        {isSupervisor.value ? (
          board ? (
            <BoardView supervisor={supervisor} board={board} backlog={backlog} />
          ) : (
            <BoardLoading isUnsupported={supervisor.isUnsupported.value} />
          )
        ) : (
          <SupervisorRequired />
        )}
      </main>
      <Dialogs supervisor={supervisor} />
    </Frame>
  );
}

/** Renders the board (the live figures of queues and agents), next to any monitored conversations. */
export function BoardView({
  supervisor,
  board,
  backlog,
}: {
  supervisor: SupervisorState;
  board: Board;
  backlog: Backlog | null;
}) {
  const trend = supervisor.trends.trend.value;
  const seen = inUnit(board, urlQuery.value["unit"] ?? "");
  const ofQueue = useInboxWork("queue", !!backlog, board.today?.from.slice(0, 10));
  const ofAgent = useInboxWork("agent", !!backlog, board.today?.from.slice(0, 10));
  const agents = <Agents agents={seen.agents} workOf={ofAgent} supervisor={supervisor} />;
  const isWatching = supervisor.chats.value.length > 0 || supervisor.followed.value.length > 0;
  return (
    <>
      {board.partial && (
        <p class="notice" role="status">
          {tWatch("board.partial")}
        </p>
      )}
      <Overdue board={board} />
      <Tiles board={seen} backlog={backlog} trend={trend} />
      <div class="split">
        <div class="stack">
          <Queues queues={seen.queues} workOf={backlog && ofQueue} trend={trend} />
          {backlog && <Channels board={board} backlog={backlog} />}

          {isWatching && agents}
        </div>
        {isWatching ? <ChatGrid supervisor={supervisor} /> : agents}
      </div>
    </>
  );
}

function Units() {
  const units = choices.value?.units ?? [];
  if (units.length < 2) return null;
  const label = tWatch("filter.unit");
  return (
    <select
      class="pick"
      aria-label={label}
      title={label}
      value={urlQuery.value["unit"] ?? ""}
      onChange={({ currentTarget }) => updateQuery({ unit: currentTarget.value })}
    >
      <option value="">{tWatch("filter.units")}</option>
      {units.map(({ unit, title }) => (
        <option key={unit} value={unit}>
          {title || unit}
        </option>
      ))}
    </select>
  );
}

function Limit() {
  const label = tWatch("filter.limit");
  const all = [...new Set([...WAIT_LIMIT_CHOICES, waitLimit.value])].sort((a, b) => a - b);
  return (
    <select
      class="pick"
      aria-label={label}
      title={label}
      value={waitLimit.value}
      onChange={({ currentTarget }) => {
        setWaitLimit(Number(currentTarget.value));
        updateQuery({ limit: "" });
      }}
    >
      {all.map((seconds) => (
        <option key={seconds} value={seconds}>
          {tWatch("filter.limitIs", { time: waitTime(seconds) })}
        </option>
      ))}
    </select>
  );
}

/** The wallboard's URL, with this page's unit and wait limit. */
function wallUrl(): string {
  const unit = urlQuery.value["unit"];
  return `${pageAddress("watch/wall")}?${new URLSearchParams({ ...(unit ? { unit } : {}), limit: String(waitLimit.value) })}`;
}

/**
 * Shows the result of the supervisor's last action. A success message disappears by itself, but an error
 * stays until the supervisor dismisses it.
 */
function FeedbackBar({ supervisor }: { supervisor: SupervisorState }) {
  const feedback = supervisor.feedback.value;
  const since = useSignal(0);
  useSignalEffect(() => {
    if (supervisor.feedback.value) since.value = now.peek();
  });
  useSignalEffect(() => {
    const isOld = now.value - since.value > 8000;
    if (isOld && supervisor.feedback.peek()?.isError === false) supervisor.feedback.value = null;
  });
  return (
    <div role={feedback?.isError ? "alert" : "status"} class={`news ${feedback?.isError ? "bad" : ""}`}>
      {feedback && (
        <>
          <span class="grow">{feedback.text}</span>
          <Button
            bare
            small
            iconLabel={tWatch("news.away")}
            icon={CloseIcon}
            onClick={() => (supervisor.feedback.value = null)}
          />
        </>
      )}
    </div>
  );
}

function OwnLoad({ supervisor }: { supervisor: SupervisorState }) {
  const busy = supervisor.takeOver.agentState.value?.busy ?? 0;
  return <span>{busy ? tWatch("status.own", { count: busy }) : tWatch("status.watch")}</span>;
}

const BoardLoading = ({ isUnsupported }: { isUnsupported: boolean }) => (
  <p class="empty" role="status">
    {tWatch(isUnsupported ? "board.old" : "board.waits")}
  </p>
);

const SupervisorRequired = () => (
  <div class="empty">
    <h2>{tWatch("need.supervisor")}</h2>
    <p>{tWatch("need.how")}</p>
    <a {...pageLink("watch", "inbox")}>{tWatch("seat.desk")}</a>
  </div>
);
