/** The view All: the search field, its filters and the results. */

import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { redactionCount } from "../../../channels/index.ts";
import { isSampleShown } from "../../../channels/timeline/sample.ts";
import { dayAndTime, isolate } from "../../../i18n/index.ts";
import { updateQuery, urlQuery } from "../../../staff/address.ts";
import { isSupervisor } from "../../../staff/index.ts";
import { Button } from "../../../ui/index.tsx";
import { fromRecord } from "../../inbox/entries.ts";
import type { Desk } from "../../state/desk.ts";
import { LIST_POLL_MS, pollWhileActive } from "../../state/polling.ts";
import { shareText } from "../contribution.ts";
import { SearchResults, shownResults } from "../finds.ts";
import { tHistory } from "../i18n.ts";
import { FILTERS, filterValues, isBackwards, viewOf } from "../search.ts";
import { Chips } from "./Chips.tsx";
import { Contacts } from "./Contacts.tsx";
import { Figure, useMetricUnit } from "./Figure.tsx";
import { Filters } from "./Filters.tsx";
import { FoundInteraction, FoundRecord } from "./Found.tsx";

import { SaveList } from "./SaveList.tsx";
import { SearchField } from "./SearchField.tsx";
import { Views } from "./Views.tsx";

function useSearchResults(desk: Desk): SearchResults {
  const finds = useMemo(() => new SearchResults(), []);
  useEffect(() => {
    shownResults.value = finds;
    desk.lists.readRest = () => finds.readRest();
    return () => {
      shownResults.value = null;
    };
  }, []);
  // Snippets may hold redacted text, and a bulk action changes rows. Otherwise the list keeps its place.
  useEffect(() => {
    if (finds.state.peek() !== "asks") void finds.reload();
  }, [urlQuery.value["q"] ? redactionCount.value : 0, desk.bulk.total.value && desk.lists.revision.value]);
  useEffect(() => {
    if (!isBackwards(urlQuery.value)) void finds.search(urlQuery.value);
  }, [urlQuery.value]);
  useEffect(() => pollWhileActive(() => desk.bulk.selected.peek().length > 0 || void finds.refresh(), LIST_POLL_MS), []);
  useLayoutEffect(() => {
    desk.lists.viewRows.value = finds.results.value.flatMap((result) => ("head" in result ? [fromRecord(result.head)] : []));
  }, [finds.results.value]);
  return finds;
}

export function Finder({ desk }: { desk: Desk }) {
  const finds = useSearchResults(desk);
  // A reversed period is not sent, so `finds` still describes the previous search.
  const isSent = !isBackwards(urlQuery.value);
  const results = isSent ? finds.results.value : [];
  const view = viewOf(urlQuery.value);
  const unit = useMetricUnit(urlQuery.value["metric"] ?? "");
  return (
    <section class="finder" aria-label={tHistory("finds.title")}>
      {view === "figure" ? <Figure /> : <Controls />}
      <div class="count-line">
        <span role="status">{isSent && countText(finds)}</span>

        {results.length > 0 && view === "conversations" && <SaveList />}
      </div>
      <div role="status">
        {isSampleShown.value && <p class="notice">{tHistory("sample")}</p>}
        {finds.completeFrom.value && (
          <p class="notice">{tHistory("finds.incomplete", { time: dayAndTime(finds.completeFrom.value) })}</p>
        )}
        {finds.unlisted.value > 0 && <p class="notice">{tHistory("figure.unlisted", { count: finds.unlisted.value })}</p>}
      </div>
      <div class="roll-list">
        <NoResults finds={finds} />
        <ul>
          {results.map((result) =>
            "head" in result ? (
              <FoundRecord
                desk={desk}
                key={result.id}
                head={result.head}
                contribution={result.share && shareText(result.share, unit)}
              />
            ) : (
              <FoundInteraction key={result.id} found={result.found} />
            ),
          )}
        </ul>
        {isSent && finds.state.value === "more" && <More finds={finds} />}
      </div>
    </section>
  );
}

