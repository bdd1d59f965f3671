/** Other contacts that relate to this one: possible duplicates, or members that were merged into it. */

import type { ContactSummary } from "../../api/index.ts";
import { Button } from "../../ui/index.tsx";
import { contactDetail, contactName } from "../labels.ts";

interface RelatedProps {
  title: string;
  contacts: readonly ContactSummary[];
  /** The label of each row's button. */
  action: string;
  /** Without it, the rows have no button. */
  onSelect: ((contact: ContactSummary) => void) | null;
  disabled?: boolean;
}

export function Related({ title, contacts, action, onSelect, disabled }: RelatedProps) {
  if (contacts.length === 0) return null;
  return (
    <section class="contact-section">
      <h2>{title}</h2>
      <ul class="contact-list" aria-label={title}>
        {contacts.map((contact) => (
          <li key={contact.contact_id} class="row">
            <div class="grow">
              <p class="cut" dir="auto">
                {contactName(contact)}
              </p>
              <p class="cut small-text soft">{contactDetail(contact)}</p>
            </div>
            {onSelect && (
              <Button
                small
                disabled={disabled}
                aria-label={`${action}: ${contactName(contact)}`}
                onClick={() => onSelect(contact)}
              >
                {action}
              </Button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
