/** The customers who wait in queues from which agents may take conversations themselves. */

import type { WaitingRow } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { duration } from "../../i18n/index.ts";
import { choices, queueTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { secondsSince } from "../../staff/index.ts";
import { Button, ClockIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";

/** Rows per queue; the longest waits come first. */
const SHOWN = 10;

/** A supervisor's board lists every queue, so the rows are filtered here too. */
export function pullable(desk: Desk): WaitingRow[] {
  const queues = choices.value?.queues.filter(({ pull }) => pull).map(({ queue }) => queue) ?? [];
  if (queues.length === 0) return [];
  const rows = desk.board.value?.waiting.filter(({ queue, session }) => queues.includes(queue ?? "") && !desk.isActive(session));
  return (rows ?? []).sort((a, b) => Date.parse(a.since) - Date.parse(b.since));
}

export function PullQueues({ desk }: { desk: Desk }) {
  const all = pullable(desk);
  return (
    <>
      {[...new Set(all.map(({ queue }) => queue ?? ""))].sort().map((queue) => {
        const rows = all.filter((row) => row.queue === queue);
        const title = tDesk("pull.title", { queue: queueTitle(queue) });
        return (
          <section key={queue} aria-label={title}>
            <h2>
              <b>{title}</b> {rows.length} {rows.length > 1 && <span>{tDesk("list.longest")}</span>}
            </h2>
            <ul>
              {rows.slice(0, SHOWN).map((row) => (
                <Waiting key={row.session} desk={desk} row={row} />
              ))}
            </ul>
          </section>
        );
      })}
    </>
  );
}

function Waiting({ desk, row: { session, nick, since, overdue, channel } }: { desk: Desk; row: WaitingRow }) {
  const name = customerName(nick, session);
  return (
    <li class="takeable">
      <div class={`line brief ${overdue ? "hot" : ""}`}>
        <ClockIcon />
        <span class="name">
          <b class="cut" dir="auto">
            {name}
          </b>
          <ChannelBadge channel={channel} bare />
          {overdue && <span class="overdue">{tDesk("line.overdue")}</span>}
        </span>
        <span class="time">{duration(secondsSince(since))}</span>
      </div>
      <Button
        bare
        small
        aria-label={tDesk("pull.takeWhom", { name })}
        disabled={desk.pulling.value.has(session)}
        onClick={() => void desk.pull(session)}
      >
        {tDesk("pull.take")}
      </Button>
    </li>
  );
}
