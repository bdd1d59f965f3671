/** The history of the configuration, and one version of it. */

import { useSignal } from "@preact/signals";
import { dayAndTime, fullTime } from "../../i18n/index.ts";
import { callStaff } from "../../staff/index.ts";
import { useResource } from "../../staff/requests.ts";
import { Button, HistoryIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import type { VersionDetail } from "../model/api.ts";
import { activeVersion, TIMEOUT_MS } from "../model/center.ts";
import { entryKind } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { Pager, usePages } from "../parts/Pager.tsx";
import { Diff } from "./Diff.tsx";
import { Restore } from "./Restore.tsx";
import { ChangeList } from "./Words.tsx";

export const readVersion = (version: number) =>
  callStaff("GET /v1/admin/config/versions/{version}", { path: { version }, timeoutMs: TIMEOUT_MS });

const SOURCES = ["seed", "apply", "console", "import", "rollback", "reapply", "upgrade"] as const;

function sourceText(source: string | undefined): string | undefined {
  const known = SOURCES.find((one) => one === source);
  return known ? t(`source.${known}`) : source;
}

/** The server writes `agent:NAME` or `key:NAME`. */
export const authorText = (author = ""): string => author.replace(/^agent:/, "").replace(/^key:/, `${entryKind("key")} `);

export function Versions() {
  const pages = usePages();
  const { cursor } = pages;
  const list = useResource(
    () => callStaff("GET /v1/admin/config/versions", { query: { cursor } }),
    cursor ?? "",
    activeVersion.value,
  );
  return (
    <PagePane title={t("page.versions")}>
      <Loaded resource={list}>
        {({ versions }) => (
          <table class="admin-table">
            <thead>
              <tr>
                {(["version", "time", "author", "source", "note"] as const).map((column) => (
                  <th key={column}>{t(`versions.${column}`)}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {versions.map(({ version, time, author, source, note }) => (
                <tr key={version}>
                  <td>
                    <Link to={{ page: "versions", version: String(version) }}>{t("versions.number", { version })}</Link>{" "}
                    {version === activeVersion.value && <span class="chip">{t("versions.active")}</span>}
                  </td>
                  <td>{time && dayAndTime(time)}</td>
                  <td>{authorText(author)}</td>
                  <td>{sourceText(source)}</td>
                  <td dir="auto">{note}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </Loaded>
      <Pager pages={pages} next={list.data.value?.cursor} />
    </PagePane>
  );
}

export function Version({ version }: { version: number }) {
  const detail = useResource(() => readVersion(version), String(version));
  const dialog = useSignal<"rollback" | "undo" | null>(null);
  const isActive = version === activeVersion.value;
  const target = isActive ? version - 1 : version;
  const action = detail.data.value && target > 0 && (
    <>
      {!isActive && version > 1 && (
        <Button small onClick={() => (dialog.value = "undo")}>
          {t("restore.undo", { version })}
        </Button>
      )}
      <Button small icon={HistoryIcon} onClick={() => (dialog.value = "rollback")}>
        {t("restore.rollback", { version: target })}
      </Button>
    </>
  );
  return (
    <PagePane
      title={t("versions.number", { version })}
      parent={<Link to={{ page: "versions" }}>{t("page.versions")}</Link>}
      actions={action}
    >
      <Loaded resource={detail}>
        {(data) => (
          <>
            <p class="soft">
              {[
                isActive && t("versions.active"),
                data.time && fullTime(data.time),
                authorText(data.author),
                sourceText(data.source),
              ]
                .filter(Boolean)
                .join(" · ")}
            </p>
            {data.note && <p dir="auto">{data.note}</p>}
            <Overwritten detail={data} />
            <ChangeList changes={data.changes} count={data.change_count} />
            <Diff diff={data.diff} />
          </>
        )}
      </Loaded>
      {dialog.value && (
        <Restore kind={dialog.value} version={dialog.value === "undo" ? version : target} onClose={() => (dialog.value = null)} />
      )}
    </PagePane>
  );
}

/** Offers to restore the console's changes that `holdfast apply` replaced in this version. */
export function Overwritten({ detail: { version, overwritten } }: { detail: VersionDetail }) {
  const isOpen = useSignal(false);
  if (!overwritten?.changes.length) return null;
  return (
    <Notice kind="warning">
      <div class="admin-rows">
        <p>
          {t("restore.overwritten", {
            version,
            versions: overwritten.versions.map((one) => one.version).join(", "),
            count: overwritten.versions.length,
          })}
        </p>
        <ChangeList changes={overwritten.changes} count={overwritten.change_count} />
        <Button small onClick={() => (isOpen.value = true)}>
          {t("restore.reapply")}
        </Button>
      </div>
      {isOpen.value && <Restore kind="reapply" version={version} onClose={() => (isOpen.value = false)} />}
    </Notice>
  );
}
