/** Notes about a contact, which staff see in each of the contact's conversations. */

import { type Signal, useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ContactNote } from "../../api/index.ts";
import { draft, Text } from "../../conversation/index.ts";
import { shortDay } from "../../i18n/index.ts";
import { tStaff } from "../../i18n/staff.ts";
import { agentName } from "../../staff/choices.ts";
import { browserStore, me } from "../../staff/me.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Store } from "../../transport/index.ts";
import { Button, CloseIcon, PlusIcon } from "../../ui/index.tsx";
import { tContact } from "../i18n.ts";
import type { ContactModel } from "../model.ts";

/** Notes shown before "Show more". */
const COLLAPSED_NOTES = 2;
const tabStore = new Store("sessionStorage", browserStore.prefix);

interface NotesProps {
  contact: ContactModel;
  /** The conversation beside the contact. Its erasure also deletes an unsaved note. */
  session: string | undefined;
  readOnly: boolean;
}

export function Notes({ contact, session, readOnly }: NotesProps) {
  const isWriting = useSignal(false);
  const scope = session ? `session.${session}` : `contact.${contact.id}`;
  const unsaved = draft(session ? browserStore : tabStore, `desk.${me.value?.agent}.${scope}.draft.contact`);
  const isOpen = isWriting.value || !!unsaved.value;
  const isExpanded = useSignal(false);
  const { busy, error, run } = useAction();
  const notes = contact.notes.data.value?.notes;
  if (!notes || (readOnly && notes.length === 0)) return null;
  const shown = isExpanded.value ? notes : notes.slice(0, COLLAPSED_NOTES);
  const close = () => {
    unsaved.value = "";
    isWriting.value = false;
  };
  const save = async () => {
    const text = unsaved.value.trim();
    if (!text || (await run(() => contact.addNote(text)))) close();
  };
  return (
    <section class="contact-section contact-notes">
      <h2>
        {tContact("notes.title")}
        {!readOnly && !isOpen && (
          <Button bare small icon={PlusIcon} aria-label={tContact("notes.addLong")} onClick={() => (isWriting.value = true)}>
            {tContact("notes.add")}
          </Button>
        )}
      </h2>
      {isOpen && <NewNote text={unsaved} busy={busy.value} onSave={save} onCancel={close} />}
      <ErrorLine text={error.value} />
      {shown.map((note) => (
        <Note
          key={note.note_id}
          note={note}
          onDelete={note.deletable && !readOnly ? () => void run(() => contact.deleteNote(note.note_id)) : null}
        />
      ))}
      {shown.length < notes.length && (
        <Button bare small onClick={() => (isExpanded.value = true)}>
          {tContact("showMore")}
        </Button>
      )}
    </section>
  );
}

/** Deleting cannot be undone, so it takes a second press. */
function Note({ note: { text, author, at }, onDelete }: { note: ContactNote; onDelete: (() => void) | null }) {
  const isConfirming = useSignal(false);
  const name = author.startsWith("agent:") ? agentName(author.slice("agent:".length)) : author.replace(/^key:/, "");
  return (
    <div class="saved-note">
      <Text text={text} markdown />
      <div class="row">
        <span class="small-text soft grow">
          {name}, {shortDay(at)}
        </span>
        {onDelete && (
          <Button
            small
            {...(isConfirming.value ? {} : { bare: true, icon: CloseIcon, iconLabel: tContact("notes.delete") })}
            onClick={isConfirming.value ? onDelete : () => (isConfirming.value = true)}
            onBlur={() => (isConfirming.value = false)}
          >
            {isConfirming.value && tContact("notes.confirm")}
          </Button>
        )}
      </div>
    </div>
  );
}

function NewNote({
  text,
  busy,
  onSave,
  onCancel,
}: {
  text: Signal<string>;
  busy: boolean;
  onSave: () => void;
  onCancel: () => void;
}) {
  const field = useRef<HTMLTextAreaElement>(null);
  // A restored note must not take the focus from the reply.
  useLayoutEffect(() => void (text.peek() || field.current?.focus()), []);
  return (
    <form
      class="new-note"
      onSubmit={(submit) => {
        submit.preventDefault();
        onSave();
      }}
    >
      <textarea
        ref={field}
        class="field"
        rows={2}
        dir="auto"
        aria-label={tContact("notes.text")}
        value={text.value}
        onInput={({ currentTarget }) => (text.value = currentTarget.value)}
      />
      <div class="row">
        <Button type="submit" small disabled={busy}>
          {tContact("save")}
        </Button>
        <Button bare small onClick={onCancel}>
          {tStaff("form.cancel")}
        </Button>
      </div>
    </form>
  );
}
