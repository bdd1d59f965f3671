/** The teams, and every other entry that sets a reply time. Each value links to its field. */

import type { ComponentChildren } from "preact";
import { languageName } from "../../i18n/index.ts";
import { type CatalogEntry, useCatalog } from "../model/catalog.ts";
import { entrySchema } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { schemaAt } from "../model/schema.ts";
import type { Values } from "../model/values.ts";
import { entryName, keyLabel, sectionTitle, valueText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { useRules } from "../rules/stored.ts";
import { tTeams as t } from "./i18n.ts";
import { languageRules, languagesOf } from "./languages.ts";

import "./teams.css";

const COLUMNS = ["hours", "reply_target", "first_reply", "next_reply", "assign_up_to"];

export interface TeamTableProps {
  rows: { name: string; values?: Values }[];
  /** The link to a team, with the state of its pending change. */
  renderName: (row: TeamTableProps["rows"][number]) => ComponentChildren;
}

/** What applies while a key is not set. */
function unsetText(section: string, key: string): string {
  if (key === "assign_up_to") return t("manual");
  if (section === "queue") return t("inherited");
  return t(key === "hours" ? "always" : key === "reply_target" ? "default" : "none");
}

function Cells({ section, name, values }: { section: string; name: string; values: Values }) {
  const table = entrySchema(section);
  return COLUMNS.map((field) => {
    if (!table["x-order"]?.includes(field)) return <td key={field} />;
    const own = values[field] ? valueText(schemaAt(table, [field]), values[field]) : undefined;
    const value = own ?? unsetText(section, field);
    const label = t("cell", { label: keyLabel(section, [field]), name: entryName({ section, name, values }), value });
    return (
      <td key={field}>
        <Link to={{ section, name, field }} class={own ? undefined : "unset"} aria-label={label}>
          {value}
        </Link>
      </td>
    );
  });
}

function SectionRows({ section, entries }: { section: string; entries: CatalogEntry[] }) {
  if (entries.length === 0) return null;
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" colSpan={COLUMNS.length + 2}>
          {sectionTitle(section)}
        </th>
      </tr>
      {entries.map(({ name, title, values }) => (
        <tr key={name}>
          <th scope="row" dir="auto">
            {title}
          </th>
          <td />
          <Cells section={section} name={name} values={values} />
        </tr>
      ))}
    </tbody>
  );
}

export default function TeamTable({ rows, renderName: nameOf }: TeamTableProps) {
  const draft = useDraft();
  const { rules } = useRules();
  const catalog = useCatalog("service", "channel", "tag");
  const withTarget = (section: string) => catalog?.(section).filter(({ values }) => "reply_target" in values) ?? [];
  return (
    <>
      <div class="admin-teams" role="region" aria-label={t("table")}>
        <table class="admin-table">
          <thead>
            <tr>
              {["name", "languages", ...COLUMNS].map((key) => (
                <th key={key}>{keyLabel("queue", [key])}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => {
              const id = { section: "queue", name: row.name };
              return (
                <tr key={row.name}>
                  <th scope="row">{nameOf(row)}</th>
                  <td>{languagesOf(languageRules(rules, row.name)).map(languageName).join(", ")}</td>
                  <Cells {...id} values={draft.find(id)?.values ?? row.values ?? {}} />
                </tr>
              );
            })}
          </tbody>
          <SectionRows section="service" entries={catalog?.("service") ?? []} />
          <SectionRows section="channel" entries={withTarget("channel")} />
          <SectionRows section="tag" entries={withTarget("tag")} />
        </table>
      </div>
      <p class="soft">{t("precedence")}</p>
    </>
  );
}
