/** The active row, keys and ARIA attributes of a list of suggestions. The focus stays in the text field that controls it. */

import { type Signal, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";

interface SuggestionsOptions {
  /** The id of the list element. */
  id: string;
  /** The number of rows that are shown. */
  count: number;
  /** Holds the active row, if the caller must also read or reset it. */
  at?: Signal<number>;
  /** Whether a key picks the active row. By default Enter does, unless it ends the composition of an input method. */
  picks?: (key: KeyboardEvent) => boolean;
  /** `key` is absent for a click. In an empty list, `row` is 0. */
  onPick: (row: number, key?: KeyboardEvent) => void;
  /** Without it, Escape is left to the page. */
  onDismiss?: () => void;
  /** Whether the row under the pointer becomes active. */
  followsPointer?: boolean;
}

const STEPS = new Map([
  ["ArrowDown", 1],
  ["ArrowUp", -1],
]);

export const isArrow = ({ key }: KeyboardEvent): boolean => STEPS.has(key);

const isEnter = (key: KeyboardEvent): boolean => key.key === "Enter" && !key.isComposing;

export type Suggestions = ReturnType<typeof useSuggestions>;

export function useSuggestions(options: SuggestionsOptions) {
  const own = useSignal(0);
  /** Counts the calls of `moveTo`, whose row may be active already but scrolled out of view. */
  const moves = useSignal(0);
  const { id, count, at = own, picks = isEnter, onPick, onDismiss, followsPointer } = options;
  const clamp = (row: number) => Math.max(0, Math.min(row, count - 1));
  const rowId = (row: number) => `${id}-${row}`;
  const active = clamp(at.value);
  useEffect(() => void document.getElementById(rowId(active))?.scrollIntoView({ block: "nearest" }), [active, moves.value]);
  return {
    active,
    /** The field's `aria-activedescendant`. */
    activeId: count > 0 ? rowId(active) : undefined,
    moveTo(row: number): void {
      at.value = row;
      moves.value += 1;
    },
    /** Returns whether it handled the key, whose default action it then prevents. The arrow keys wrap around. */
    onKey(key: KeyboardEvent): boolean {
      // Several keys can arrive before the next render.
      const row = clamp(at.peek());
      const step = STEPS.get(key.key);
      if (step) at.value = (row + step + count) % Math.max(1, count);
      else if (picks(key)) onPick(row, key);
      else if (key.key === "Escape" && onDismiss) onDismiss();
      else return false;
      key.preventDefault();
      return true;
    },
    /** The attributes of a row. */
    option: (row: number) => ({
      id: rowId(row),
      role: "option" as const,
      tabIndex: -1,
      "aria-selected": row === active,
      onPointerMove: followsPointer ? () => (at.value = row) : undefined,
      // The field keeps the focus.
      onPointerDown: (press: PointerEvent) => press.preventDefault(),
      onClick: () => {
        at.value = row;
        onPick(row);
      },
    }),
  };
}
