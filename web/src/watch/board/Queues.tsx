/** The table of queues, with the most urgent queue first. Each name links to the queue's conversations. */

import type { QueueRow } from "../../api/index.ts";
import { queueTitle } from "../../staff/choices.ts";
import { inboxAddress, now, secondsSince, waitAge, waitTime } from "../../staff/index.ts";
import { waitOf } from "../../staff/waitLimit.ts";
import { tWatch } from "../i18n.ts";
import type { InboxWork } from "./backlog.ts";
import { worstFirst } from "./board.ts";
import { useStill } from "./still.ts";
import { minutes, type Trend } from "./trend.ts";

interface Figures {
  trend: Trend;
  /** Null in a center that has only live chats. */
  workOf: InboxWork | null;
}

export function Queues({ queues, trend, workOf }: Figures & { queues: readonly QueueRow[] }) {
  // A customer in a live queue is more urgent than any backlog.
  const rank = (row: QueueRow) => (row.waiting > 0 ? Number.MAX_SAFE_INTEGER : (workOf?.(row.queue).waiting ?? 0));
  const sorted = worstFirst(queues).sort((a, b) => rank(b) - rank(a));
  const { list, hands } = useStill(sorted, ({ queue }) => queue);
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
              {workOf &&
                (["backlog.title", "backlog.oldest", "backlog.replies"] as const).map((key) => (
                  <th key={key} scope="col" class="n">
                    {tWatch(key)}
                  </th>
                ))}
              <th scope="col" class="n">
                {tWatch("queues.line")}
              </th>
              <th scope="col" class="n">
                {tWatch("queues.longest")}
              </th>
              <th scope="col" class="n estimate">
                {tWatch("queues.estimate")}
              </th>
              <th scope="col" class="hour">
                {tWatch("queues.hour")}
              </th>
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
      {work && (
        <>
          <td class="n">{work.waiting + waiting}</td>
          <td class="n">{work.since ? waitAge(secondsSince(work.since)) : "–"}</td>
          <td class="n">{work.replies}</td>
        </>
      )}
      <td class="n">{waiting}</td>
      <td class="n time">{since ? waitTime(wait.seconds) : "–"}</td>
      <td class="n estimate">{waiting > 0 && typeof row.wait_s === "number" ? waitTime(row.wait_s) : "–"}</td>
      <td class="hour">
        <Hour counts={minutes(trend, queue, now.value)} />
      </td>
      <td class={`n ${waiting > 0 && ready === 0 ? "bad" : ""}`}>{ready}</td>
      <td class="n">{staffed}</td>
    </tr>
  );
}

const WIDTH = 110;
const HEIGHT = 20;

/** A sparkline of the number of waiting customers, with gaps for the minutes when the page was closed. */
function Hour({ counts }: { counts: readonly (number | undefined)[] }) {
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
