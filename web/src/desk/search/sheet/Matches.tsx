/** Highlights the matches of the search in a transcript, and steps through the messages that have any. */

import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect } from "preact/hooks";
import { callStaff } from "../../../staff/index.ts";
import { useResource } from "../../../staff/requests.ts";
import { Button, DownIcon } from "../../../ui/index.tsx";
import type { Conversation } from "../../state/conversation.ts";
import { tHistory } from "../i18n.ts";
import { useHighlights } from "./highlight.ts";

/** Events that the timeline shows with their text. Userdata and contact attributes can match too. */
const TEXT_EVENT_TYPES = ["message", "note", "notice"];

interface Steps {
  count: number;
  index: number;
  /** Enough rows of the timeline to include the first match: one per event, and one per day. */
  rows: number;
  move: (by: number) => void;
}

function useMatches({ model, extraRows: pinned }: Conversation, q: string): Steps {
  const { session } = model;
  const read = async () => (q ? callStaff("GET /v1/records/{session}/matches", { path: { session }, query: { q } }) : null);
  const { seqs: matching = [], words = [] } = useResource(read, `${session} ${q}`).data.value ?? {};
  const shown = new Set(model.events.value.filter(({ type }) => TEXT_EVENT_TYPES.includes(type)).map(({ seq }) => seq));
  const seqs = matching.filter((seq) => shown.has(seq));
  const index = useSignal(0);
  const seq = seqs[index.value];
  useHighlights(["header h2", ...seqs.map((one) => `[data-seq="${one}"]`)].join(), words);
  useEffect(() => {
    index.value = 0;
  }, [q]);
  useEffect(() => {
    const row = document.querySelector(`.sheet [data-seq="${seq}"]`);
    row?.setAttribute("aria-current", "true");
    row?.scrollIntoView({ block: "center" });
    return () => row?.removeAttribute("aria-current");
    // An early match has a row only once it is pinned.
  }, [seq, pinned.value > 0]);
  const move = (by: number) => (index.value = (index.value + by + seqs.length) % seqs.length);
  const [first = Infinity] = seqs;
  const rows = 2 * model.events.value.filter((event) => event.seq >= first).length;
  return { count: seqs.length, index: index.value, rows, move };
}

export function Matches({ conversation, q }: { conversation: Conversation; q: string }) {
  const { count, index, rows, move } = useMatches(conversation, q);
  useLayoutEffect(() => {
    conversation.extraRows.value = rows;
    return () => {
      conversation.extraRows.value = 0;
    };
  }, [rows]);
  if (count === 0) return null;
  return (
    <div class="match-steps">
      <span role="status">{tHistory("match.position", { index: index + 1, count })}</span>
      <Button
        bare
        small
        class="previous"
        icon={DownIcon}
        iconLabel={tHistory("match.previous")}
        disabled={count < 2}
        onClick={() => move(-1)}
      />
      <Button bare small icon={DownIcon} iconLabel={tHistory("match.next")} disabled={count < 2} onClick={() => move(1)} />
    </div>
  );
}
