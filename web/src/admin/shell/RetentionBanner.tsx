import { fullTime } from "../../i18n/index.ts";
import { callStaff } from "../../staff/index.ts";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion } from "../model/center.ts";
import { entryName, valueText } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { usePolled } from "../parts/poll.ts";

const POLL_MS = 15_000;
const SHOWN_MAX = 3;

/** Warns on every page while a new or shorter retention period can still be corrected. */
export function RetentionBanner() {
  const status = usePolled(() => callStaff("GET /v1/admin/retention", {}), POLL_MS, activeVersion.value).data.value;
  const waiting = (status?.rules ?? []).flatMap(({ pending, ...rule }) => (pending ? [{ ...rule, ...pending }] : []));
  if (waiting.length === 0 && !status?.paused) return null;
  return (
    <section class="admin-banner" aria-label={t("retention.title")}>
      {status?.paused && (
        <p>
          {t("retention.paused")} <Link to={{ page: "privacy" }}>{t("page.privacy")}</Link>
        </p>
      )}
      {waiting.slice(0, SHOWN_MAX).map(({ kind, service, keep, effective_at }) => (
        <p key={`${kind} ${service}`}>
          {t(`retention.${kind}`, {
            service: entryName({ section: "service", name: service ?? "" }),
            keep: valueText({ "x-kind": "duration" }, keep),
            time: fullTime(effective_at),
          })}{" "}
          <Link to={service ? { section: "service", name: service, field: "keep" } : { section: "privacy" }}>
            {t("retention.review")}
          </Link>
        </p>
      ))}
      {waiting.length > SHOWN_MAX && (
        <Link to={{ page: "privacy" }}>{t("words.more", { count: waiting.length - SHOWN_MAX })}</Link>
      )}
    </section>
  );
}
