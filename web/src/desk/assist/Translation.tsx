/** The translation below a customer's message. It belongs to one text, so an edit or a redaction drops it. */

import { useEffect, useRef } from "preact/hooks";
import type { Event } from "../../api/index.ts";
import { newText } from "../../conversation/events.ts";
import type { ConversationView } from "../../conversation/index.ts";
import { language } from "../../i18n/index.ts";
import { useAction } from "../../staff/requests.ts";
import { Button, GlobeIcon } from "../../ui/index.tsx";
import { tAssist as t } from "./i18n.ts";
import { assistErrorText, runQueued, stateOf, translate } from "./state.ts";

export function Translation({ model, event }: { model: ConversationView; event: Event }) {
  const { translatesIncoming, incoming } = stateOf(model);
  const source = event.type === "message" && event.audience === "all" ? newText(event) : "";
  if (incoming.get(event.seq)?.source !== source) incoming.delete(event.seq);
  if (!translatesIncoming.value || !/\p{L}/u.test(source)) return null;
  return <Translated key={source} model={model} seq={event.seq} source={source} />;
}

function Translated({ model, seq, source }: { model: ConversationView; seq: number; source: string }) {
  const { incoming } = stateOf(model);
  const { busy, error, run } = useAction(assistErrorText);
  const isShown = useRef(true);
  const load = async () => {
    const text = await runQueued(
      () => isShown.current,
      () => translate(model.session, source, language.peek()),
    );
    if (text && isShown.current) incoming.set(seq, { source, text });
  };
  useEffect(() => {
    if (!incoming.has(seq)) void run(load);
    return () => {
      isShown.current = false;
    };
  }, []);
  return (
    <p class="assist-translation">
      <GlobeIcon size="small" />
      <span class="unseen">{t("translation")}: </span>
      <span dir="auto">{busy.value ? t("waiting") : error.value || incoming.get(seq)?.text}</span>
      {error.value && (
        <Button bare small onClick={() => void run(load)}>
          {t("retry")}
        </Button>
      )}
    </p>
  );
}
