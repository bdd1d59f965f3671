import type { AccountLink } from "../../api/index.ts";
import { language } from "../../i18n/translate.ts";
import { Copyable } from "../parts/Copy.tsx";
import { t } from "./i18n.ts";
import { isLoopback } from "./requests.ts";

/** A new link, and whether it was emailed. */
export function LinkResult({ link: { agent, url, expires_at, emailed_to, email_error } }: { link: AccountLink }) {
  const time = new Date(expires_at).toLocaleString(language.value, { dateStyle: "medium", timeStyle: "short" });
  return (
    <>
      <p role="status">{emailed_to ? t("link.sent", { name: emailed_to }) : t("link.copy", { name: agent })}</p>
      {email_error && <p class="error-line">{t("link.failed", { error: email_error })}</p>}
      <Copyable text={url} label={t("link.label")} />
      {isLoopback(new URL(url)) && <p>{t("link.local")}</p>}
      <p class="soft">{t("link.expires", { time })}</p>
    </>
  );
}
