/**
 * Freezes a list's order while it has the pointer or the keyboard focus, so that the user does not click the
 * wrong row.
 */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";

export interface Still<Row> {
  row: Row;
  /** The row has left the list, and is shown only until the list is unfrozen. */
  gone: boolean;
}

/** The rows in their previous order, followed by new ones. Pure. */
export function hold<Row>(before: readonly Row[], rows: readonly Row[], keyOf: (row: Row) => string): Still<Row>[] {
  const fresh = new Map(rows.map((row) => [keyOf(row), row]));
  const stood = before.map((row) => {
    const now = fresh.get(keyOf(row));
    fresh.delete(keyOf(row));
    return { row: now ?? row, gone: now === undefined };
  });
  return [...stood, ...[...fresh.values()].map((row) => ({ row, gone: false }))];
}

/** `question` identifies the list's filter. When it changes, the order is not kept. */
export function useStill<Row>(rows: readonly Row[], keyOf: (row: Row) => string, question = "") {
  const isTouched = useSignal(false);
  const before = useRef<readonly Row[]>(rows);
  const asked = useRef(question);
  const isSame = asked.current === question;
  asked.current = question;
  const list = isTouched.value && isSame ? hold(before.current, rows, keyOf) : rows.map((row) => ({ row, gone: false }));
  before.current = list.map(({ row }) => row);
  const touch = (on: boolean) => () => (isTouched.value = on);
  return {
    list,
    /**
     * The handlers for the rows' container. The focus that a mouse click leaves behind does not freeze the
     * list.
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
