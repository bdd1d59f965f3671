/** The entries of a section, searched and paged on the server. */

import { useSignal } from "@preact/signals";
import type { FunctionComponent } from "preact";
import { useEffect } from "preact/hooks";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { useResource } from "../../staff/requests.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { toggled } from "../form/Collections.tsx";
import { listColumns } from "../form/layout.ts";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, entryCount, entrySchema, isReadOnly, listEntries, sectionSchema } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import type { EntryDraft } from "../model/edits.ts";
import { defaultOf, keysOf } from "../model/schema.ts";
import { child, type Values } from "../model/values.ts";
import { entryName, isImplied, keyLabel, sectionTitle, valueText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { Pager, usePages } from "../parts/Pager.tsx";
import { Help } from "../parts/Prose.tsx";
import { SearchField } from "../parts/SearchField.tsx";
import { lazy } from "../shell/Lazy.tsx";
import { Invite, ResetPasswords } from "./Agent.tsx";
import { NewEntry } from "./NewEntry.tsx";

import "./sections.css";

/** The sections whose entries start from a tile. */
const TILES: Partial<Record<string, FunctionComponent>> = {
  flow: lazy(() => import("./flow/FlowTemplates.tsx")),
  channel: lazy(() => import("./channel/ChannelTiles.tsx")),
};
const TeamTable = lazy(() => import("../teams/TeamTable.tsx"));
/** Above tiles, a list of at most this length has no search. */
const SHORT_LIST_MAX = 10;

const draftState = ({ base, values }: EntryDraft): string => t(!values ? "state.deleted" : base ? "state.changed" : "state.new");

export function List({ section }: { section: string }) {
  const draft = useDraft();
  const query = useSignal("");
  const isCreating = useSignal(false);
  const selected = useSignal<string[]>([]);
  const pages = usePages();
  const page = useResource(
    () => listEntries(section, { q: query.peek(), cursor: pages.cursors.peek().at(-1) }),
    section,
    JSON.stringify([activeVersion.value, query.value, pages.cursor]),
  );
  const created = draft.entries.value.filter((entry) => entry.section === section && !entry.base);
  const { field } = urlQuery.value;
  const only = page.data.value?.total === 1 && created.length === 0 && !query.value && page.data.value.entries[0]?.name;
  useEffect(() => {
    if (field && only) updateQuery({ name: only });
  }, [field, only]);
  const canSelect = section === "agent" && !isReadOnly.value;
  const search = (text: string) => {
    pages.cursors.value = [];
    query.value = text;
  };
  const Tiles = TILES[section];
  const hasSearch = !Tiles || query.value !== "" || entryCount(section) > SHORT_LIST_MAX;
  const create = !Tiles && (
    <Button small icon={PlusIcon} onClick={() => (isCreating.value = true)}>
      {t("list.new")}
    </Button>
  );
  return (
    <PagePane
      title={sectionTitle(section)}
      actions={
        <>
          {create}
          {section === "agent" && <Invite primary />}
        </>
      }
    >
      <Help section={section} path={[]} schema={sectionSchema(section)} />
      {field && <Notice>{t("list.choose", { label: keyLabel(section, field.split(".")) })}</Notice>}
      {hasSearch && (
        <div class="row wrap admin-search">
          <SearchField label={t("list.search")} onSearch={search} />
          <span class="soft grow" role="status">
            {page.data.value && t("list.count", { count: page.data.value.total })}
          </span>
          {selected.value.length > 0 && <ResetPasswords agents={selected.value} onDone={() => (selected.value = [])} />}
        </div>
      )}
      <Loaded resource={page}>
        {({ entries }) => {
          const rows = [...created.filter(({ name }) => !entries.some((one) => one.name === name)), ...entries] as Row[];
          if (rows.length === 0) return hasSearch && <p>{t(query.value ? "list.noMatch" : "list.empty")}</p>;
          if (section === "queue") return <TeamTable rows={rows} renderName={(row) => <Name section={section} {...row} />} />;
          return <Table section={section} rows={rows} selected={canSelect ? selected : undefined} />;
        }}
      </Loaded>
      <Pager pages={pages} next={page.data.value?.cursor} />
      {Tiles && <Tiles />}
      {isCreating.value && <NewEntry section={section} onClose={() => (isCreating.value = false)} />}
    </PagePane>
  );
}

interface Row {
  name: string;
  values?: Values;
}

function Name({ section, name, values }: Row & { section: string }) {
  const pending = useDraft().find({ section, name });
  const { field } = urlQuery.value;
  return (
    <>
      <Link to={{ section, name, ...(field && { field }) }}>{entryName(pending ?? { section, name, values })}</Link>{" "}
      {values?.["disabled"] === true && <span class="chip">{t("state.disabled")}</span>}{" "}
      {pending && <span class="chip">{draftState(pending)}</span>}
    </>
  );
}

function Table({ section, rows, selected }: { section: string; rows: Row[]; selected?: { value: string[] } }) {
  const draft = useDraft();
  const table = entrySchema(section);
  const keys = listColumns(table, keysOf(table, undefined)).filter(({ name }) => !isImplied(section, [name]));
  const names = rows.map(({ name }) => name);
  const chosen = new Set(selected?.value);
  const isAllSelected = names.every((name) => chosen.has(name));
  const toggleAll = () => {
    const others = [...chosen].filter((name) => !names.includes(name));
    if (selected) selected.value = isAllSelected ? others : [...others, ...names];
  };
  return (
    <table class="admin-table admin-entries">
      <thead>
        <tr>
          {selected && (
            <td>
              <input type="checkbox" aria-label={t("list.selectAll")} checked={isAllSelected} onChange={toggleAll} />
            </td>
          )}
          <th>{t("list.name")}</th>
          {keys.map(({ name }) => (
            <th key={name}>{keyLabel(section, [name])}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, values }) => {
          const pending = draft.find({ section, name });
          return (
            <tr key={name}>
              {selected && (
                <td>
                  <input
                    type="checkbox"
                    aria-label={t("list.select", { name })}
                    checked={chosen.has(name)}
                    onChange={() => (selected.value = toggled(selected.value, name))}
                  />
                </td>
              )}
              <th scope="row">
                <Name section={section} name={name} values={values} />
                {section === "agent" && (
                  <p class="soft small-text">{[...new Set([name, values?.["email"] ?? name])].join(" · ")}</p>
                )}
              </th>
              {keys.map(({ name: key, schema }) => {
                const value = child(pending?.values ?? values, key) ?? defaultOf(schema);
                return <td key={key}>{value === undefined ? "" : valueText(schema, value)}</td>;
              })}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
