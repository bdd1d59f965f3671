/** The audit log, with filters and a CSV export. The filters are in the address. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { AuditPage as Page } from "../../api/index.ts";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { useAction, useResource } from "../../staff/requests.ts";
import { saveFile } from "../../staff/saveFile.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tAdmin } from "../i18n.ts";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { Entries } from "./Entries.tsx";
import { tAudit as t } from "./i18n.ts";
import { auditErrorText, FILTERS, type Filters, fetchCsv, queryOf, search } from "./requests.ts";
import { ACTIONS, actionText, withoutAnnouncements } from "./words.ts";

import "./audit.css";

export default function AuditPage() {
  const query = queryOf(urlQuery.value);
  const key = JSON.stringify(query);
  const searches = useSignal(0);
  const download = useAction(auditErrorText);
  const save = () => download.run(async () => saveFile(await fetchCsv(query), "audit.csv"));
  return (
    <PagePane
      title={tAdmin("page.audit")}
      class="audit"
      actions={
        <Button disabled={download.busy.value} onClick={() => void save()}>
          {t("export")}
        </Button>
      }
    >
      <FilterForm isFiltered={Object.keys(query).length > 0} onSearch={() => (searches.value += 1)} />
      {download.error.value && <Notice kind="error">{download.error.value}</Notice>}
      <Results key={`${searches.value}${key}`} query={query} />
    </PagePane>
  );
}

function FilterForm({ isFiltered, onSearch }: { isFiltered: boolean; onSearch: () => void }) {
  const isReversed = useSignal(false);
  const submit = (fields: FormData) => {
    const filters = Object.fromEntries(FILTERS.map((name) => [name, String(fields.get(name) ?? "").trim()]));
    const { from, to } = filters;
    isReversed.value = !!from && !!to && to < from;
    if (isReversed.value) return;
    updateQuery(filters, { step: true });
    onSearch();
  };
  const field = (name: keyof Filters) => ({
    name,
    defaultValue: urlQuery.value[name] ?? "",
    autocomplete: "off",
    spellcheck: false,
  });
  // A link or the back button changes the filters, and what was typed must follow.
  const form = useRef<HTMLFormElement>(null);
  const { action = "" } = urlQuery.value;
  useLayoutEffect(() => {
    form.current?.reset();
    const select = form.current?.querySelector("select");
    if (select) select.value = action;
  }, [urlQuery.value]);
  const actions = [...new Set([...ACTIONS, action])].filter(Boolean).map((value) => ({ value, label: actionText(value) }));
  actions.sort((one, other) => one.label.localeCompare(other.label));
  return (
    <>
      <form
        ref={form}
        class="admin-toolbar"
        aria-label={t("filter.label")}
        onSubmit={(event) => {
          event.preventDefault();
          submit(new FormData(event.currentTarget));
        }}
      >
        <Field label={t("filter.from")} type="date" min="1970-01-02" {...field("from")} />
        <Field label={t("filter.to")} type="date" min="1970-01-02" {...field("to")} />
        <Field label={t("actor")} {...field("actor")} />
        <Field label={t("action")} name="action" emptyLabel={t("action.all")} choices={actions} />
        <Field label={t("object")} hint={t("object.hint")} {...field("object")} />
        <Button type="submit" primary>
          {t("filter.go")}
        </Button>
        {isFiltered && (
          <Link class="button" to={{ page: "audit" }}>
            {t("filter.clear")}
          </Link>
        )}
      </form>
      {isReversed.value && <Notice kind="error">{t("filter.order")}</Notice>}
    </>
  );
}

function Results({ query }: { query: Filters }) {
  const first = useResource(() => search(query), "");
  const older = useSignal<Page[]>([]);
  const more = useAction(auditErrorText);
  const pages = first.data.value ? [first.data.value, ...older.value] : [];
  const entries = withoutAnnouncements(pages.flatMap((page) => page.entries));
  const cursor = pages.at(-1)?.cursor;
  const loadMore = (from: string) => more.run(async () => (older.value = [...older.value, await search(query, from)]));
  if (first.problem.value) return <Notice kind="error">{auditErrorText(first.problem.value.details)}</Notice>;
  const empty = t(pages.length === 0 ? "loading" : cursor ? "noneYet" : "none");
  return (
    <>
      {entries.length > 0 && <Entries entries={entries} />}
      {more.error.value && <Notice kind="error">{more.error.value}</Notice>}
      <div class="row audit-end">
        {cursor && <Button onClick={() => void loadMore(cursor)}>{t("more")}</Button>}
        <p class="soft" role="status">
          {more.busy.value ? t("loading") : entries.length > 0 ? t("shown", { number: entries.length }) : empty}
        </p>
      </div>
    </>
  );
}
