/** The real widget in a frame, drawn with unapplied values, and the snippet that puts it on a website. */

import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { language } from "../../i18n/index.ts";
import { parseColor, textColorOn } from "../../ui/color.ts";
import { BubbleIcon } from "../../ui/index.tsx";
import { PREVIEW_SERVICE } from "../../ui/preview.ts";
import { Checkbox } from "../form/Collections.tsx";
import { canFrameWidget, entryCount, overview } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { type Values, valueAt } from "../model/values.ts";
import { Copyable } from "../parts/Copy.tsx";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { tService as t } from "./i18n.ts";
import { serviceShown } from "./shown.ts";

import "./service.css";

const LOOPBACK = /^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/;

/** The customer's page of a service, if the public URL is known. */
export function chatAddress(service: string): string | undefined {
  const publicUrl = overview.data.value?.public_url;
  return publicUrl && `${publicUrl}/chat?${new URLSearchParams({ service, language: language.value })}`;
}

export const NoPublicUrl = () => (
  <Notice>
    <Link to={{ section: "messaging", field: "public_url" }}>{t("noPublicUrl")}</Link>
  </Notice>
);

export function Snippet({ service }: { service: string }) {
  const publicUrl = overview.data.value?.public_url;
  if (!publicUrl) return null;
  return (
    <div class="admin-rows">
      <p class="soft">
        {t("snippet.explain")}{" "}
        <a href={chatAddress(service)} target="_blank" rel="noreferrer">
          {t("snippet.open")}
        </a>
      </p>
      <Copyable label={t("snippet")} text={`<script src="${publicUrl}/chat.js" data-service="${service}" async></script>`} />
      {LOOPBACK.test(publicUrl) && (
        <Notice>
          {t("snippet.local")} <Link to={{ section: "messaging", field: "public_url" }}>{t("snippet.setUrl")}</Link>
        </Notice>
      )}
    </div>
  );
}

/** The customer's page. `message` is sent whenever it changes or the page loads. */
export function WidgetFrame({ title, address, message }: { title: string; address: string; message: object }) {
  const frame = useRef<HTMLIFrameElement>(null);
  const loads = useSignal(0);
  useLayoutEffect(() => {
    const onMessage = ({ source, data }: MessageEvent) => {
      if (source === frame.current?.contentWindow && data?.holdfast === "ready") loads.value += 1;
    };
    addEventListener("message", onMessage);
    return () => removeEventListener("message", onMessage);
  }, []);
  useEffect(() => {
    if (loads.value > 0) frame.current?.contentWindow?.postMessage(message, address);
  }, [loads.value, JSON.stringify(message)]);
  const { hasSecrets, applied } = useDraft();
  // A reload keeps the draft, but not its secrets or a new API key that is being shown.
  const reloads = !canFrameWidget.value && !hasSecrets.value && !applied.value?.keys.length;
  useEffect(() => {
    if (reloads) location.reload();
  }, [reloads]);
  if (!canFrameWidget.value) return <div class="service-frame">{!reloads && <p class="soft">{t("preview.applyFirst")}</p>}</div>;
  return (
    <div class="service-frame">
      {loads.value === 0 && <p class="soft">{t("preview.loading", { url: overview.data.value?.public_url ?? "" })}</p>}
      <iframe ref={frame} title={title} src={address} hidden={loads.value === 0} />
    </div>
  );
}

export function Preview({ name, values }: { name: string; values: Values }) {
  const isClosed = useSignal(false);
  const address = chatAddress(PREVIEW_SERVICE);
  const hasHours = values["hours"] !== undefined;
  const shown = serviceShown(name, values, language.value);
  const service = {
    ...shown,
    open: !(hasHours && isClosed.value),
    reply_by_email: shown.leave_message && entryCount("mail") > 0,
  };
  if (!address) return <NoPublicUrl />;
  const color = parseColor(shown.appearance?.accent ?? "");
  const isAtStart = valueAt(values, ["appearance", "side"]) === "start";
  return (
    <section class={`service-preview ${isAtStart ? "start" : ""}`} aria-label={t("preview")}>
      <div class="row">
        <b class="grow">{t("preview")}</b>
        {hasHours && (
          <Checkbox checked={isClosed.value} onToggle={() => (isClosed.value = !isClosed.value)}>
            {t("preview.closed")}
          </Checkbox>
        )}
      </div>
      <WidgetFrame key={address} title={t("preview")} address={address} message={{ holdfast: "preview", service }} />
      <span
        class="face big ours"
        aria-hidden="true"
        style={color ? { background: `rgb(${color})`, color: textColorOn(color) } : {}}
      >
        <BubbleIcon size="large" />
      </span>
    </section>
  );
}
