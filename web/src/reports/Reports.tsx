/** The reports page. Its address holds the whole selection, so that a view can be bookmarked and shared. */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { MetricCatalog, ProblemDetails } from "../api/index.ts";
import { quoteNames } from "../i18n/names.ts";
import { staffErrorText } from "../i18n/staff/errors.ts";
import { updateQuery, urlQuery } from "../staff/address.ts";
import { loadChoices } from "../staff/choices.ts";
import { callStaff, Frame, isSupervisor, type Me, me, SignIn, StaffSocket } from "../staff/index.ts";
import { useAction, useResource } from "../staff/requests.ts";
import { clock, Problem, Store } from "../transport/index.ts";
import { Body, Placeholder } from "./Body.tsx";
import { t } from "./i18n.ts";
import { type LoadedReport, loadReport } from "./load.ts";
import { dayCount } from "./logic/calendar.ts";
import { MAX_DAYS } from "./logic/ranges.ts";
import { parseSelection, queryString, type Selection } from "./logic/selection.ts";
import { Downloads } from "./parts/Downloads.tsx";
import { Filters } from "./parts/Filters.tsx";
import { tabsFor } from "./tabs.ts";
import { View } from "./view.ts";

import "./reports.css";
import "./charts/charts.css";

const REFRESH_MS = 60_000;
const BACKFILL_REFRESH_MS = 10_000;
/** Longer reports cost the server more and hardly change within minutes. */
const MAX_REFRESHED_DAYS = 31;

export function Reports() {
  const user = me.value;
  return user ? <Page key={user.agent} user={user} /> : <SignIn />;
}

function Page({ user }: { user: Me }) {
  // The socket renews the sign-in and feeds the status bar.
  const socket = useMemo(
    () =>
      new StaffSocket(user, {
        store: new Store("sessionStorage", "holdfast.reports."),
        onFrame: () => {},
        onConnect: () => void loadChoices(),
      }),
    [],
  );
  useEffect(() => {
    socket.start();
    return () => socket.stop();
  }, []);
  const isRetrying = useSignal(false);
  const catalog = useResource(() => trackRetrying(isRetrying, callStaff("GET /v1/statistics/metrics", {})), "");
  return (
    <Frame page="reports" socket={socket}>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: Enter on a link is a click too. */}
      <main class="reports" onClick={followOwnLink}>
        {catalog.data.value ? (
          <Report catalog={catalog.data.value} />
        ) : (
          <>
            <h1>{t("title")}</h1>
            {catalog.problem.value ? <Failure problem={catalog.problem.value} /> : <Waiting isRetrying={isRetrying.value} />}
          </>
        )}
      </main>
    </Frame>
  );
}

/** Follows a link to another view of this page without loading the page again. */
function followOwnLink(click: MouseEvent): void {
  const href = (click.target as Element).closest("a")?.getAttribute("href");
  if (!href?.startsWith("?") || click.ctrlKey || click.metaKey || click.shiftKey) return;
  click.preventDefault();
  const cleared = Object.keys(urlQuery.value).map((name) => [name, ""]);
  updateQuery(Object.fromEntries([...cleared, ...new URLSearchParams(href)]), { step: true });
}

/** Records whether a read failed temporarily. `useResource` retries it, but does not show that. */
async function trackRetrying<T>(isRetrying: Signal<boolean>, read: Promise<T>): Promise<T> {
  try {
    const result = await read;
    isRetrying.value = false;
    return result;
  } catch (problem) {
    isRetrying.value = problem instanceof Problem && problem.retryable;
    throw problem;
  }
}

function useReport(selection: Selection) {
  const isRetrying = useSignal(false);
  const [revision, setRevision] = useState(0);
  const read = async () => (selection.error ? null : trackRetrying(isRetrying, loadReport(selection, clock.now())));
  const { data, problem } = useResource(read, JSON.stringify(selection), revision);
  // The last report stays until the next one arrives, so that the page does not jump and controls keep the focus.
  const shown = useRef<LoadedReport | null>(null);
  if (data.value || problem.value) shown.current = data.value;
  useEffect(() => {
    const { series, now = 0 } = data.value ?? {};
    const isRecent = series && Date.parse(series.to) > now - 86_400_000;
    const isShort = dayCount(selection.range.from, selection.range.to) <= MAX_REFRESHED_DAYS;
    if (!series?.backfilling && !(isRecent && isShort)) return;
    const refresh = () => document.hidden || isRetrying.peek() || setRevision((count) => count + 1);
    const timer = setInterval(refresh, series?.backfilling && isShort ? BACKFILL_REFRESH_MS : REFRESH_MS);
    return () => clearInterval(timer);
  }, [data.value]);
  return { loaded: shown.current, isBusy: !data.value, problem: problem.value, isRetrying: isRetrying.value };
}

function Report({ catalog }: { catalog: MetricCatalog }) {
  const selection = parseSelection(urlQuery.value, { zone: catalog.zone, now: clock.now(), isSupervisor: isSupervisor.value });
  const { loaded, isBusy, problem, isRetrying } = useReport(selection);
  const download = useAction(explain);
  const content = () => {
    if (selection.error)
      return <Placeholder title={t("error.title")} text={t(`error.${selection.error}`, { count: MAX_DAYS })} />;
    if (problem) return <Failure problem={problem} />;
    if (!loaded) return <Waiting isRetrying={isRetrying} />;
    return <Body view={new View(loaded, catalog)} isBusy={isBusy} />;
  };
  const notice = [
    loaded && isRetrying && t("retrying"),
    download.error.value && t("download.failed", { reason: download.error.value }),
  ];
  return (
    <>
      <header>
        <h1>{t("title")}</h1>
        <nav class="report-tabs" aria-label={t("title")}>
          {tabsFor(isSupervisor.value).map((tab) => (
            <a
              key={tab}
              href={`?${queryString({ ...urlQuery.value, tab })}`}
              aria-current={tab === selection.tab ? "page" : undefined}
            >
              {t(tab === "agents" && !isSupervisor.value ? "tab.own" : `tab.${tab}`)}
            </a>
          ))}
        </nav>
        <span class="soft" role="status">
          {download.busy.value && t("download.busy")}
        </span>
        {catalog.sample && <span class="chip">{t("sample")}</span>}
        {!selection.error && <Downloads selection={selection} run={download.run} />}
      </header>
      <Filters selection={selection} defaultZone={catalog.zone} />
      {notice.some(Boolean) && (
        <p class="report-notice" role="alert">
          {notice.filter(Boolean).join(" ")}
        </p>
      )}
      {content()}
    </>
  );
}

function Waiting({ isRetrying }: { isRetrying: boolean }) {
  return (
    <p class="report-state" role="status">
      {t(isRetrying ? "retrying" : "loading")}
    </p>
  );
}

function explain(problem: ProblemDetails): string {
  if (problem.status === 403) return t("error.forbidden");
  if (problem.code === "malformed_query") return t("error.query", { detail: quoteNames(problem.detail ?? "") });
  return staffErrorText(problem);
}

function Failure({ problem }: { problem: Problem }) {
  return (
    <Placeholder title={t("error.title")} text={explain(problem.details)}>
      {location.search && <a href="?">{t("error.reset")}</a>}
    </Placeholder>
  );
}
