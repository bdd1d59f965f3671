/** Handles the keyboard during a search for standard responses, and inserts the chosen response. */

import { batch } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { isSend } from "../../conversation/index.ts";
import { stepsOf } from "../../staff/macros/steps.ts";
import { type Suggestions, useSuggestions } from "../../staff/parts/suggestions.ts";
import type { Draft } from "../email/draft.ts";
import { Finder, slashQuery, withResponse } from "./finder.ts";

export const RESPONSES_ID = "responses";

interface Search {
  finder: Finder;
  list: Suggestions;
  onKey: (key: KeyboardEvent) => boolean;
}

interface SearchOptions {
  isOn: boolean;
  /** Without it, a macro only inserts its text. */
  takesSteps?: boolean;
  /** The channel of a conversation that has not started. */
  channel?: string;
}

/** Connects the search to the composer's draft. */
export function useSearch(session: string, draft: Draft, { isOn, takesSteps, channel = "" }: SearchOptions): Search {
  const { text, content: shown, file } = draft;
  const finder = useMemo(() => new Finder(session, channel), [session, channel]);
  const typed = isOn ? slashQuery(text.value) : null;
  useEffect(() => finder.search(typed), [finder, typed]);
  const onPick = useMemo(() => {
    let isTaking = false;
    let sends = false;
    /** Replaces the search text with the highlighted response. */
    const take = async () => {
      isTaking = true;
      // Search for the current text first. The effect above runs only after a render, so the latest search
      // may lack the last character that the agent typed.
      finder.search(slashQuery(text.peek()));
      const response = await finder.take();
      if (response)
        batch(() => {
          text.value = withResponse(text.peek(), response.text);
          shown.value = response.content ? JSON.stringify(response.content) : "";
          if (response.file) file.value = JSON.stringify([response.name, response.file]);
          if (takesSteps && response.effects) draft.setMacro({ steps: stepsOf(response.effects), text: response.text });
        });
      if (response && sends) setTimeout(() => document.getElementById("write")?.closest("form")?.requestSubmit());
      isTaking = false;
      sends = false;
    };
    return (_: number, key?: KeyboardEvent) => {
      // The first Enter inserts the standard response, and the second Enter sends the message. If the agent
      // presses Enter twice before the search finishes, send the message right after the insertion.
      if (key && isTaking) sends = true;
      else void take();
    };
  }, [finder, text, shown, file, isOn]);
  const count = finder.found.value?.length ?? 0;
  const list = useSuggestions({ id: RESPONSES_ID, count, at: finder.activeIndex, picks: isSend, onPick, followsPointer: true });
  const onKey = (key: KeyboardEvent): boolean =>
    isOn && slashQuery(text.peek()) !== null && finder.found.peek()?.length !== 0 && list.onKey(key);
  return { finder, list, onKey };
}
