/** Downloads: the tables as they are shown, and all metrics and the raw datasets as CSV or Parquet. */

import { saveCsv } from "../../staff/csv.ts";
import { isSupervisor, me } from "../../staff/index.ts";
import { Menu } from "../../staff/parts/Menu.tsx";
import { base, Problem } from "../../transport/index.ts";
import { Button, DownloadIcon } from "../../ui/index.tsx";
import { t } from "../i18n.ts";
import { baseQuery, type Query, queryString, type Selection } from "../logic/selection.ts";
import { shownTables } from "./Downloadable.tsx";

const DATASETS = ["conversations", "participants", "intervals", "chat_session_fact"] as const;
const FORMATS = { csv: "CSV", parquet: "Parquet" };

/** The request needs the token, so a plain link would not do. A response that breaks off saves nothing. */
async function download(path: string, name: string): Promise<void> {
  const unreachable = () => Promise.reject(new Problem(0));
  const headers = { Authorization: `Bearer ${me.peek()?.token}` };
  const response = await fetch(new URL(path, base), { headers }).catch(unreachable);
  if (!response.ok) throw new Problem(response.status, await response.json().catch(() => null));
  const href = URL.createObjectURL(await response.blob().catch(unreachable));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

interface DownloadsProps {
  selection: Selection;
  run: (action: () => Promise<void>) => void;
}

export function Downloads({ selection, run }: DownloadsProps) {
  const { range, zone, group, step, filters } = selection;
  const entry = (title: string, name: string, path: string, query: Query) => (
    <div key={name} class="row">
      <span class="grow">{title}</span>
      {Object.entries(FORMATS).map(([format, word]) => {
        const address = `${path}?${queryString({ ...query, format, bom: format === "csv" ? "true" : "" })}`;
        const save = () => download(address, `${name}_${range.from}_${range.to}.${format}`);
        return (
          <Button key={format} small aria-label={`${title}: ${word}`} onClick={() => run(save)}>
            {word}
          </Button>
        );
      })}
    </div>
  );
  const report = (title: string, name: string, more: Record<string, string>) =>
    entry(title, `metrics-by-${name}`, "v1/statistics", { ...baseQuery(selection), ...more });
  const scope = { from: range.from, to: range.to, zone, unit: filters.unit };
  return (
    <Menu label={t("download")} icon={DownloadIcon} showsLabel>
      <p>{t("download.report")}</p>
      {shownTables.value.map((table) => (
        <div key={table.current.file} class="row">
          <span class="grow">{table.current.title}</span>
          <Button
            small
            aria-label={`${table.current.title}: CSV`}
            onClick={() => saveCsv(`${table.current.file}_${range.from}_${range.to}.csv`, table.current.texts())}
          >
            CSV
          </Button>
        </div>
      ))}
      <p>{t("download.metrics")}</p>
      {report(t("download.by", { dimension: t(`one.${group}`) }), group, { of: group })}
      {report(t("download.by", { dimension: t("step") }), step, { step })}
      {isSupervisor.value && <p>{t("download.datasets")}</p>}
      {isSupervisor.value &&
        DATASETS.map((dataset) => entry(t(`download.${dataset}`), dataset, "v1/statistics/export", { ...scope, dataset }))}
    </Menu>
  );
}
