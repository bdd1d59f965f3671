/** The tables that the page shows, from which their CSV files are made. */

import { signal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";

export interface ShownTable {
  title: string;
  /** The start of the file's name. */
  file: string;
  texts: () => string[][];
}

export const shownTables = signal<readonly { current: ShownTable }[]>([]);

/** Lists a table in the Download menu while it is mounted. */
export function Downloadable(table: ShownTable) {
  const latest = useRef(table);
  latest.current = table;
  useEffect(() => {
    shownTables.value = [...shownTables.value, latest];
    return () => {
      shownTables.value = shownTables.value.filter((one) => one !== latest);
    };
  }, [table.title, table.file]);
  return null;
}
