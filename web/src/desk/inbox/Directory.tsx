/** The contacts page. Supervisors browse and search; agents only search. */

import { type Signal, useSignal } from "@preact/signals";
import type { ContactSummary } from "../../api/index.ts";
import { contactName, tContact, useContactSearch } from "../../contacts/index.ts";
import { MIN_CHARS } from "../../contacts/search.ts";
import { language } from "../../i18n/index.ts";
import { tStaff } from "../../i18n/staff.ts";
import { callStaff, isSupervisor } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { problemText, useResource } from "../../staff/requests.ts";
import { tInbox as t } from "./i18n.ts";
import { Pager } from "./Pager.tsx";

const PAGE_CONTACTS = 250;
/** The server's limit for a search. */
const FOUND_MAX = 50;
const KINDS = ["email", "phone", "customer"] as const;

/** The contact whose dialog is open. It may be edited there, so the lists follow this signal. */
type Opened = { opened: Signal<ContactSummary | null> };

export function Directory({ opened }: Opened) {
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
        <Found text={text.value} opened={opened} />
      ) : isSupervisor.value ? (
        <All opened={opened} />
      ) : (
        <Contacts contacts={[]} status={t("contacts.type")} opened={opened} />
      )}
    </section>
  );
}

function Found({ text, opened }: Opened & { text: string }) {
  const { contacts, error, isDone } = useContactSearch(text, opened.value);
  if (error) return <ErrorLine text={error} />;
  const count = contacts.length;
  const found = count === 0 ? "contacts.none" : count < FOUND_MAX ? "contacts.count" : "contacts.first";
  return <Contacts contacts={contacts} status={t(isDone ? found : "loading", { count })} opened={opened} />;
}

async function readPage(cursor: string) {
  const page = await callStaff("GET /v1/contacts/directory", { query: { cursor, limit: PAGE_CONTACTS } });
  const { compare } = new Intl.Collator(language.peek(), { numeric: true });
  page.contacts.sort((a, b) => compare(nameOf(a), nameOf(b)));
  return page;
}

const nameOf = (contact: ContactSummary): string => contact.attributes?.["name"] ?? contactName(contact);

function All({ opened }: Opened) {
  const cursors = useSignal<string[]>([]);
  const cursor = cursors.value.at(-1) ?? "";
  const { data, problem } = useResource(() => readPage(cursor), cursor, opened.value);
  if (problem.value) return <ErrorLine text={problemText(problem.value)} />;
  const { value: page } = data;
  const count = page?.contacts.length ?? 0;
  const [some, none] =
    cursor || page?.cursor ? (["contacts.paged", "page.empty"] as const) : (["contacts.count", "contacts.empty"] as const);
  return (
    <>
      <Contacts
        contacts={page?.contacts ?? []}
        status={page ? t(count ? some : none, { count }) : t("loading")}
        opened={opened}
      />
      <Pager cursors={cursors} next={page?.cursor} />
    </>
  );
}

function Contacts({ contacts, status, opened }: Opened & { contacts: readonly ContactSummary[]; status: string }) {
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
