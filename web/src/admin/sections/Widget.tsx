/** How a service's chat gets onto a website, and a preview of it. */

import { useSignal } from "@preact/signals";
import { Button, ExternalIcon, EyeIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, overview } from "../model/center.ts";
import { Copyable } from "../parts/Copy.tsx";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";

export function Widget({ service }: { service: string }) {
  const isShown = useSignal(false);
  const isBlocked = useSignal(false);
  const publicUrl = overview.data.value?.public_url;
  if (!publicUrl) {
    return (
      <Notice>
        <Link to={{ section: "messaging" }}>{t("widget.noPublicUrl")}</Link>
      </Notice>
    );
  }
  const page = `${publicUrl}/chat?${new URLSearchParams({ service })}`;
  const toggle = () => {
    // The page's policy names the public URL that was configured when the page was loaded.
    document.addEventListener("securitypolicyviolation", () => (isBlocked.value = true), { once: true });
    isShown.value = !isShown.value;
  };
  return (
    <section class="admin-widget admin-rows" aria-labelledby="widget-title">
      <h2 id="widget-title">{t("widget.title")}</h2>
      <p class="soft">{t("widget.explain")}</p>
      <Copyable
        label={t("widget.snippet")}
        text={`<script src="${publicUrl}/chat.js" data-service="${service}" async></script>`}
      />
      <div class="row wrap">
        <Button small icon={EyeIcon} aria-expanded={isShown.value} onClick={toggle}>
          {t("widget.preview")}
        </Button>
        <a class="button low bare" href={page} target="_blank" rel="noreferrer">
          <ExternalIcon />
          {t("widget.open")}
        </a>
      </div>
      {isShown.value && <p class="soft">{t("widget.real")}</p>}
      {isShown.value && isBlocked.value && <Notice kind="warning">{t("widget.blocked")}</Notice>}
      {isShown.value && <iframe key={activeVersion.value} title={t("widget.preview")} src={page} />}
    </section>
  );
}
