/** Chooses the contact, conversation or service that a tab acts on. The address holds the choice. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { contactDetail, contactName } from "../../contacts/labels.ts";
import { updateQuery, urlQuery } from "../../staff/address.ts";
import { inboxAddress } from "../../staff/Frame.tsx";
import { callStaff, isSupervisor } from "../../staff/me.ts";
import { useResource } from "../../staff/requests.ts";
import { Button, Field } from "../../ui/index.tsx";
import { entryName } from "../model/words.ts";
import { tPrivacy as t } from "./i18n.ts";
import { dateTime, ReadError, SubjectLabel } from "./parts.tsx";

type Kind = "contact" | "session" | "service";
export type Subject = { contact_id: string } | { session: string } | { service: string };

export const PERSON_KINDS: Kind[] = ["contact", "session"];
const SEARCH_LIMIT = 20;
const ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

export function subjectOf(kinds: Kind[]): Subject | null {
  const { contact, session, service } = urlQuery.value;
  if (contact) return { contact_id: contact };
  if (session) return { session };
  return service && kinds.includes("service") ? { service } : null;
}

export const chooseSubject = (next: Partial<Record<Kind, string>> = {}) =>
  updateQuery({ contact: "", session: "", service: "", ...next }, { step: true });

const findContacts = async (q: string) => (q ? (await callStaff("GET /v1/admin/contacts", { query: { q } })).contacts : null);

export function SubjectPicker({ kinds }: { kinds: Kind[] }) {
  const subject = subjectOf(kinds);
  const box = useRef<HTMLDivElement>(null);
  const isFirst = useRef(true);
  // The control that had the focus is gone.
  useEffect(() => {
    if (!isFirst.current) box.current?.querySelector<HTMLElement>("input.field, button")?.focus();
    isFirst.current = false;
  }, [subject === null]);
  return <div ref={box}>{subject ? <ChosenSubject subject={subject} /> : <Finder kinds={kinds} />}</div>;
}

function ChosenSubject({ subject }: { subject: Subject }) {
  const id = "contact_id" in subject ? subject.contact_id : "";
  const contact = useResource(() => findContacts(id), id).data.value?.[0];
  return (
    <div class="privacy-subject">
      <div class="grow">
        {contact && (
          <p>
            <b dir="auto">{contactName(contact)}</b> {contactDetail(contact)}
          </p>
        )}
        <p>
          <SubjectLabel of={subject} />
        </p>
      </div>
      <Button small onClick={() => chooseSubject()}>
        {t("find.change")}
      </Button>
    </div>
  );
}

/** Chooses another contact. */
export function ContactChoice({ id }: { id: string }) {
  const contact = useResource(() => findContacts(id), id).data.value?.[0];
  return (
    <Button small onClick={() => chooseSubject({ contact: id })}>
      <bdi>{contact ? contactName(contact) : id}</bdi> {contact && <span class="soft">{contactDetail(contact)}</span>}
    </Button>
  );
}

function Finder({ kinds }: { kinds: Kind[] }) {
  const kind = useSignal<Kind>("contact");
  const query = useSignal("");
  const error = useSignal("");
  const { data, problem } = useResource(() => findContacts(query.value), query.value);
  const submit = (form: HTMLFormElement) => {
    const text = String(new FormData(form).get("subject")).trim();
    error.value = kind.value === "session" && !ID.test(text) ? t("find.notAnId") : "";
    if (kind.value === "contact") query.value = text;
    else if (!error.value) chooseSubject({ [kind.value]: text });
  };
  const contacts = kind.value === "contact" ? data.value : null;
  return (
    <form
      class="privacy-form"
      onSubmit={(event) => {
        event.preventDefault();
        submit(event.currentTarget);
      }}
    >
      <div class="admin-toolbar">
        <Field
          label={t("find.kind")}
          choices={kinds.map((value) => ({ value, label: t(`kind.${value}`) }))}
          value={kind.value}
          onChange={({ currentTarget }) => (kind.value = currentTarget.value as Kind)}
        />
        <div class="grow">
          <Field label={t(`find.${kind.value}`)} name="subject" required autocomplete="off" error={error.value} />
        </div>
        <Button type="submit">{t(kind.value === "contact" ? "find.search" : "find.select")}</Button>
      </div>
      <ReadError problem={problem.value} />
      <p class="soft" role="status">
        {contacts && t("find.count", { count: contacts.length })}
      </p>
      {contacts?.map((contact) => (
        <Button key={contact.contact_id} class="privacy-hit" onClick={() => chooseSubject({ contact: contact.contact_id })}>
          <b dir="auto">{contactName(contact)}</b> <span class="soft cut">{contactDetail(contact)}</span>
        </Button>
      ))}
      {contacts && <Conversations query={query.value} />}
    </form>
  );
}

/** A customer who gave only a name has no contact, and is found through the full-text search. */
function Conversations({ query }: { query: string }) {
  const q = `"${query.replaceAll('"', " ")}"`;
  const read = async () => (isSupervisor.peek() ? callStaff("GET /v1/records", { query: { q, limit: SEARCH_LIMIT } }) : null);
  const found = useResource(read, q).data.value?.records.filter(({ contact_id, session }) => contact_id === session) ?? [];
  return (
    <>
      {found.length > 0 && <p class="soft">{t("find.conversations")}</p>}
      {found.map(({ session, contact, service, started }) => (
        <Button key={session} class="privacy-hit" onClick={() => chooseSubject({ session })}>
          <b dir="auto">{contact["name"] ?? t("kind.session")}</b>{" "}
          <span class="soft cut">
            {dateTime(started)} · {entryName({ section: "service", name: service })}
          </span>
        </Button>
      ))}
      <p class="soft">
        {t("find.noContact")} <a href={inboxAddress({ view: "all", q })}>{t("find.history")}</a>
      </p>
    </>
  );
}
