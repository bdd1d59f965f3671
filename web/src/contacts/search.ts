/** Searches contacts while the user types. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { ContactSummary } from "../api/index.ts";
import { callStaff } from "../staff/me.ts";
import { problemText } from "../staff/requests.ts";

/** The pause in typing after which the server is asked. */
const DEBOUNCE_MS = 250;
export const MIN_CHARS = 2;

export interface ContactSearch {
  contacts: readonly ContactSummary[];
  error: string;
  /** Whether the server has answered for the current text. */
  isDone: boolean;
}

const PENDING: ContactSearch = { contacts: [], error: "", isDone: false };

/** Never returns the results of an earlier text. A new `revision` repeats the search. */
export function useContactSearch(text: string, revision: unknown = null): ContactSearch {
  const q = text.trim();
  const result = useSignal({ q: "", ...PENDING });
  useEffect(() => {
    if (q.length < MIN_CHARS) return;
    let isCurrent = true;
    const timer = setTimeout(async () => {
      const found = await callStaff("GET /v1/contacts", { query: { q } }).then(
        ({ contacts }) => ({ contacts, error: "" }),
        (problem) => ({ contacts: [], error: problemText(problem) }),
      );
      if (isCurrent) result.value = { q, ...found, isDone: true };
    }, DEBOUNCE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [q, revision]);
  return result.value.q === q ? result.value : PENDING;
}
