/** Tables of figures. */

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Button, DownIcon, WarningIcon } from "../../ui/index.tsx";
import { t } from "../i18n.ts";
import { type Cell, type Column, NAME_COLUMN, nextOrder, type Row, sortRows } from "../logic/table.ts";
import { DefinitionTip } from "./DefinitionTip.tsx";
import { Downloadable } from "./Downloadable.tsx";

/** Rows that are shown at first, and added by each press of "Show more". */
const PAGE_ROWS = 100;

/** A value, linked to its conversations if it has any. */
export function Figure({ cell: { text, href, heat }, children = text }: { cell: Cell; children?: ComponentChildren }) {
  const Tag = href ? "a" : "span";
  return (
    <Tag class={`value ${heat ?? ""}`} href={href}>
      {heat && <WarningIcon size="small" />}
      {children}
      {heat && <span class="unseen">, {t("target.missed")}</span>}
    </Tag>
  );
}

export interface TableProps {
  label: string;
  /** The heading of the first column. */
  name: string;
  columns: Column[];
  rows: Row[];
  total?: Cell[];
  /** Makes the table sortable. */
  sort?: { order: string; onOrder: (order: string) => void };
  /** Adds a bar to each row, for the values of the first column. */
  bars?: boolean;
  /** Its title and file name in the Download menu, if they differ from `label`. */
  download?: { title: string; file: string } | undefined;
}

/** Offers all rows of a table as a file. */
export function TableDownload({ label, name, columns, rows, total, sort, download }: TableProps) {
  const line = (title: string, cells: Cell[]) => [title, ...cells.map(({ text }) => text)];
  const texts = () => [
    [name, ...columns.map(({ title }) => title)],
    ...(sort ? sortRows(rows, columns, sort.order) : rows).map((row) => line(row.name, row.cells)),
    ...(total ? [line(t("table.total"), total)] : []),
  ];
  return <Downloadable title={label} file={label.toLowerCase().replaceAll(" ", "-")} {...download} texts={texts} />;
}

export function Table(props: TableProps) {
  const { label, name, columns, rows, total, sort, bars } = props;
  const [limit, setLimit] = useState(PAGE_ROWS);
  const sorted = sort ? sortRows(rows, columns, sort.order) : rows;
  const largest = rows.reduce((most, { cells }) => Math.max(most, cells[0]?.value ?? 0), 1);
  const figures = (cells: Cell[]) =>
    cells.map((cell, index) => (
      <td key={index} data-metric={columns[index]?.key}>
        <Figure cell={cell} />
      </td>
    ));
  const heading = ({ key, title, definition }: Column) => {
    const direction = sort?.order === key ? "ascending" : sort?.order === `-${key}` ? "descending" : undefined;
    return (
      <th key={key} scope="col" aria-sort={direction}>
        <DefinitionTip definition={definition} onClick={sort && (() => sort.onOrder(nextOrder(sort.order, key)))}>
          {title}
          {direction && <DownIcon size="small" />}
        </DefinitionTip>
      </th>
    );
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it.
    <div class="scroller" role="group" aria-label={label} tabIndex={0}>
      <TableDownload {...props} />
      <table class={bars ? "with-bars" : ""}>
        <thead>
          <tr>
            {heading({ key: NAME_COLUMN, title: name })}
            {bars && <td />}
            {columns.map(heading)}
          </tr>
        </thead>
        <tbody>
          {sorted.slice(0, limit).map((row) => (
            <tr key={row.key} data-id={row.key}>
              <th scope="row">
                <bdi>{row.href ? <a href={row.href}>{row.name}</a> : row.name}</bdi>
              </th>
              {bars && (
                <td class="bar">
                  <span style={{ width: `${((row.cells[0]?.value ?? 0) / largest) * 100}%` }} />
                </td>
              )}
              {figures(row.cells)}
            </tr>
          ))}
        </tbody>
        {total && (
          <tfoot>
            <tr>
              <th scope="row">{t("table.total")}</th>
              {bars && <td />}
              {figures(total)}
            </tr>
          </tfoot>
        )}
      </table>
      {rows.length > limit && (
        <Button small class="more" onClick={() => setLimit(limit + PAGE_ROWS)}>
          {t("table.more", { count: rows.length - limit })}
        </Button>
      )}
    </div>
  );
}
