/** What a dry run found besides the change itself. */

import type { ComponentChildren } from "preact";
import { fullTime } from "../../i18n/index.ts";
import { tAdmin as t } from "../i18n.ts";
import type { Finding, Outcome } from "../model/api.ts";
import type { EntryId } from "../model/edits.ts";
import { entryTitle, pathLabel, valueText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { Prose } from "../parts/Prose.tsx";

const SHOWN = 20;

/** `entries` are those that the findings' `edit` indexes refer to. */
export function Consequences({ outcome, entries = [] }: { outcome: Outcome; entries?: EntryId[] }) {
  const { errors, warnings, regained_access, retention } = outcome;
  return (
    <>
      <Findings kind="error" findings={errors} entries={entries} />
      {outcome.removes_own_access && <Notice kind="warning">{t("change.ownAccess")}</Notice>}
      {retention.map(({ kind, service = "", keep, count, capped, effective_at }) => (
        <Notice key={`${kind} ${service}`} kind="warning">
          {t(`retention.deletes.${kind}`, {
            service,
            keep: valueText({ "x-kind": "duration" }, keep),
            time: fullTime(effective_at),
          })}{" "}
          {t(capped ? "retention.capped" : "retention.estimate", { count })}
        </Notice>
      ))}
      {regained_access.length > 0 && (
        <Notice kind="warning">
          {t("change.regained", { count: regained_access.length })}
          <Bounded items={regained_access}>{(one) => `${entryTitle(one)} (${one.roles.join(", ")})`}</Bounded>
        </Notice>
      )}
      <Findings kind="warning" findings={warnings} entries={entries} />
    </>
  );
}

function Bounded<T>({ items, children }: { items: T[]; children: (item: T) => ComponentChildren }) {
  return (
    <ul class="admin-findings">
      {items.slice(0, SHOWN).map((item, index) => (
        <li key={index}>{children(item)}</li>
      ))}
      {items.length > SHOWN && <li>{t("words.more", { count: items.length - SHOWN })}</li>}
    </ul>
  );
}

function Findings({ kind, findings, entries }: { kind: "error" | "warning"; findings: Finding[]; entries: EntryId[] }) {
  if (findings.length === 0) return null;
  const place = ({ edit = -1, key, line, path }: Finding) => {
    const entry = entries[edit];
    if (!entry) return <code>{path}</code>;
    const { section, name } = entry;
    const within = section === "flow" ? line && t("flow.line", { line }) : key && pathLabel(section, key.split("."));
    return <Link to={name ? { section, name } : { section }}>{[entryTitle(entry), within].filter(Boolean).join(" · ")}</Link>;
  };
  return (
    <div class={`admin-notice ${kind}`}>
      <Bounded items={findings}>
        {(finding) => (
          <>
            {place(finding)}: <Prose text={finding.message} />
          </>
        )}
      </Bounded>
    </div>
  );
}
