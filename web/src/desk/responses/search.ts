/** The composer's search for standard responses: which keys it takes, and what becomes of the draft. */

import type { Signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { isSend } from "../../conversation/index.ts";
import { Finder, typedIn, withResponse } from "./finder.ts";

interface Search {
  finder: Finder;
  /** Puts the chosen response where it was looked for. */
  take: () => Promise<void>;
  onKey: (key: KeyboardEvent) => boolean;
}

/** `text` is the draft, `shown` and `file` what goes along with it; without `isOn` nothing is looked for. */
export function useSearch(
  session: string,
  { text, shown, file, isOn }: { text: Signal<string>; shown: Signal<string>; file: Signal<string>; isOn: boolean },
): Search {
  const finder = useMemo(() => new Finder(session), [session]);
  const typed = isOn ? typedIn(text.value) : null;
  useEffect(() => finder.look(typed), [finder, typed]);
  return useMemo(() => {
    let isTaking = false;
    let sends = false;
    const take = async () => {
      isTaking = true;
      // The page may not have drawn the last letter yet.
      finder.look(typedIn(text.peek()));
      const response = await finder.take();
      if (response) {
        text.value = withResponse(text.peek(), response.text);
        shown.value = response.content ? JSON.stringify(response.content) : "";
        if (response.file) file.value = JSON.stringify([response.name, response.file]);
      }
      if (response && sends) setTimeout(() => document.querySelector<HTMLTextAreaElement>("#write")?.form?.requestSubmit());
      isTaking = false;
      sends = false;
    };
    const onKey = (key: KeyboardEvent): boolean => {
      const found = finder.found.peek();
      if (!isOn || typedIn(text.peek()) === null || found?.length === 0) return false;
      const step = { ArrowDown: 1, ArrowUp: -1 }[key.key];
      if (step) finder.move(step);
      else if (!isSend(key)) return false;
      // Enter takes it, Enter again sends it: also when the second comes before the server's answer.
      else if (isTaking) sends = true;
      else void take();
      key.preventDefault();
      return true;
    };
    return { finder, take, onKey };
  }, [finder, text, shown, file, isOn]);
}
