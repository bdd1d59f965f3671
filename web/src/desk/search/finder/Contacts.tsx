/** The contacts that match the search text, above the list of conversations. */

import { useSignal } from "@preact/signals";
import type { ContactSummary } from "../../../api/index.ts";
import { ContactDialog, contactDetail, contactName, useContactSearch } from "../../../contacts/index.ts";
import { updateQuery } from "../../../staff/address.ts";
import { PersonIcon } from "../../../ui/index.tsx";
import { tHistory } from "../i18n.ts";

export function Contacts({ text }: { text: string }) {
  const { contacts } = useContactSearch(text);
  const shown = useSignal<ContactSummary | null>(null);
  const close = () => (shown.value = null);
  return (
    <>
      {contacts.length > 0 && (
        <ul class="contact-hits" aria-label={tHistory("contacts.title")}>
          {contacts.map((contact) => (
            <li key={contact.contact_id}>
              <button type="button" class="button bare" onClick={() => (shown.value = contact)}>
                <PersonIcon />
                <b class="cut" dir="auto">
                  {contactName(contact)}
                </b>
                <span class="cut soft" dir="auto">
                  {contactDetail(contact)}
                </span>
              </button>
            </li>
          ))}
        </ul>
      )}
      {shown.value && (
        <ContactDialog
          summary={shown.value}
          onOpen={({ session }) => {
            close();
            updateQuery({ open: session }, { step: true });
          }}
          onClose={close}
        />
      )}
    </>
  );
}
