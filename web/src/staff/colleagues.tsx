/** Pickers filter the colleagues in `choices`. In a large center, these hooks add those that a text matches. */

import { computed, signal, useComputed, useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useMemo } from "preact/hooks";
import type { AgentChoice } from "../api/index.ts";
import { fold } from "../i18n/fold.ts";
import { tStaff } from "../i18n/staff.ts";
import { choices, isLarge, learnChoices, searchColleagues } from "./choices.ts";

const DEBOUNCE_MS = 100;
const REFRESH_MS = 3000;

const namesakes = computed(() => {
  const counts = new Map<string, number>();
  for (const { nick } of choices.value?.agents ?? []) counts.set(nick, (counts.get(nick) ?? 0) + 1);
  return counts;
});

/** The name in a picker, with the account if a colleague has the same one. */
export const colleagueLabel = ({ agent, nick }: AgentChoice): string =>
  (namesakes.value.get(nick) ?? 0) > 1 ? `${nick} (${agent})` : nick || agent;

/** Until the results arrive, Enter could choose the wrong person, so it does nothing. */
function holdEnter(): () => void {
  const stop = new AbortController();
  const hold = (event: Event) => {
    if (event instanceof KeyboardEvent && (event.key !== "Enter" || event.isComposing)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  for (const name of ["keydown", "submit"]) addEventListener(name, hold, { capture: true, signal: stop.signal });
  return () => stop.abort();
}

/** Searches for each text once. `hasMore` tells whether an earlier search had too many matches. */
export function useColleagues(texts: (hasMore: (text: string) => boolean) => string[], unit = "", availability = false): void {
  const revision = useComputed(() => choices.value?.revision).value;
  /** Null after a failure. */
  const results = useMemo(() => signal(new Map<string, boolean | null>()), [revision, unit, availability]);
  const wanted = isLarge.value ? [...new Set(texts((text) => results.value.get(text) === true))] : [];
  useEffect(() => {
    if (wanted.length === 0) return;
    const search = async (q: string) => {
      if (!availability && typeof results.peek().get(q) === "boolean") return;
      const hasMore = await searchColleagues({ q, unit, availability }).catch(() => null);
      results.value = new Map(results.peek()).set(q, hasMore);
    };
    const first = setTimeout(() => wanted.map(search), DEBOUNCE_MS);
    const again = setInterval(() => wanted.map(search), REFRESH_MS);
    return () => {
      clearTimeout(first);
      clearInterval(again);
    };
  }, [JSON.stringify(wanted), results]);
  const isPending = wanted.some((text) => text !== "" && !results.value.has(text));
  useLayoutEffect(() => (isPending ? holdEnter() : undefined), [isPending]);
}

/** Also keeps the colleagues' states current while a picker is open. */
export function useAvailability(text: string, isOpen = true, unit = ""): void {
  useColleagues(() => (isOpen ? [text.trim()] : []), unit, isOpen);
  useEffect(() => {
    if (!isOpen) return;
    void learnChoices();
    const timer = setInterval(() => isLarge.peek() || learnChoices(), REFRESH_MS);
    return () => clearInterval(timer);
  }, [isOpen]);
}

/** For a select of colleagues: in a large center, a field that narrows its options. */
export function useColleagueFilter(unit = "") {
  const text = useSignal("");
  useColleagues(() => (text.value ? [text.value] : []), unit);
  const field = isLarge.value && (
    <input
      type="search"
      class="field"
      aria-label={tStaff("choose.colleague")}
      placeholder={tStaff("choose.colleague")}
      value={text.value}
      onInput={({ currentTarget }) => (text.value = currentTarget.value)}
      onKeyDown={(key) => key.key === "Enter" && key.preventDefault()}
    />
  );
  const words = fold(text.value).split(/\s+/);
  const narrow = (options: { value: string; label: string }[], chosen: string | undefined) =>
    options.filter(({ value, label }) => value === chosen || words.every((word) => fold(`${label} ${value}`).includes(word)));
  return { field, narrow };
}
