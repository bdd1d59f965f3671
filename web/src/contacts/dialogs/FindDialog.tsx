/** Searches for a contact and selects one. */

import { useSignal } from "@preact/signals";
import type { ContactSummary } from "../../api/index.ts";
import { FormDialog, Option } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Field } from "../../ui/index.tsx";
import { tContact } from "../i18n.ts";
import { contactDetail, contactName } from "../labels.ts";
import { useContactSearch } from "../search.ts";

interface FindDialogProps {
  title: string;
  hint: string;
  action: string;
  /** The id of a contact to omit. */
  except: string;
  onSelect: (contact: ContactSummary) => Promise<void>;
  onClose: () => void;
}

export function FindDialog({ title, hint, action, except, onSelect, onClose }: FindDialogProps) {
  const text = useSignal("");
  const chosen = useSignal("");
  const { busy, error, run } = useAction();
  const search = useContactSearch(text.value);
  const contacts = search.contacts.filter(({ contact_id: id }) => id !== except);
  const selected = contacts.find(({ contact_id: id }) => id === chosen.value);
  return (
    <FormDialog
      title={title}
      action={action}
      disabled={!selected || busy.value}
      error={error.value || search.error}
      onSubmit={() => selected && void run(() => onSelect(selected))}
      onClose={onClose}
    >
      {hint && <p class="soft">{hint}</p>}
      <Field
        label={tContact("find.label")}
        autocomplete="off"
        onInput={({ currentTarget }) => (text.value = currentTarget.value)}
      />
      <fieldset class="options" hidden={contacts.length === 0}>
        <legend class="unseen">{tContact("find.results")}</legend>
        <div class="scrolls">
          {contacts.map((contact) => (
            <Option
              key={contact.contact_id}
              name="contact"
              value={contact.contact_id}
              checked={contact === selected}
              detail={contactDetail(contact)}
              onSelect={() => (chosen.value = contact.contact_id)}
            >
              {contactName(contact)}
            </Option>
          ))}
        </div>
      </fieldset>
      <p class="soft" role="status">
        {search.isDone && !search.error && tContact(contacts.length ? "find.count" : "find.none", { count: contacts.length })}
      </p>
    </FormDialog>
  );
}
