/** A loaded report: its period, notices, tiles, charts and tables. */

import type { ComponentChildren } from "preact";
import { deferred } from "../staff/parts/deferred.tsx";
import { Backlog, Breakdown, HeatMap, Trend, Volume } from "./charts/deferred.ts";
import { t } from "./i18n.ts";
import type { LoadedReport } from "./load.ts";
import { formatBounds, formatInstant } from "./logic/format.ts";
import { lacksFigures } from "./logic/overview.ts";
import { isProvisional } from "./logic/ranges.ts";
import { baseQuery, queryString } from "./logic/selection.ts";
import { GroupTable } from "./parts/GroupTable.tsx";
import { Tiles } from "./parts/Tiles.tsx";
import { INBOX_TABLE } from "./tabs.ts";
import type { View } from "./view.ts";

const Unanswered = deferred(async () => (await import("./parts/Unanswered.tsx")).Unanswered);
const Comments = deferred(async () => (await import("./parts/Comments.tsx")).Comments);

/** Statistics normally lag by seconds, or by a few minutes at a very large site. */
const DELAYED_MS = 15 * 60_000;

const hasInboxWork = ({ total }: LoadedReport): boolean => INBOX_TABLE.columns.some((metric) => total.metrics[metric]);

export function Body({ view, isBusy }: { view: View; isBusy: boolean }) {
  const { data, tab } = view;
  const isEmpty = !tab.activity.some((metric) => data.total.metrics[metric]);
  return (
    <div class="report-body" aria-busy={isBusy}>
      <Period data={data} />
      {isEmpty ? (
        <Placeholder title={t("empty.title")} text={t(data.selection.tab === "bots" ? "empty.bots" : "empty.text")} />
      ) : (
        <Figures key={data.selection.tab} view={view} />
      )}
    </div>
  );
}

/** Cards are half as wide as the page and come in pairs: a breakdown takes the place of a missing chart. */
function Figures({ view }: { view: View }) {
  const { volume, trends, heatMap, tables, breakdowns } = view.tab;
  const { selection, total, backlog } = view.data;
  const hasActions = Object.keys(total.breakdowns["action_outcomes"] ?? {}).length > 0;
  const beside = trends.length && !volume ? 1 : 0;
  const below = breakdowns
    .slice(beside)
    .filter((metric) => !metric.startsWith("bot_") && (metric !== "action_outcomes" || hasActions));
  const sharesRow = selection.tab === "satisfaction";
  return (
    <>
      {selection.tab === "bots" && (
        <>
          <Breakdown view={view} metric="bot_results" half={false} />
          <p class="report-notice">{t("bots.closed", { closed: view.cell("bot_conversations", total, view.totalScope).text })}</p>
        </>
      )}
      <Tiles view={view} />
      {volume && <Volume view={view} volume={volume} />}
      {trends.length > 0 && <Trend view={view} />}
      {breakdowns.slice(0, beside).map((metric) => (
        <Breakdown key={metric} view={view} metric={metric} half />
      ))}
      {selection.tab === "overview" && !!backlog?.total.waiting && <Backlog view={view} backlog={backlog} />}
      {tables
        .filter((layout) => layout !== INBOX_TABLE || hasInboxWork(view.data))
        .map((layout) => (
          <GroupTable key={layout.title} view={view} layout={layout} half={sharesRow} />
        ))}
      {heatMap && <HeatMap view={view} metrics={heatMap} />}
      {below.map((metric) => (
        <Breakdown key={metric} view={view} metric={metric} half={sharesRow || below.length > 1} />
      ))}
      {Object.keys(total.breakdowns["bot_lookups"] ?? {}).length > 0 && (
        <>
          <Breakdown view={view} metric="bot_lookups" half={false} />
          <Unanswered selection={selection} />
        </>
      )}
      {selection.tab === "satisfaction" && !!total.metrics["survey_answers"] && (
        <Comments key={queryString(baseQuery(selection))} selection={selection} />
      )}
    </>
  );
}

function Period({ data: { selection, previous, series, backlog, now } }: { data: LoadedReport }) {
  const { range, zone } = selection;
  const period = formatBounds(range, zone);
  const asOf = series.as_of ? Date.parse(series.as_of) : null;
  const time = asOf === null ? "" : formatInstant(asOf, zone);
  const end = Date.parse(series.to);
  const isDelayed = asOf !== null && asOf < end && now - asOf > DELAYED_MS;
  return (
    <>
      <p class="report-period soft small-text">
        <span>{previous ? t("period.compared", { period, previous: formatBounds(previous, zone) }) : period}</span>
        <span>
          {time && t("period.asOf", { time })} {isProvisional(Date.parse(series.from), end, now) && t("period.provisional")}
        </span>
      </p>
      {series.backfilling && <p class="report-notice">{t("backfilling")}</p>}
      {lacksFigures(series.total) && <p class="report-notice">{t("uncounted")}</p>}
      {backlog?.partial && <p class="report-notice">{t("backlog.partial")}</p>}
      {isDelayed && <p class="report-notice">{t("delayed", { time })}</p>}
    </>
  );
}

/** Takes the place of a report that cannot be shown, and says what to do. */
export function Placeholder({ title, text, children }: { title: string; text: string; children?: ComponentChildren }) {
  return (
    <div class="report-state" role="status">
      <h2>{title}</h2>
      <p>{text}</p>
      {children}
    </div>
  );
}
