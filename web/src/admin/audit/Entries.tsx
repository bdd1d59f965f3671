/** The table of audit entries. An actor, action or object is a link that filters by it. */

import type { AuditEntry } from "../../api/index.ts";
import { language } from "../../i18n/index.ts";
import { urlQuery } from "../../staff/address.ts";
import { Link } from "../parts/Link.tsx";
import { tAudit as t } from "./i18n.ts";
import { actionText, nameText } from "./words.ts";

const COLUMNS = ["time", "actor", "action", "object", "outcome", "origin"] as const;

export function Entries({ entries }: { entries: AuditEntry[] }) {
  const time = new Intl.DateTimeFormat(language.value, { dateStyle: "medium", timeStyle: "medium" });
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard.
    <section class="audit-entries" tabIndex={0} aria-label={t("entries")}>
      <table class="admin-table">
        <thead>
          <tr>
            {COLUMNS.map((column) => (
              <th key={column} scope="col">
                {t(column)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {entries.map((entry, index) => (
            <tr key={index}>
              <td>
                <time dateTime={entry.at}>{time.format(new Date(entry.at))}</time>
              </td>
              <td>
                <Filter entry={entry} by="actor" />
              </td>
              <td>
                <Filter entry={entry} by="action" />
              </td>
              <td class="audit-object">
                <Filter entry={entry} by="object" />
                {entry.detail && (
                  <p class="soft small-text">
                    <bdi>{nameText(entry.detail)}</bdi>
                  </p>
                )}
              </td>
              <td>
                <Outcome entry={entry} />
              </td>
              <td class="soft small-text" title={entry.request_id}>
                {[entry.address, entry.node].filter(Boolean).join(" · ")}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Filter({ entry, by }: { entry: AuditEntry; by: "actor" | "action" | "object" }) {
  const value = entry[by];
  return value ? (
    <Link to={{ ...urlQuery.value, [by]: value }}>
      <bdi>{by === "action" ? actionText(value) : nameText(value)}</bdi>
    </Link>
  ) : null;
}

function Outcome({ entry: { action, outcome, count } }: { entry: AuditEntry }) {
  if (action === "gap") return <span class="audit-outcome unknown">{count ? t("lost", { number: count }) : t("maybeLost")}</span>;
  return (
    <span class={`audit-outcome ${outcome}`}>
      {t(`outcome.${outcome}`)}
      {count > 1 && ` × ${count}`}
    </span>
  );
}
