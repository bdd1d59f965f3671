/** What a dry run found besides the change itself. */

import type { ComponentChildren } from "preact";
import { fullTime } from "../../i18n/index.ts";
import { tAdmin as t } from "../i18n.ts";
import type { Finding, Outcome } from "../model/api.ts";
import { entrySchema, isSingleTable } from "../model/center.ts";
import type { EntryId } from "../model/edits.ts";
import { withoutPlainSecrets } from "../model/plainSecrets.ts";
import type { Path } from "../model/values.ts";
import { isTechnical } from "../model/view.ts";
import { entryName, entryTitle, pathLabel, valueText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { addressOf, Prose } from "../parts/Prose.tsx";

const SHOWN_MAX = 20;

/** `entries` are those that the findings' `edit` indexes refer to. */
export function Consequences({ outcome, entries = [] }: { outcome: Outcome; entries?: EntryId[] }) {
  const { errors, warnings, retention } = outcome;
  return (
    <>
      <Findings kind="error" findings={errors} entries={entries} />
      {outcome.removes_own_access && <Notice kind="warning">{t("change.ownAccess")}</Notice>}
      {retention.map(({ kind, service = "", keep, count, capped, effective_at }) => (
        <Notice key={`${kind} ${service}`} kind="warning">
          {t(`retention.deletes.${kind}`, {
            service: entryName({ section: "service", name: service }),
            keep: valueText({ "x-kind": "duration" }, keep),
            time: fullTime(effective_at),
          })}{" "}
          {t(capped ? "retention.capped" : count > 0 ? "retention.estimate" : "retention.none", { count })}
        </Notice>
      ))}
      <Findings kind="warning" findings={withoutPlainSecrets(warnings)} entries={entries} />
    </>
  );
}

function TruncatedList<T>({ items, children }: { items: T[]; children: (item: T) => ComponentChildren }) {
  return (
    <ul class="admin-findings">
      {items.slice(0, SHOWN_MAX).map((item, index) => (
        <li key={index}>{children(item)}</li>
      ))}
      {items.length > SHOWN_MAX && <li>{t("words.more", { count: items.length - SHOWN_MAX })}</li>}
    </ul>
  );
}

/** The entry and the field of a finding. It may be in an entry that was not edited, such as one that needs a deleted queue. */
function locate({ edit = -1, key, path }: Finding, entries: EntryId[]): { entry: EntryId; path: Path } {
  const edited = entries[edit];
  if (edited) return { entry: edited, path: key?.split(".") ?? [] };
  const [section = "", ...rest] = path.replaceAll('"', "").split(".");
  // An agent's name may contain dots.
  const firstKey = rest.findIndex((part, index) => index > 0 && entrySchema(section).properties?.[part]);
  const end = isSingleTable(section) ? 0 : section !== "agent" ? 1 : firstKey < 0 ? rest.length : firstKey;
  return { entry: { section, name: rest.slice(0, end).join(".") }, path: rest.slice(end) };
}

function FindingText({ finding, entries }: { finding: Finding; entries: EntryId[] }) {
  const { entry, path } = locate(finding, entries);
  const { section, name } = entry;
  const setting = { section, path: section === "flow" ? [] : path };
  const { line, message } = finding;
  const within = line && isTechnical.value ? t("change.line", { line }) : pathLabel(section, setting.path);
  return (
    <>
      {section && (
        <Link to={addressOf(setting, name)}>{[...new Set([entryTitle(entry), within])].filter(Boolean).join(" · ")}</Link>
      )}
      {section && ": "}
      <Prose text={message} name={name} {...setting} />
    </>
  );
}

export function Findings({ kind, findings, entries }: { kind: "error" | "warning"; findings: Finding[]; entries: EntryId[] }) {
  if (findings.length === 0) return null;
  return (
    <div class={`admin-notice ${kind}`}>
      <TruncatedList items={findings}>{(finding) => <FindingText finding={finding} entries={entries} />}</TruncatedList>
    </div>
  );
}
