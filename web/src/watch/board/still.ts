/**
 * Freezes a list's order while the list is under the pointer or has the keyboard focus, so that the user does
 * not click the wrong row.
 */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";

export interface FrozenRow<Row> {
  row: Row;
  /** Whether the row has been removed from the data. Such a row stays visible while the list is frozen. */
  gone: boolean;
}

/** Returns the rows in their previous order, followed by the new rows. */
export function keepOrder<Row>(before: readonly Row[], rows: readonly Row[], keyOf: (row: Row) => string): FrozenRow<Row>[] {
  const fresh = new Map(rows.map((row) => [keyOf(row), row]));
  const kept = before.map((row) => {
    const now = fresh.get(keyOf(row));
    fresh.delete(keyOf(row));
    return { row: now ?? row, gone: now === undefined };
  });
  return [...kept, ...[...fresh.values()].map((row) => ({ row, gone: false }))];
}

/**
 * Returns the rows to render, and the event handlers that freeze the order of the rows. `filterKey` identifies
 * the list's filter. When the filter changes, the frozen order is discarded.
 */
export function useFrozenOrder<Row>(rows: readonly Row[], keyOf: (row: Row) => string, filterKey = "") {
  const isTouched = useSignal(false);
  const before = useRef<readonly Row[]>(rows);
  const lastFilterKey = useRef(filterKey);
  const isSame = lastFilterKey.current === filterKey;
  lastFilterKey.current = filterKey;
  const list = isTouched.value && isSame ? keepOrder(before.current, rows, keyOf) : rows.map((row) => ({ row, gone: false }));
  before.current = list.map(({ row }) => row);
  const touch = (on: boolean) => () => (isTouched.value = on);
  return {
    list,
    /**
     * The event handlers for the rows' container. Focus freezes the list only if it comes from the keyboard.
     */
    hands: {
      onPointerEnter: touch(true),
      onPointerLeave: touch(false),
      onFocusIn: ({ target }: FocusEvent) => {
        if ((target as Element).matches(":focus-visible")) isTouched.value = true;
      },
      onFocusOut: ({ currentTarget, relatedTarget }: FocusEvent) => {
        const box = currentTarget as Element;
        if (!box.contains(relatedTarget as Node) && !box.matches(":hover")) isTouched.value = false;
      },
    },
  };
}
