/** Pickers filter the colleagues in `choices`. In a large center, these hooks add those that a text matches. */

import { computed, signal, useComputed, useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useMemo } from "preact/hooks";
import type { AgentChoice } from "../api/index.ts";
import { shortDay } from "../i18n/index.ts";
import { tStaff } from "../i18n/staff.ts";
import { clock } from "../transport/index.ts";
import { agentName, choices, colleague, isLargeCenter, loadChoices, searchColleagues } from "./choices.ts";
import { type Choice, Combobox } from "./parts/Combobox.tsx";

const DEBOUNCE_MS = 100;
const REFRESH_MS = 3000;

const nickCounts = computed(() => {
  const counts = new Map<string, number>();
  for (const { nick } of choices.value?.agents ?? []) counts.set(nick, (counts.get(nick) ?? 0) + 1);
  return counts;
});

/** The name in a picker, with the account if a colleague has the same one. */
export const colleagueLabel = ({ agent, nick }: AgentChoice): string =>
  (nickCounts.value.get(nick) ?? 0) > 1 ? `${nick} (${agent})` : nick || agent;

/** "Away until 21 Dec"; empty for a colleague who is not away. */
export const awayText = ({ away_until: until }: AgentChoice): string =>
  until && Date.parse(until) > clock.now() ? tStaff("colleague.away", { day: shortDay(until) }) : "";

/** "Ann", or "Ann · Away until 21 Dec". */
export function nameAndAbsence(agent: string): string {
  const known = colleague(agent);
  return [agentName(agent), known && awayText(known)].filter(Boolean).join(" · ");
}

/** Until the results arrive, Enter could choose the wrong person, so it does nothing. */
function blockEnter(): () => void {
  const stop = new AbortController();
  const hold = (event: Event) => {
    if (event instanceof KeyboardEvent && (event.key !== "Enter" || event.isComposing)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  for (const name of ["keydown", "submit"]) addEventListener(name, hold, { capture: true, signal: stop.signal });
  return () => stop.abort();
}

/**
 * Searches for each text once. `hasMore` tells whether an earlier search had too many matches.
 * Returns what to show in place of an empty list.
 */
export function useColleagues(texts: (hasMore: (text: string) => boolean) => string[], unit = "", availability = false): string {
  const revision = useComputed(() => choices.value?.revision).value;
  /** Null after a failure. */
  const results = useMemo(() => signal(new Map<string, boolean | null>()), [revision, unit, availability]);
  const wanted = isLargeCenter.value ? [...new Set(texts((text) => results.value.get(text) === true))] : [];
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
  useLayoutEffect(() => (isPending ? blockEnter() : undefined), [isPending]);
  const hasFailed = wanted.some((text) => results.value.get(text) === null);
  return tStaff(isPending ? "choose.searching" : hasFailed ? "choose.failed" : "choose.none");
}

/** Also keeps the colleagues' states current while a picker is open. */
export function useAvailability(text: string, isOpen = true, unit = ""): string {
  useEffect(() => {
    if (!isOpen) return;
    void loadChoices();
    const timer = setInterval(() => isLargeCenter.peek() || loadChoices(), REFRESH_MS);
    return () => clearInterval(timer);
  }, [isOpen]);
  return useColleagues(() => (isOpen ? [text.trim()] : []), unit, isOpen);
}

interface ColleagueFieldProps {
  label: string;
  choices: readonly Choice[];
  /** The name of what is chosen. */
  chosen: string;
  /** Gets an empty value when the field is cleared. */
  onChange: (value: string) => void;
  unit?: string | undefined;
}

/** Replaces a select of colleagues in a large center. */
export function ColleagueField({ label, choices: all, chosen, onChange, unit }: ColleagueFieldProps) {
  const typed = useSignal<string | null>(null);
  const emptyText = useColleagues(() => (typed.value === null ? [] : [typed.value.trim()]), unit);
  return (
    <div
      class="colleague-field"
      onFocusOut={() => (typed.value = null)}
      onKeyDownCapture={(key) => key.key === "Enter" && key.preventDefault()}
    >
      <Combobox
        name="colleague"
        label={label}
        hint={tStaff("choose.colleague")}
        choices={all}
        emptyText={emptyText}
        text={typed.value ?? chosen}
        onText={(text) => {
          typed.value = text;
          if (!text) onChange("");
        }}
        onChoose={({ value }) => {
          typed.value = null;
          onChange(value);
        }}
      />
    </div>
  );
}
