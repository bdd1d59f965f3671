/** Puts a summary into the note of a transfer or wrap-up. The form never waits for it. */

import type { Signal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { useAction } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { tAssist as t } from "./i18n.ts";
import { appendText, assistErrorText, runQueued, summarize } from "./state.ts";

interface SummaryProps {
  session: string;
  note: Signal<string>;
  /** Fills an empty note without being asked. */
  isAutomatic: boolean;
  /** Removes an unedited summary when the form closes, because the conversation goes on. */
  isTemporary?: boolean;
}

export function Summary({ session, note, isAutomatic, isTemporary }: SummaryProps) {
  const { busy, error, run } = useAction(assistErrorText);
  const own = useRef({ isShown: true, text: "" }).current;
  const fill = async (isRequested: boolean) => {
    const text = await runQueued(
      () => own.isShown,
      () => summarize(session),
    );
    const typed = note.peek() === own.text ? "" : note.peek();
    if (!text || !own.isShown || (typed && !isRequested)) return;
    own.text = text;
    note.value = appendText(typed, text);
  };
  useEffect(() => {
    if (isAutomatic && note.peek() === own.text) void run(() => fill(false));
  }, [isAutomatic]);
  useEffect(
    () => () => {
      own.isShown = false;
      if (isTemporary && note.peek() === own.text) note.value = "";
    },
    [],
  );
  return (
    <div class="row assist-summary">
      <span class="grow soft small-text" role="status">
        {busy.value ? t("waiting") : error.value || (own.text && t("check"))}
      </span>
      <Button bare small disabled={busy.value} onClick={() => void run(() => fill(true))}>
        {t("summary.go")}
      </Button>
    </div>
  );
}
