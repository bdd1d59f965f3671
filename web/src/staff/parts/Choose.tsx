/**
 * One thing from a long list, found by typing: a queue, a colleague, a result. What is typed by hand counts, too, if it is the name of
 * one. The list lies above everything, so that no column cuts it off.
 */

import { useSignal } from "@preact/signals";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { fold } from "../../i18n/fold.ts";
import { tStaff } from "../../i18n/staff.ts";

import "./parts.css";

export interface Choice {
  value: string;
  label: string;
  /** A second name by which it is found, and what tells it from others. */
  hint?: string;
  group?: string;
  /** Shown in place of the hint, and not searched. */
  status?: string;
}

/** Rows that are shown at once; typing finds the others. */
const SHOWN = 50;

/** Those whose names contain every word, the ones that begin with it first. Pure. */
export function find<Row extends Choice>(choices: readonly Row[], text: string): Row[] {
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

/** The one that was meant by a text: its name or its label, in whatever case. */
export const meant = <Row extends Choice>(choices: readonly Row[], text: string): Row | undefined =>
  choices.find(({ value }) => value === text) ??
  choices.find(({ value, label }) => [value, label].some((name) => fold(name) === fold(text)));

interface ChooseProps {
  /** Of the form field, whose value is what is typed or the label of what was chosen. */
  name: string;
  label: string;
  choices: readonly Choice[];
  text: string;
  onText: (text: string) => void;
  hint?: string;
  trouble?: string;
  onChoose?: (choice: Choice) => void;
  /** Replaces "No matches". */
  empty?: string;
}

export function Choose({ name, label, choices, text, onText, hint, trouble, onChoose, empty }: ChooseProps) {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const isOpen = useSignal(false);
  const at = useSignal(0);
  // What was chosen is shown among all others; what is typed finds its own, also when it is a whole name.
  const isTyped = useSignal(false);
  const isChosen = !isTyped.value && meant(choices, text) !== undefined;
  const matches = find(choices, isChosen ? "" : text);
  const found = matches.slice(0, SHOWN);
  const show = (open: boolean) => {
    isOpen.value = open && choices.length > 0;
    at.value = Math.max(0, isChosen ? found.findIndex(({ label: one }) => one === text) : 0);
  };
  /** What Enter takes. Who types fast presses it before the list was drawn anew: the text counts, not the old list. */
  const pointed = (typed: string) => (typed === text ? found[at.value] : find(choices, typed)[0]);
  const take = (choice: Choice | undefined) => {
    if (choice) onText(choice.label);
    if (choice) onChoose?.(choice);
    isTyped.value = false;
    isOpen.value = false;
  };
  useLayoutEffect(() => {
    if (field.current && field.current.value !== text) field.current.value = text;
  }, [text]);
  useLayoutEffect(() => {
    const { current: box } = list;
    const { current: input } = field;
    if (!box || !input) return;
    box.togglePopover(isOpen.value);
    if (!isOpen.value) return;
    const around = input.getBoundingClientRect();
    const isBelow = around.bottom + box.offsetHeight + 8 < innerHeight;
    Object.assign(box.style, {
      left: `${around.left}px`,
      width: `${around.width}px`,
      top: `${isBelow ? around.bottom + 4 : Math.max(8, around.top - box.offsetHeight - 4)}px`,
    });
    box.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: "nearest" });
  });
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
        aria-activedescendant={isOpen.value && found[at.value] ? `${id}-${at.value}` : undefined}
        aria-invalid={trouble ? true : undefined}
        aria-describedby={trouble ? `${id}-trouble` : undefined}
        onInput={({ currentTarget }) => {
          isTyped.value = true;
          onText(currentTarget.value);
          show(true);
          at.value = 0;
        }}
        onClick={() => {
          isTyped.value = false;
          show(true);
        }}
        onBlur={() => show(false)}
        onKeyDown={(key) => {
          const step = { ArrowDown: 1, ArrowUp: -1 }[key.key];
          if (step) {
            if (isOpen.value) at.value = (at.value + step + found.length) % Math.max(1, found.length);
            else show(true);
          } else if (key.key === "Enter" && isOpen.value && pointed(key.currentTarget.value))
            take(pointed(key.currentTarget.value));
          else if (key.key === "Escape" && isOpen.value) isOpen.value = false;
          else return;
          key.preventDefault();
          key.stopPropagation();
        }}
      />
      <div id={`${id}-list`} ref={list} popover="manual" role="listbox" aria-label={label} class="menu choices">
        {found.map((choice, row) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the field has the keys.
          <div
            key={choice.value + choice.group}
            id={`${id}-${row}`}
            role="option"
            tabIndex={-1}
            aria-selected={row === at.value}
            data-value={choice.value}
            onPointerDown={(press) => press.preventDefault()}
            onClick={() => take(choice)}
          >
            <span class="cut" dir="auto">
              {choice.label}
            </span>
            <span class="soft small-text cut">{choice.status || (choice.hint ?? choice.group)}</span>
          </div>
        ))}
        {(found.length === 0 || matches.length > SHOWN) && (
          <div tabIndex={-1} class="soft" role="option" aria-selected="false" aria-disabled="true">
            {found.length > 0 ? tStaff("choose.more") : (empty ?? tStaff("choose.none"))}
          </div>
        )}
      </div>
      {trouble && (
        <p class="trouble" id={`${id}-trouble`} role="alert">
          {trouble}
        </p>
      )}
    </div>
  );
}