function Controls() {
  const { q, contact } = urlQuery.value;
  const isItems = viewOf(urlQuery.value) === "items";
  return (
    <>
      <SearchField />
      {(isItems || isSupervisor.value) && <Views />}
      {!isItems && <Contacts text={contact ?? q ?? ""} />}
      <div class="chips">
        <Chips />
        <Filters />
      </div>
    </>
  );
}

/** The server stops counting at some point after this number. */
const COUNT_MAX = 10_000;

/** The number of results, or the progress of the search. */
function countText({ state, results, total, isMinimum, isSlow }: SearchResults): string {
  const loaded = results.value.length;
  if (state.value === "asks") return tHistory(isSlow.value ? "finds.slow" : "finds.asks");
  if (loaded === 0) return "";
  const all = state.value === "all" ? loaded : total.value;
  if (all === null) return tHistory("finds.some", { count: loaded });
  if (isMinimum.value && state.value !== "all")
    return tHistory("finds.least", { count: Math.max(loaded, Math.min(all, COUNT_MAX)) });
  return tHistory(viewOf(urlQuery.value) === "items" ? "items.all" : "finds.all", { count: all });
}

/** Why nothing is listed, and what to do. */
function NoResults({ finds }: { finds: SearchResults }) {
  const view = viewOf(urlQuery.value);
  const isAsked = filterValues(urlQuery.value).length > 0;
  const clearButton = isAsked && view !== "figure" && (
    <Button onClick={() => updateQuery(Object.fromEntries(FILTERS[view].map((filter) => [filter, ""])), { step: true })}>
      {tHistory("filter.allAway")}
    </Button>
  );
  if (isBackwards(urlQuery.value)) {
    return <Empty title={tHistory("finds.backwards")} hint={tHistory("finds.backwardsHow")} more={clearButton} />;
  }
  if (finds.state.value === "refused") {
    const { detail = "", title = "", code, field } = finds.rejection.value ?? {};
    if (code === "search_unavailable") {
      const retry = <Button onClick={() => void finds.reload()}>{tHistory("sheet.again")}</Button>;
      return <Empty title={tHistory("finds.unavailable")} hint={tHistory("finds.unavailableHow")} more={retry} />;
    }
    const rejected = tHistory("finds.refusedHow", { detail: isolate((detail || title).replace(/\.$/, "")) });
    const hint = code === "malformed_query" && field === "q" ? tHistory("finds.badText") : rejected;
    return <Empty title={tHistory("finds.refused")} hint={hint} more={clearButton} />;
  }
  if (finds.state.value !== "all" || finds.results.value.length > 0) return null;
  const kind = isAsked ? "none" : "empty";
  const subject = view === "items" ? "items" : "finds";
  const hint = view === "figure" ? "figure.noneHow" : urlQuery.value["q"] ? "text.noneHow" : (`${subject}.${kind}How` as const);
  return <Empty title={tHistory(`${subject}.${kind}`)} hint={tHistory(hint)} more={clearButton} />;
}

function Empty({ title, hint, more }: { title: string; hint: string; more: ComponentChildren }) {
  return (
    <div class="empty" role="status">
      <p>
        <b>{title}</b>
      </p>
      <p>{hint}</p>
      {more}
    </div>
  );
}

/** Loads the next page when it comes into view; the button does the same. */
function More({ finds }: { finds: SearchResults }) {
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!end.current) return;
    const watch = new IntersectionObserver(([seen]) => {
      if (seen?.isIntersecting) void finds.loadMore();
    });
    watch.observe(end.current);
    return () => watch.disconnect();
  }, []);
  return (
    <div ref={end} class="more">
      <Button bare onClick={() => void finds.loadMore()}>
        {tHistory("finds.more")}
      </Button>
    </div>
  );
}
