/** What colleagues have written down about this conversation; it stays with its record. */

import { useSignal } from "@preact/signals";
import type { EventOf } from "../../api/index.ts";
import { Text } from "../../conversation/index.ts";
import { time } from "../../i18n/index.ts";
import { agentName } from "../../staff/choices.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

const authorOf = ({ by, by_staff }: EventOf<"note">, { model }: Conversation): string => {
  if (model.isMine(by)) return tDesk("people.you");
  return model.party(by)?.nick || (by_staff ? agentName(by_staff) : "");
};

export function Notes({ one }: { one: Conversation }) {
  const { notes, phase } = one.facts.value;
  const isOpen = useSignal(false);
  const text = one.draft("note");
  const mayWrite = phase === "open" || phase === "wrap-up";
  if (!mayWrite && notes.length === 0) return null;
  return (
    <section>
      <h2>
        {tDesk("notes.title")}
        {mayWrite && !isOpen.value && (
          <Button bare small icon={PlusIcon} onClick={() => (isOpen.value = true)}>
            {tDesk("notes.add")}
          </Button>
        )}
      </h2>
      {notes.map((note) => (
        <div key={note.seq} class="saved-note">
          <Text text={note.text} markdown />
          <span class="small-text soft">
            {authorOf(note, one)} {time(note.at)}
          </span>
        </div>
      ))}
      {isOpen.value && (
        <form
          class="new-note"
          onSubmit={(sent) => {
            sent.preventDefault();
            if (text.value.trim()) one.model.thread.post({ op: "note", text: text.value.trim() });
            text.value = "";
            isOpen.value = false;
          }}
        >
          <textarea
            class="field"
            rows={2}
            dir="auto"
            aria-label={tDesk("notes.text")}
            value={text.value}
            ref={(box) => box?.focus()}
            onInput={({ currentTarget }) => (text.value = currentTarget.value)}
          />
          <div class="row">
            <Button type="submit" small>
              {tDesk("notes.save")}
            </Button>
            <Button bare small onClick={() => (isOpen.value = false)}>
              {tDesk("notes.later")}
            </Button>
          </div>
        </form>
      )}
    </section>
  );
}
