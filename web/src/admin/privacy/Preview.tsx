/** The conversations that an erasure or an export would cover. The admin can exclude any of them. */

import { useSignal } from "@preact/signals";
import type { ErasureCandidate, ErasurePreview } from "../../api/index.ts";
import { bareAddress } from "../../channels/email.ts";
import { callStaff } from "../../staff/me.ts";
import { useResource } from "../../staff/requests.ts";
import { hasOneUnit } from "../model/center.ts";
import { entryName } from "../model/words.ts";
import { Notice } from "../parts/Notice.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { dateTime, ReadError, SessionLink, Table } from "./parts.tsx";
import { ContactChoice, type Subject } from "./Subject.tsx";

/** A contact can have thousands of conversations, each of which is read. */
const PREVIEW_TIMEOUT_MS = 60_000;

/** The component that calls it must be keyed by the subject. */
export function usePreview(subject: Subject) {
  const options = { query: { dry_run: true }, body: subject as { session: string }, timeoutMs: PREVIEW_TIMEOUT_MS };
  const resource = useResource(() => callStaff("POST /v1/admin/erasures", options) as Promise<ErasurePreview>, "");
  const excluded = useSignal<ReadonlySet<string>>(new Set());
  const sessions = resource.data.value?.conversations.map(({ session }) => session) ?? [];
  const exclude = sessions.filter((session) => excluded.value.has(session));
  const toggle = (session: string) => {
    const next = new Set(excluded.value);
    if (!next.delete(session)) next.add(session);
    excluded.value = next;
  };
  const excludesForward = resource.data.value?.conversations.some((it) => it.forward && excluded.value.has(it.session));
  return { resource, excluded, exclude, excludesForward, toggle, count: sessions.length - exclude.length };
}

const statusText = ({ forward, verified, open, held }: ErasureCandidate): string =>
  [
    t(forward ? "preview.forward" : verified ? "preview.verified" : "preview.unverified"),
    open && t("preview.open"),
    held && t("preview.held"),
  ]
    .filter(Boolean)
    .join(", ");

export function Preview({ preview: { resource, excluded, toggle } }: { preview: ReturnType<typeof usePreview> }) {
  const { value } = resource.data;
  if (resource.problem.value) return <ReadError problem={resource.problem.value} />;
  if (!value) return <p class="soft">{t("loading")}</p>;
  const columns = (["preview.include", "preview.started", "preview.supplied", "kind.service", "preview.unit", "status"] as const)
    .filter((key) => key !== "preview.unit" || !hasOneUnit.value)
    .map((key) => t(key));
  return (
    <>
      {value.contacts.length > 1 && <p>{t("preview.merged", { count: value.contacts.length })}</p>}
      {value.duplicates?.length > 0 && <Notice kind="warning">{t("preview.duplicates")}</Notice>}
      {value.duplicates?.map((id) => (
        <div key={id}>
          <ContactChoice id={id} />
        </div>
      ))}
      <p class="soft">{t(value.conversations.length ? "preview.hint" : "preview.none")}</p>
      {value.conversations.length > 0 && (
        <Table label={t("preview.title")} columns={columns}>
          {value.conversations.map((conversation) => {
            const { session, started, service, unit } = conversation;
            return (
              <tr key={session} data-session={session}>
                <td>
                  <input
                    type="checkbox"
                    aria-label={t("preview.includeOne", { time: dateTime(started) })}
                    checked={!excluded.value.has(session)}
                    onChange={() => toggle(session)}
                  />
                </td>
                <td>
                  <SessionLink session={session}>{dateTime(started)}</SessionLink>
                </td>
                <td dir="auto">{[...new Set(conversation.supplied?.map(bareAddress))].join(", ")}</td>
                <td>{entryName({ section: "service", name: service })}</td>
                {!hasOneUnit.value && <td>{entryName({ section: "unit", name: unit })}</td>}
                <td>{statusText(conversation)}</td>
              </tr>
            );
          })}
        </Table>
      )}
    </>
  );
}
