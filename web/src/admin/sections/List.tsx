/** The entries of a section, searched and paged on the server. */

import { useSignal } from "@preact/signals";
import { useResource } from "../../staff/requests.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { toggled } from "../form/Collections.tsx";
import { columns } from "../form/layout.ts";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, entrySchema, isReadOnly, listEntries, sectionSchema } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import type { EntryDraft } from "../model/edits.ts";
import { defaultOf, keysOf } from "../model/schema.ts";
import { child, type Values } from "../model/values.ts";
import { keyLabel, sectionTitle, valueText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Pager, usePages } from "../parts/Pager.tsx";
import { Help } from "../parts/Prose.tsx";
import { SearchField } from "../parts/SearchField.tsx";
import { Sheet } from "../parts/Sheet.tsx";
import { ResetPasswords } from "./Agent.tsx";
import { NewEntry } from "./NewEntry.tsx";

import "./sections.css";

export const draftState = ({ base, values }: EntryDraft): string =>
  t(!values ? "state.deleted" : base ? "state.changed" : "state.new");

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
  const canSelect = section === "agent" && !isReadOnly.value;
  const search = (text: string) => {
    pages.cursors.value = [];
    query.value = text;
  };
  const create = (
    <Button small icon={PlusIcon} onClick={() => (isCreating.value = true)}>
      {t("list.new")}
    </Button>
  );
  return (
    <Sheet title={sectionTitle(section)} actions={create}>
      <Help section={section} path={[]} schema={sectionSchema(section)} />
      <div class="row wrap admin-search">
        <SearchField label={t("list.search")} onSearch={search} />
        <span class="soft grow" role="status">
          {page.data.value && t("list.count", { count: page.data.value.total })}
        </span>
        {selected.value.length > 0 && <ResetPasswords agents={selected.value} onDone={() => (selected.value = [])} />}
      </div>
      <Loaded resource={page}>
        {({ entries }) => {
          const rows = [...created.filter(({ name }) => !entries.some((one) => one.name === name)), ...entries] as Row[];
          if (rows.length === 0) return <p>{t(query.value ? "list.noMatch" : "list.empty")}</p>;
          return <Table section={section} rows={rows} selected={canSelect ? selected : undefined} />;
        }}
      </Loaded>
      <Pager pages={pages} next={page.data.value?.cursor} />
      {isCreating.value && <NewEntry section={section} onClose={() => (isCreating.value = false)} />}
    </Sheet>
  );
}

interface Row {
  name: string;
  values?: Values;
}

function Table({ section, rows, selected }: { section: string; rows: Row[]; selected?: { value: string[] } }) {
  const draft = useDraft();
  const keys = section === "flow" ? [] : columns(section, keysOf(entrySchema(section), undefined));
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
                <Link to={{ section, name }}>{name}</Link> {pending && <span class="chip">{draftState(pending)}</span>}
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
