/** Pages with one button instead of a conversation: allowing notifications, and stopping resume emails. */

import { type ReadonlySignal, useSignal } from "@preact/signals";
import { withRetry } from "../../../client/src/index.ts";
import type { ServiceShown } from "../../api/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { Button } from "../../ui/index.tsx";
import { urlOptions } from "../asked.ts";
import { t } from "../i18n.ts";
import { client } from "../storage.ts";
import { browserPush } from "./push.ts";

/** Nothing happens before the click, because mail scanners open links. */
export function Prompt({ service: { value: service } }: { service: ReadonlySignal<ServiceShown | null> }) {
  const result = useSignal<"ask" | "done" | "failed">("ask");
  const { unsubscribe } = urlOptions;
  const topic = unsubscribe ? "emails" : "notify";
  const title = urlOptions.title || displayTitle(urlOptions.service, service?.title);
  const act = async () => {
    if (!unsubscribe) return browserPush.value?.subscribeForOpener(service?.vapid_key ?? "");
    const { session, token } = unsubscribe;
    await withRetry(() => client.call("POST /v1/sessions/{session}/unsubscribe", { path: { session }, query: { token } }));
  };
  document.title = title;
  return (
    <main class="chat prompt">
      <h1 dir="auto">{title}</h1>
      <p role="status">{t(`${topic}.${result.value}`)}</p>
      <Button
        primary
        hidden={result.value === "done"}
        disabled={!unsubscribe && !browserPush.value}
        onClick={() =>
          act().then(
            () => (result.value = "done"),
            () => (result.value = "failed"),
          )
        }
      >
        {t(`${topic}.button`)}
      </Button>
    </main>
  );
}
