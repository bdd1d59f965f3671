/** Everything about one contact, as sections of a side panel or dialog. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { ContactSummary, RecordHead } from "../api/index.ts";
import { availableTags } from "../staff/choices.ts";
import { ErrorLine } from "../staff/parts/FormDialog.tsx";
import { Menu } from "../staff/parts/Menu.tsx";
import { Tags } from "../staff/parts/Tags.tsx";
import { tintClass } from "../staff/parts/tint.ts";
import { problemText, useAction } from "../staff/requests.ts";
import { Avatar, Button, EditIcon } from "../ui/index.tsx";
import { EditDialog, FindDialog, MergeDialog } from "./deferred.ts";
import { tContact } from "./i18n.ts";
import { contactName } from "./labels.ts";
import { type ContactModel, linkConversation } from "./model.ts";
import { PrivacyMenu } from "./PrivacyMenu.tsx";
import { type Attributes, attributesOf, repeatsIdentifier } from "./profile.ts";
import { Attribute, Identifiers } from "./sections/Facts.tsx";
import { History } from "./sections/History.tsx";
import { Links } from "./sections/Links.tsx";
import { Notes } from "./sections/Notes.tsx";
import { Related } from "./sections/Related.tsx";

import "./contacts.css";

/** The conversation beside which the panel is shown. */
interface ShownConversation {
  session: string;
  /** The customer's name in it. */
  name: string;
  unit?: string | undefined;
  attributes: Attributes;
  /** The attributes for which the conversation has a row of its own. */
  hidden?: string[];
  /** The agent started it, so it does not open its contact. */
  isOwnStart?: boolean;
  /** Changes when the CRM links may have changed. */
  revision?: unknown;
  /** Called after it was linked to another contact. */
  onLinked?: (contact: string) => void;
}

interface ContactPanelProps {
  contact: ContactModel;
  conversation?: ShownConversation;
  /** The line below the name. */
  status?: ComponentChildren;
  /** Buttons below the name. */
  actions?: ComponentChildren;
  /** Sections between the profile and the history. */
  sections?: ComponentChildren;
  /** Rarely used buttons, at the end. */
  rareActions?: ComponentChildren;
  readOnly?: boolean;
  /** The conversation of the history that is being read. */
  selected?: string | undefined;
  onOpen: (record: RecordHead) => void;
  /** Further `Fact` and `Attribute` rows. */
  children?: ComponentChildren;
}

type OpenDialog = "edit" | "link" | "find" | { merge: ContactSummary } | null;

export function ContactPanel({
  contact,
  conversation,
  status,
  actions,
  sections,
  rareActions,
  readOnly = false,
  selected,
  onOpen,
  children,
}: ContactPanelProps) {
  const dialog = useSignal<OpenDialog>(null);
  const { busy, error, run } = useAction();
  const { value: profile } = contact.profile.data;
  const { value: problem } = contact.profile.problem;
  const identifiers = profile?.identifiers ?? [];
  const attributes = profile ? attributesOf(profile, conversation?.attributes) : (conversation?.attributes ?? {});
  const name = profile?.attributes["name"] ?? conversation?.name ?? (profile ? contactName(profile) : "");
  const rows = Object.entries(attributes).filter(
    ([key, value]) =>
      !(key === "name" && value === name) && !conversation?.hidden?.includes(key) && !repeatsIdentifier(key, value, identifiers),
  );
  // Otherwise, an agent could read any contact by starting a conversation with its address.
  const isRejected = problem?.code === "not_allowed" && problem.details.field === "through";
  const isHidden = !profile && (isRejected || !!conversation?.isOwnStart);
  const canEdit = profile !== null && !readOnly;
  const show = (next: OpenDialog) => () => (dialog.value = next);
  return (
    <>
      <section class="contact-section contact-profile" data-contact={profile?.contact_id}>
        <div class="row who">
          <Avatar name={name} class={`big ${tintClass(name)}`} />
          <div class="grow">
            <h2 dir="auto">{name}</h2>
            {status}
          </div>
          {canEdit && (
            <Menu label={tContact("menu")} icon={EditIcon}>
              <Button bare onClick={show("edit")}>
                {tContact("edit.title")}
              </Button>
              <Button bare onClick={show("find")}>
                {tContact("merge.find")}
              </Button>
              {conversation && (
                <Button bare onClick={show("link")}>
                  {tContact("link.title")}
                </Button>
              )}
            </Menu>
          )}
        </div>
        <div class="contact-actions">{actions}</div>
        <dl class="facts">
          <Identifiers identifiers={identifiers} />
          {rows.map(([key, value]) => (
            <Attribute key={key} name={key} value={value} />
          ))}
          {children}
        </dl>
        <Tags
          creates
          label={tContact("tags.title")}
          addLabel={tContact("tags.add")}
          tags={profile?.tags ?? []}
          available={availableTags(conversation?.unit)}
          onChange={canEdit ? (change) => void run(() => contact.changeTags(change)) : undefined}
        />
        {conversation && <Links session={conversation.session} revision={conversation.revision} />}
        {isHidden && !readOnly && <p class="small-text soft">{tContact("notRouted")}</p>}
        <ErrorLine text={error.value || (problem && !readOnly && !isHidden ? problemText(problem) : "")} />
      </section>
      {sections}
      <Related
        title={tContact("duplicates.title")}
        contacts={profile?.duplicates ?? []}
        action={tContact("merge.go")}
        onSelect={canEdit ? (merge) => (dialog.value = { merge }) : null}
      />
      <Related
        title={tContact("members.title")}
        contacts={profile?.members ?? []}
        action={tContact("members.split")}
        disabled={busy.value}
        onSelect={canEdit ? (member) => void run(() => contact.split(member.contact_id)) : null}
      />
      <History contact={contact} session={conversation?.session} selected={selected} onOpen={onOpen} />
      <Notes contact={contact} session={conversation?.session} readOnly={readOnly} />
      <div class="contact-actions rare">
        {rareActions}
        {profile && <PrivacyMenu of={{ contact: profile.contact_id }} />}
      </div>
      <Dialogs contact={contact} conversation={conversation} open={dialog.value} onChange={(next) => (dialog.value = next)} />
    </>
  );
}

interface DialogsProps {
  contact: ContactModel;
  conversation: ShownConversation | undefined;
  open: OpenDialog;
  onChange: (next: OpenDialog) => void;
}

function Dialogs({ contact, conversation, open, onChange }: DialogsProps) {
  const { value: profile } = contact.profile.data;
  const close = () => onChange(null);
  if (!open || !profile) return null;
  if (open === "edit") return <EditDialog contact={contact} profile={profile} onClose={close} />;
  if (typeof open === "object") return <MergeDialog contact={contact} profile={profile} other={open.merge} onClose={close} />;
  const link = async ({ contact_id: id }: ContactSummary) => {
    if (conversation) await linkConversation(conversation.session, id);
    conversation?.onLinked?.(id);
    close();
  };
  const isLink = open === "link";
  return (
    <FindDialog
      title={tContact(isLink ? "link.title" : "merge.find")}
      hint={isLink ? tContact("link.hint") : ""}
      action={tContact(isLink ? "link.go" : "merge.next")}
      except={profile.contact_id}
      onSelect={isLink ? link : async (merge) => onChange({ merge })}
      onClose={close}
    />
  );
}
