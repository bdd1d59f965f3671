/** The data of tables and charts, and its order. */

import type { Heat } from "../../staff/serviceLevel.ts";

export interface Cell {
  value: number | null;
  text: string;
  /** The conversations behind the value. */
  href?: string | undefined;
  heat?: Heat;
}

export interface Column {
  key: string;
  title: string;
  definition?: string | undefined;
}

export interface Row {
  key: string;
  name: string;
  /** Narrows the report to this row. */
  href?: string | undefined;
  /** One for each column. */
  cells: Cell[];
}

/** The key of the first column, which holds the rows' names. */
export const NAME_COLUMN = "name";

/** `order` is a column's key, with a leading minus for descending. Missing values come last in both directions. */
export function sortRows(rows: readonly Row[], columns: readonly Column[], order: string): Row[] {
  const sign = order.startsWith("-") ? -1 : 1;
  const key = order.replace(/^-/, "");
  const index = columns.findIndex((column) => column.key === key);
  if (key === NAME_COLUMN) return [...rows].sort((a, b) => sign * a.name.localeCompare(b.name, undefined, { numeric: true }));
  return [...rows].sort((a, b) => {
    const [first, second] = [a.cells[index]?.value ?? null, b.cells[index]?.value ?? null];
    if (first === null || second === null) return Number(first === null) - Number(second === null);
    return sign * (first - second);
  });
}

/** The order after a click on a column: figures start with the largest, and names with A. */
export function nextOrder(order: string, key: string): string {
  const [first, second] = key === NAME_COLUMN ? [key, `-${key}`] : [`-${key}`, key];
  return order === first ? second : first;
}

/** Whether a breakdown has codes, but none that is configured. */
export const isAllOther = (parts: string[]): boolean => parts.filter((part) => part !== "none").join() === "other";
