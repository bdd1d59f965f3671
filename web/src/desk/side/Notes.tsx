/** What colleagues have written down about this conversation; it stays with its record. */

import { useSignal } from "@preact/signals";
import { Text } from "../../conversation/index.ts";
import { time } from "../../i18n/index.ts";
import { agentName } from "../../staff/choices.ts";
import type { EventOf } from "../../transport/index.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { sayDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

const authorOf = ({ by, by_staff }: EventOf<"note">, { talk }: Conversation): string => {
  if (talk.isMine(by)) return sayDesk("people.you");
  return talk.party(by)?.nick || (by_staff ? agentName(by_staff) : "");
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
        {sayDesk("notes.title")}
        {mayWrite && !isOpen.value && (
          <Button bare low icon={PlusIcon} onClick={() => (isOpen.value = true)}>
            {sayDesk("notes.add")}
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
            if (text.value.trim()) one.talk.thread.post({ op: "note", text: text.value.trim() });
            text.value = "";
            isOpen.value = false;
          }}
        >
          <textarea
            class="field"
            rows={2}
            dir="auto"
            aria-label={sayDesk("notes.text")}
            value={text.value}
            ref={(box) => box?.focus()}
            onInput={({ currentTarget }) => (text.value = currentTarget.value)}
          />
          <div class="row">
            <Button type="submit" low>
              {sayDesk("notes.save")}
            </Button>
            <Button bare low onClick={() => (isOpen.value = false)}>
              {sayDesk("notes.later")}
            </Button>
          </div>
        </form>
      )}
    </section>
  );
}
