/** Small components that the tabs share. */

import type { ComponentChildren } from "preact";
import { language } from "../../i18n/index.ts";
import { inboxAddress } from "../../staff/Frame.tsx";
import type { Problem } from "../../transport/index.ts";
import { Field } from "../../ui/index.tsx";
import { isTechnical } from "../model/view.ts";
import { valueText } from "../model/words.ts";
import { Notice } from "../parts/Notice.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { privacyErrorText } from "./requests.ts";

export const dateTime = (at: string): string =>
  new Intl.DateTimeFormat(language.value, { dateStyle: "medium", timeStyle: "short" }).format(new Date(at));

export const periodText = (duration: string): string => valueText({ "x-kind": "duration" }, duration);

export const ReadError = ({ problem }: { problem: Problem | null }) =>
  problem && <Notice kind="error">{privacyErrorText(problem.details)}</Notice>;

/** A table that scrolls sideways on a narrow screen. */
export function Table({ label, columns, children }: { label: string; columns: string[]; children: ComponentChildren }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard.
    <section class="privacy-table" tabIndex={0} role="group" aria-label={label}>
      <table class="admin-table">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </section>
  );
}

export const SessionLink = ({ session, children }: { session: string; children: ComponentChildren }) => (
  <a href={inboxAddress({ view: "all", open: session })}>{children}</a>
);

export function SubjectLabel({
  of: { session, contact_id, service },
}: {
  of: { session?: string; contact_id?: string; service?: string };
}) {
  const full = session ?? contact_id;
  const id = <span title={full}>{full && !isTechnical.value ? `…${full.slice(-8)}` : (full ?? service)}</span>;
  return (
    <>
      {t(session ? "kind.session" : contact_id ? "kind.contact" : "kind.service")}{" "}
      {session ? <SessionLink session={session}>{id}</SessionLink> : id}
    </>
  );
}

export const ReferenceField = ({ value, onInput }: { value: string; onInput: (text: string) => void }) => (
  <Field
    label={t("reference")}
    hint={t("reference.hint")}
    required
    maxLength={100}
    autocomplete="off"
    value={value}
    onInput={({ currentTarget }) => onInput(currentTarget.value)}
  />
);
