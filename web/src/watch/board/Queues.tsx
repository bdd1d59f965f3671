/** The table of queues, with the most urgent queue first. Each name links to the queue's conversations. */

import type { QueueRow } from "../../api/index.ts";
import { queueTitle } from "../../staff/choices.ts";
import { inboxAddress, now, secondsSince, waitAge, waitTime } from "../../staff/index.ts";
import { waitOf } from "../../staff/waitLimit.ts";
import { tWatch } from "../i18n.ts";
import type { InboxWork } from "./backlog.ts";
import { worstFirst } from "./board.ts";
import { useFrozenOrder } from "./still.ts";
import { samplesOf, type Trend } from "./trend.ts";

/** Columns with their classes. A narrow table hides `estimate` and `hour`. */
const LIVE_CHAT_COLUMNS = [
  ["queues.line", "n"],
  ["queues.longest", "n"],
  ["queues.estimate", "n estimate"],
  ["queues.hour", "hour"],
] as const;
const ALL_CHANNEL_COLUMNS = [
  ["backlog.title", "n"],
  ["backlog.oldest", "n"],
  ["backlog.replies", "n estimate"],
  ["queues.line", "n estimate"],
  ["queues.estimate", "n estimate"],
] as const;

interface Figures {
  trend: Trend;
  /** Null in a center that has only live chats. */
  workOf: InboxWork | null;
}

export function Queues({ queues, trend, workOf }: Figures & { queues: readonly QueueRow[] }) {
  // A customer in a live queue is more urgent than any backlog.
  const rank = (row: QueueRow) => (row.waiting > 0 ? Number.MAX_SAFE_INTEGER : (workOf?.(row.queue).waiting ?? 0));
  const sorted = worstFirst(queues).sort((a, b) => rank(b) - rank(a));
  const { list, hands } = useFrozenOrder(sorted, ({ queue }) => queue);
  return (
    <section class="card" aria-labelledby="queues">
      <h2 id="queues">
        {tWatch("queues.title")} <span>{tWatch("queues.order")}</span>
      </h2>
      {queues.length === 0 ? (
        <p class="none">{tWatch("queues.none")}</p>
      ) : (
        <table class="queues" {...hands}>
          <thead>
            <tr>
              <th scope="col">
                <span class="unseen">{tWatch("queues.name")}</span>
              </th>
              {(workOf ? ALL_CHANNEL_COLUMNS : LIVE_CHAT_COLUMNS).map(([key, kind]) => (
                <th key={key} scope="col" class={kind}>
                  {tWatch(key)}
                </th>
              ))}
              <th scope="col" class="n">
                {tWatch("queues.room")}
              </th>
              <th scope="col" class="n">
                {tWatch("queues.staffed")}
              </th>
            </tr>
          </thead>
          <tbody>
            {list.map(({ row }) => (
              <Queue key={row.queue} row={row} trend={trend} workOf={workOf} />
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}

function Queue({ row, trend, workOf }: Figures & { row: QueueRow }) {
  const { queue, waiting, longest_since: since, ready, staffed } = row;
  const wait = waitOf(since);
  const title = queueTitle(queue);
  const work = workOf?.(queue);
  return (
    <tr class={wait.heat}>
      <th scope="row">
        <span class={`tide ${wait.heat}`} style={{ "--t": wait.part }} />
        <a
          class="link cut"
          dir="auto"
          title={tWatch("queues.show", { queue: title })}
          href={inboxAddress({ view: "open", queue })}
        >
          {title}
        </a>
      </th>
      <td class="n">{waiting + (work?.waiting ?? 0)}</td>
      {work?.waiting && work.since ? (
        <td class="n">{waitAge(secondsSince(work.since))}</td>
      ) : (
        <td class="n time">{since ? waitTime(wait.seconds) : "–"}</td>
      )}
      {work && <td class="n estimate">{work.replies}</td>}
      {work && <td class="n estimate">{waiting}</td>}
      <td class="n estimate">{waiting > 0 && typeof row.wait_s === "number" ? waitTime(row.wait_s) : "–"}</td>
      {!work && (
        <td class="hour">
          <Sparkline counts={samplesOf(trend, queue, now.value)} />
        </td>
      )}
      <td class={`n ${waiting > 0 && ready === 0 ? "bad" : ""}`}>{ready}</td>
      <td class="n">{staffed}</td>
    </tr>
  );
}

const WIDTH = 110;
const HEIGHT = 20;

/** A sparkline of the number of waiting customers, with gaps for the minutes when the page was closed. */
function Sparkline({ counts }: { counts: readonly (number | undefined)[] }) {
  const most = Math.max(0, ...counts.map((count) => count ?? 0));
  const step = WIDTH / (counts.length - 1);
  const point = (count: number, at: number) =>
    `${(at * step).toFixed(1)} ${(HEIGHT - 2 - (count / Math.max(4, most)) * (HEIGHT - 4)).toFixed(1)}`;
  const path = counts
    .map((count, at) => (count === undefined ? "" : `${counts[at - 1] === undefined ? "M" : "L"}${point(count, at)}`))
    .join("");
  return (
    <svg class="spark" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={tWatch("queues.hourIs", { most })}>
      <path d={path} />
    </svg>
  );
}
