/**
 * A combobox that selects one item of a long list, such as a queue, a colleague or a disposition. Typing an
 * item's whole name also selects the item. The list is a popover, so that a scrolling parent element cannot
 * clip the list.
 */

import { useSignal } from "@preact/signals";
import { useId, useLayoutEffect } from "preact/hooks";
import { fold } from "../../i18n/fold.ts";
import { tStaff } from "../../i18n/staff.ts";
import { usePopover } from "./popover.ts";
import { isArrow, useSuggestions } from "./suggestions.ts";

import "./parts.css";

export interface Choice {
  value: string;
  label: string;
  /** Secondary text that distinguishes choices with the same label. The search includes this text. */
  hint?: string;
  group?: string;
  /** Shown in place of the hint, and not searched. */
  status?: string;
}

/** The maximum number of rows in the list. The user finds other rows by typing. */
const ROWS_MAX = 50;

/**
 * Returns the choices that contain every word of `text`. Exact matches come first. Within a group, labels
 * that start with the first word come before the other labels.
 */
export function filterChoices<Row extends Choice>(choices: readonly Row[], text: string): Row[] {
  const words = fold(text).split(/\s+/);
  const found = choices.filter(({ label, hint = "", value }) => {
    const all = fold(`${label} ${hint} ${value}`);
    return words.every((word) => all.includes(word));
  });
  const [first = ""] = words;
  const whole = fold(text);
  const isWhole = ({ label }: Choice) => (fold(label) === whole ? 0 : 1);
  const starts = ({ label }: Choice) => (fold(label).startsWith(first) ? 0 : 1);
  return found.sort((a, b) => isWhole(a) - isWhole(b) || (a.group === b.group ? starts(a) - starts(b) : 0));
}

/** The choice whose value or label equals the text, ignoring case and accents. */
export const exactMatch = <Row extends Choice>(choices: readonly Row[], text: string): Row | undefined =>
  choices.find(({ value }) => value === text) ??
  choices.find(({ value, label }) => [value, label].some((name) => fold(name) === fold(text)));

interface ComboboxProps {
  /** The name of the form field. The field's value is the typed text, or the label of the selected choice. */
  name: string;
  label: string;
  choices: readonly Choice[];
  text: string;
  onText: (text: string) => void;
  hint?: string;
  error?: string;
  onChoose?: (choice: Choice) => void;
  /** The text to show instead of "No matches". */
  emptyText?: string;
}

export function Combobox({ name, label, choices, text, onText, hint, error, onChoose, emptyText }: ComboboxProps) {
  const id = useId();
  const isOpen = useSignal(false);
  const { anchor: field, box } = usePopover<HTMLInputElement, HTMLDivElement>({ isOpen: isOpen.value, hasAnchorWidth: true });
  // If the user reopens the list after selecting a choice, the list shows all rows. Typing always filters the
  // rows, even if the typed text is a complete name.
  const isTyped = useSignal(false);
  const isChosen = !isTyped.value && exactMatch(choices, text) !== undefined;
  const matches = filterChoices(choices, isChosen ? "" : text);
  const found = matches.slice(0, ROWS_MAX);
  /**
   * Returns the choice that Enter selects, which is normally the highlighted row. If the user has typed more
   * since the last render, returns the first match for the new text instead.
   */
  const pointed = (row: number) => {
    const typed = field.current?.value ?? text;
    return typed === text ? found[row] : filterChoices(choices, typed)[0];
  };
  const take = (choice: Choice | undefined) => {
    if (choice) onText(choice.label);
    if (choice) onChoose?.(choice);
    isTyped.value = false;
    isOpen.value = false;
  };
  useLayoutEffect(() => {
    if (field.current && field.current.value !== text) field.current.value = text;
  }, [text]);
  const list = useSuggestions({
    id: `${id}-list`,
    count: found.length,
    picks: ({ key }) => key === "Enter" && pointed(0) !== undefined,
    onPick: (row, key) => take(key ? pointed(row) : found[row]),
    onDismiss: () => (isOpen.value = false),
  });
  const show = (open: boolean) => {
    isOpen.value = open && choices.length > 0;
    list.moveTo(Math.max(0, isChosen ? found.findIndex(({ label: one }) => one === text) : 0));
  };
  return (
    <div class="labelled choose">
      <label class="label" for={id}>
        {label}
      </label>
      <input
        ref={field}
        id={id}
        name={name}
        class="field"
        role="combobox"
        autocomplete="off"
        dir="auto"
        placeholder={hint}
        aria-expanded={isOpen.value}
        aria-controls={`${id}-list`}
        aria-autocomplete="list"
        aria-activedescendant={isOpen.value ? list.activeId : undefined}
        aria-invalid={error ? true : undefined}
        aria-describedby={error ? `${id}-trouble` : undefined}
        onInput={({ currentTarget }) => {
          isTyped.value = true;
          onText(currentTarget.value);
          show(true);
          list.moveTo(0);
        }}
        onClick={() => {
          isTyped.value = false;
          show(true);
        }}
        onBlur={() => show(false)}
        onKeyDown={(key) => {
          if (isOpen.value ? !list.onKey(key) : !isArrow(key)) return;
          if (isArrow(key) && !isOpen.value) show(true);
          key.preventDefault();
          key.stopPropagation();
        }}
      />
      <div id={`${id}-list`} ref={box} popover="manual" role="listbox" aria-label={label} class="menu choices">
        {found.map((choice, row) => (
          <div key={choice.value + choice.group} {...list.option(row)} data-value={choice.value}>
            <span class="cut" dir="auto">
              {choice.label}
            </span>
            <span class="soft small-text cut">{choice.status || (choice.hint ?? choice.group)}</span>
          </div>
        ))}
        {(found.length === 0 || matches.length > ROWS_MAX) && (
          <div tabIndex={-1} class="soft" role="option" aria-selected="false" aria-disabled="true">
            {found.length > 0 ? tStaff("choose.more") : (emptyText ?? tStaff("choose.none"))}
          </div>
        )}
      </div>
      {error && (
        <p class="trouble" id={`${id}-trouble`} role="alert">
          {error}
        </p>
      )}
    </div>
  );
}
