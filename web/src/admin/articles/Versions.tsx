/** The versions of the knowledge base, and what restoring one would change. */

import { useSignal } from "@preact/signals";
import type { ArticleChanges } from "../../api/index.ts";
import { fullTime } from "../../i18n/index.ts";
import { agentName } from "../../staff/choices.ts";
import { callStaff } from "../../staff/index.ts";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { tArticles as t } from "./i18n.ts";
import { articleErrorText, ifMatchHeader, timeoutMs } from "./model.ts";
import { Changes, Failure, Heading, type ViewProps } from "./parts.tsx";

export function Versions({ list, reload }: ViewProps) {
  const before = useSignal(0);
  const query = { before: before.value || list.version + 1 };
  const { data } = useResource(() => callStaff("GET /v1/knowledge/versions", { query }), String(query.before));
  const compared = useSignal<{ version: number; result: ArticleChanges } | null>(null);
  const { busy, error, run } = useAction(articleErrorText);
  const compare = async (version: number) => {
    const result = await callStaff("POST /v1/knowledge/restore", { query: { dry_run: true }, body: { version }, timeoutMs });
    compared.value = { version, result };
  };
  const restore = async (version: number, base: number) => {
    await callStaff("POST /v1/knowledge/restore", { header: ifMatchHeader(base), body: { version }, timeoutMs });
    [compared.value, before.value] = [null, 0];
    await reload();
  };
  const [shown, oldest] = [compared.value, data.value?.versions.at(-1)?.version ?? 0];
  return (
    <form aria-busy={busy.value}>
      <Heading title={t("versions")} />
      <Failure text={error.value} />
      {list.version === 0 && <p class="soft">{t("versions.none")}</p>}
      <ul class="article-versions">
        {data.value?.versions.map(({ version, at, author }) => (
          <li key={version}>
            <div class="row">
              <b>{t("version", { version })}</b>
              <span class="grow soft">
                {fullTime(at)} · {agentName(author.replace(/^\w+:/, ""))}
              </span>
              {version === list.version ? (
                <span class="chip">{t("versions.active")}</span>
              ) : (
                <Button small onClick={() => void run(() => compare(version))}>
                  {t("versions.compare")}
                </Button>
              )}
            </div>
            {shown?.version === version && <Changes result={shown.result} />}
            {shown?.version === version && shown.result.changes.length > 0 && (
              <div>
                <Button primary onClick={() => void run(() => restore(version, shown.result.version))}>
                  {t("versions.restore", { version })}
                </Button>
              </div>
            )}
          </li>
        ))}
      </ul>
      <div class="row">
        {before.value > 0 && <Button onClick={() => (before.value = 0)}>{t("versions.newest")}</Button>}
        {oldest > 1 && <Button onClick={() => (before.value = oldest)}>{t("versions.older")}</Button>}
      </div>
    </form>
  );
}
