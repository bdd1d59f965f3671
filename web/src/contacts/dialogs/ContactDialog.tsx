/** A contact from a search. Supervisors see all of it; agents see its names and identifiers. */

import type { ComponentChildren } from "preact";
import type { ContactSummary, RecordHead } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { tStaff } from "../../i18n/staff.ts";
import { isSupervisor } from "../../staff/me.ts";
import { Dialog } from "../../staff/parts/Dialog.tsx";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Avatar, Button } from "../../ui/index.tsx";
import { ContactPanel } from "../ContactPanel.tsx";
import { tContact } from "../i18n.ts";
import { contactName } from "../labels.ts";
import { linkConversation, useContact } from "../model.ts";
import { Identifiers } from "../sections/Facts.tsx";

interface ContactDialogProps {
  summary: ContactSummary;
  /** A conversation that can be linked to this contact. */
  conversation?: { session: string; name: string } | undefined;
  /** Buttons below the name. */
  actions?: ComponentChildren;
  onOpen: (record: RecordHead) => void;
  onClose: () => void;
}

export function ContactDialog({ summary, conversation, actions, onOpen, onClose }: ContactDialogProps) {
  const { busy, error, run } = useAction();
  const link = async (session: string) => {
    if (await run(() => linkConversation(session, summary.contact_id))) onClose();
  };
  return (
    <Dialog label={contactName(summary)} class="form-dialog contact-dialog" onClose={onClose}>
      {isSupervisor.value ? (
        <FullProfile id={summary.contact_id} actions={actions} onOpen={onOpen} />
      ) : (
        <Summary summary={summary} actions={actions} />
      )}
      <div class="contact-section">
        <ErrorLine text={error.value} />
        <div class="row actions">
          <Button onClick={onClose}>{tStaff("form.close")}</Button>
          {conversation && (
            <Button disabled={busy.value} onClick={() => void link(conversation.session)}>
              <span class="cut">{tContact("link.named", { name: isolate(conversation.name) })}</span>
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}

function FullProfile({ id, actions, onOpen }: { id: string } & Pick<ContactDialogProps, "actions" | "onOpen">) {
  return <ContactPanel contact={useContact(id)} actions={actions} onOpen={onOpen} />;
}

function Summary({ summary, actions }: Pick<ContactDialogProps, "summary" | "actions">) {
  const name = contactName(summary);
  return (
    <section class="contact-section">
      <div class="row who">
        <Avatar name={name} class="big" />
        <div class="grow">
          <h2 dir="auto">{name}</h2>
          <p class="small-text soft">{summary.names.slice(1).map(isolate).join(", ")}</p>
        </div>
      </div>
      <div class="contact-actions">{actions}</div>
      <dl class="facts">
        <Identifiers identifiers={summary.identifiers} />
      </dl>
      <p class="small-text soft">{tContact("summaryOnly")}</p>
    </section>
  );
}
