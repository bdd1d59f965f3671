/** Shows and hides the quotes and the signature of an email. */

import type { Signal } from "@preact/signals";
import type { Event, EventOf } from "../../api/index.ts";
import { newText } from "../../conversation/events.ts";
import type { Row } from "../../conversation/timeline/rows.ts";
import { Button } from "../../ui/index.tsx";
import { tChannel } from "../i18n.ts";

export const hasFoldedText = (event: EventOf<"message">): boolean => newText(event) !== event.text;

/** The hidden text before the visible part. */
export const foldedAbove = (event: Event): string =>
  event.type === "message" && event.new_text ? [...event.text].slice(0, event.new_text.start).join("") : "";

export function unfolded(row: Row): Row {
  if (row.kind !== "message" || row.event.type !== "message") return row;
  const { new_text: _, ...event } = row.event;
  return { ...row, event };
}

export function FoldButton({ isUnfolded }: { isUnfolded: Signal<boolean> }) {
  return (
    <Button
      bare
      small
      class="quote-toggle"
      aria-expanded={isUnfolded.value}
      onClick={() => (isUnfolded.value = !isUnfolded.value)}
    >
      {tChannel(isUnfolded.value ? "email.fold" : "email.unfold")}
    </Button>
  );
}
