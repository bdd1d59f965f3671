/** The contacts page. Supervisors browse and search; agents only search. */

import { type Signal, useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { ContactSummary } from "../../api/index.ts";
import { contactName, tContact, useContactSearch } from "../../contacts/index.ts";
import { MIN_CHARS } from "../../contacts/search.ts";
import { language } from "../../i18n/index.ts";
import { tStaff } from "../../i18n/staff.ts";
import { callStaff, isSupervisor } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { problemText, useResource } from "../../staff/requests.ts";
import { readContacts } from "./browse.ts";
import { tInbox as t } from "./i18n.ts";
import { Pager } from "./Pager.tsx";

const CONTACTS_PER_REQUEST = 250;
const PAGE_CONTACTS = 100;
/** The server's limit for a search. */
const FOUND_MAX = 50;
const KINDS = ["email", "phone", "customer"] as const;

/** The contact whose dialog is open. It may be edited there, so the lists follow this signal. */
type OpenedProps = { opened: Signal<ContactSummary | null> };

export function Directory({ opened }: OpenedProps) {
  const text = useSignal("");
  const isSearch = text.value.trim().length >= MIN_CHARS;
  return (
    <section class="sheet wide list-sheet" aria-label={tStaff("page.contacts")}>
      <header>
        <h2>{tStaff("page.contacts")}</h2>
        <label class="row contact-search">
          {t("contacts.search")}
          <input
            type="search"
            class="field"
            dir="auto"
            maxLength={100}
            placeholder={t("contacts.example")}
            onInput={({ currentTarget }) => (text.value = currentTarget.value)}
          />
        </label>
      </header>
      {isSearch ? (
        <SearchResults text={text.value} opened={opened} />
      ) : isSupervisor.value ? (
        <AllContacts opened={opened} />
      ) : (
        <Contacts contacts={[]} status={t("contacts.type")} opened={opened} />
      )}
    </section>
  );
}

function SearchResults({ text, opened }: OpenedProps & { text: string }) {
  const { contacts, error, isDone } = useContactSearch(text, opened.value);
  if (error) return <ErrorLine text={error} />;
  const count = contacts.length;
  const found = count === 0 ? "contacts.none" : count < FOUND_MAX ? "contacts.count" : "contacts.first";
  return <Contacts contacts={contacts} status={t(isDone ? found : "loading", { count })} opened={opened} />;
}

function readPage(from: string) {
  const { compare } = new Intl.Collator(language.peek(), { numeric: true });
  const read = (cursor: string) => callStaff("GET /v1/contacts/directory", { query: { cursor, limit: CONTACTS_PER_REQUEST } });
  return readContacts(from, PAGE_CONTACTS, read, (a, b) => compare(nameOf(a), nameOf(b)));
}

const nameOf = (contact: ContactSummary): string => contact.attributes?.["name"] ?? contactName(contact);

function AllContacts({ opened }: OpenedProps) {
  const cursors = useSignal<string[]>([]);
  const cursor = cursors.value.at(-1) ?? "";
  /** The starts of the pages of a directory that was read as a whole. */
  const offsets = useSignal<string[]>([]);
  const dialogs = useRef({ isOpen: false, closed: 0 }).current;
  if (dialogs.isOpen && !opened.value) dialogs.closed += 1;
  dialogs.isOpen = !!opened.value;
  const { data, problem } = useResource(() => readPage(cursor), cursor, dialogs.closed);
  if (problem.value) return <ErrorLine text={problemText(problem.value)} />;
  const { value: page } = data;
  const count = page?.contacts.length ?? 0;
  const isPartial = !!(cursor || page?.cursor);
  const start = isPartial ? 0 : Number(offsets.value.at(-1) ?? 0);
  const end = isPartial ? count : start + PAGE_CONTACTS;
  const [some, none] = isPartial ? (["contacts.paged", "page.empty"] as const) : (["contacts.count", "contacts.empty"] as const);
  return (
    <>
      <Contacts
        key={start}
        contacts={page?.contacts.slice(start, end) ?? []}
        status={page ? t(count ? some : none, { count }) : t("loading")}
        opened={opened}
      />
      <Pager cursors={isPartial ? cursors : offsets} next={end < count ? String(end) : page?.cursor} />
    </>
  );
}

function Contacts({ contacts, status, opened }: OpenedProps & { contacts: readonly ContactSummary[]; status: string }) {
  return (
    <div class="list-rows">
      <p role="status">{status}</p>
      {contacts.length > 0 && (
        <table class="list-table">
          <thead>
            <tr>
              <th scope="col" class="cell-customer">
                {tContact("field.name")}
              </th>
              {KINDS.map((kind) => (
                <th key={kind} scope="col" class={`cell-of-${kind}`}>
                  {tContact(`field.${kind}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {contacts.map((contact) => (
              <tr key={contact.contact_id}>
                <th scope="row" class="cell-customer">
                  <button type="button" onClick={() => (opened.value = contact)}>
                    <bdi>{nameOf(contact)}</bdi>
                  </button>
                </th>
                {KINDS.map((kind) => (
                  <td key={kind}>{contact.identifiers.find((one) => one.kind === kind)?.value}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}
