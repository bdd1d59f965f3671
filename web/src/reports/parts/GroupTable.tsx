/** The sortable table with one row for each queue, agent or other value of a dimension. */

import type { ReportRow } from "../../api/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { type Metric, t } from "../i18n.ts";
import { formatShort, formatValue } from "../logic/format.ts";
import { hasRemainder, remainder } from "../logic/overview.ts";
import { oneOf, queryString } from "../logic/selection.ts";
import { type Cell, NAME_COLUMN, type Row } from "../logic/table.ts";
import { nameOf } from "../names.ts";
import type { TableLayout } from "../tabs.ts";
import type { View } from "../view.ts";
import { Card } from "./Card.tsx";
import { Switch } from "./controls.tsx";
import { Table } from "./Table.tsx";

const TARGET = "target";
const BLANK: Cell = { value: null, text: "" };

export function GroupTable({ view, layout, half }: { view: View; layout: TableLayout; half?: boolean }) {
  const { selection, table } = view.data;
  const { group } = selection;
  const { groups, filters } = view.tab;
  const title = t(group === "tag" ? "table.tagged" : layout.title);
  // Conversations that were turned away never reached a queue.
  const metrics = layout.columns.filter((metric) => metric !== "turned_away" || group !== "queue");
  const hasTargets = table.rows.some((row) => view.targetOf(row) !== null);
  const keys = metrics.flatMap((metric): (Metric | typeof TARGET)[] =>
    metric === "service_level" && hasTargets ? [metric, TARGET] : [metric],
  );
  const rows: Row[] = table.rows
    .filter((row) => metrics.some((metric) => row.metrics[metric]))
    .map((row) => {
      const { id = "" } = row;
      const canNarrow = filters.includes(group) && table.rows.length > 1;
      return {
        key: id,
        name: row.name ? displayTitle(id, row.name) : nameOf(group, id),
        href: canNarrow ? `?${queryString({ ...urlQuery.value, [group]: id })}` : undefined,
        cells: keys.map((key) =>
          key === TARGET ? targetCell(view, row) : view.cell(key, row, rowScope(view, id), view.targetOf(row)),
        ),
      };
    });
  if (hasRemainder(group)) {
    const cells = keys.map((key) => (key === TARGET ? BLANK : remainderCell(view, key)));
    if (cells.some(({ value }) => value)) rows.push({ key: "", name: t(`table.remainder.${group}`), cells });
  }
  const totalCell = (metric: Metric) =>
    hasRemainder(group) ? view.cell(metric, view.data.total, {}) : view.cell(metric, table.total, { of: group });
  const total = keys.map((key) => (key === TARGET ? BLANK : totalCell(key)));
  const orders = [...keys, NAME_COLUMN].flatMap((key) => [`-${key}`, key]);
  const parameter = layout === view.tab.tables[0] ? "sort" : `sort${view.tab.tables.indexOf(layout) + 1}`;
  const lacksAgentTime =
    layout.title === "table.time" && ["service", "queue", "channel"].some((name) => name in selection.filters);
  const notes = [
    (group === "tag" || group === "missed_deadline") && t("table.overlap"),
    group === "tag" && !selection.filters.tag && t("table.without.tag"),
  ];
  return (
    <Card
      title={title}
      half={half}
      note={notes.filter(Boolean).join(" ")}
      controls={
        groups.length > 1 && (
          <Switch
            label={t("by")}
            value={oneOf([group, ...groups], urlQuery.value["by"])}
            options={groups.map((one) => [one, t(`one.${one}`)])}
            onChange={(by) => updateQuery({ by })}
          />
        )
      }
    >
      {rows.length ? (
        <Table
          label={title}
          name={t(`one.${group}`)}
          columns={keys.map((key) => (key === TARGET ? { key, title: t(TARGET) } : view.column(key)))}
          rows={rows}
          total={rows.length > 1 ? total : undefined}
          sort={{ order: oneOf(orders, urlQuery.value[parameter]), onOrder: (order) => updateQuery({ [parameter]: order }) }}
          bars={layout.bars}
          download={
            layout === view.tab.tables[0]
              ? { title: t("download.table", { dimension: t(`one.${group}`) }), file: `report-by-${group}` }
              : undefined
          }
        />
      ) : (
        <p>{t(lacksAgentTime ? "table.noTime" : "table.empty")}</p>
      )}
    </Card>
  );
}

/** A row's value replaces the filter on its dimension, except that a tag is added: all tags must match. */
function rowScope({ data: { selection } }: View, id: string) {
  const tags = selection.group === "tag" ? (selection.filters.tag?.split(",") ?? []) : [];
  return { [selection.group]: [...new Set([...tags, id])].join() };
}

/** Averages and shares cannot be subtracted. */
function remainderCell(view: View, metric: Metric): Cell {
  if (view.kind(metric) !== "count" || view.data.total.metrics[metric] == null) return BLANK;
  const value = remainder(metric, view.data.total, view.data.table);
  return { value, text: formatValue(value, "count") };
}

function targetCell(view: View, row: ReportRow): Cell {
  const value = view.targetOf(row);
  if (value === null) return { value, text: "" };
  const time = formatValue(row.service_level_ms ?? null, "duration");
  return { value, text: t("target.within", { target: formatShort(value, "ratio"), time }) };
}
