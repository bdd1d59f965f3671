/** Drafts, summaries and translations above the composer. Nothing is sent or stored until the agent confirms it. */

import { Text } from "../../conversation/index.ts";
import { language } from "../../i18n/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { problemText } from "../../staff/requests.ts";
import { Button, CloseIcon } from "../../ui/index.tsx";
import { LanguageSelect } from "../side/Language.tsx";
import type { Conversation } from "../state/conversation.ts";
import { languageOf } from "../state/customer.ts";
import { Article } from "./Articles.tsx";
import { tAssist as t } from "./i18n.ts";
import {
  assistErrorText,
  draftReply,
  insertIntoReply,
  runQueued,
  type Suggestion,
  stateOf,
  summarize,
  translate,
} from "./state.ts";

interface AssistBarProps {
  conversation: Conversation;
  /** Sends a text as the composer does. Absent while the agent cannot write to the customer. */
  onSend: ((text: string) => void) | undefined;
}

export function AssistBar({ conversation, onSend }: AssistBarProps) {
  const { suggestion, target, translatesIncoming } = stateOf(conversation.model);
  const typed = conversation.draft("all").value;
  const to = target.value || languageOf(conversation.facts.value) || language.value;
  const request = async (pending: Suggestion, work: () => Promise<Partial<Suggestion>>) => {
    suggestion.value = pending;
    const isWanted = () => suggestion.peek() === pending;
    const result = await runQueued(isWanted, work).catch((problem) => ({ error: problemText(problem, assistErrorText) }));
    if (isWanted()) suggestion.value = { ...pending, ...result };
  };
  const draft = async () => {
    const { text, sources } = await draftReply(conversation.session);
    return { text: text ?? "", sources };
  };
  const summary = async () => ({ text: await summarize(conversation.session) });
  const translation = async () => ({ text: await translate(conversation.session, typed, to) });
  const shown = suggestion.value;
  const isCurrent = shown?.kind !== "translation" || (shown.original === typed && onSend);
  return (
    <div class="assist">
      {shown && isCurrent && <Card conversation={conversation} onSend={onSend} shown={shown} />}
      <div class="assist-bar">
        {onSend && (
          <Button bare small onClick={() => void request({ kind: "draft" }, draft)}>
            {t("draft.go")}
          </Button>
        )}
        <Button bare small onClick={() => void request({ kind: "summary" }, summary)}>
          {t("summary.go")}
        </Button>
        <label class="row grow">
          <input
            type="checkbox"
            checked={translatesIncoming.value}
            onChange={({ currentTarget }) => (translatesIncoming.value = currentTarget.checked)}
          />
          {t("incoming")}
        </label>
        {onSend && (
          <span class="row">
            <Button
              bare
              small
              disabled={!typed.trim()}
              onClick={() => void request({ kind: "translation", original: typed }, translation)}
            >
              {t("translation.go")}
            </Button>
            <LanguageSelect
              label={t("translation.language")}
              chosen={to}
              onChoose={(code) => {
                target.value = code;
                if (shown?.kind === "translation") suggestion.value = null;
              }}
            />
          </span>
        )}
      </div>
    </div>
  );
}

function Card({
  conversation,
  onSend,
  shown: { kind, text, error, sources, original = "" },
}: AssistBarProps & { shown: Suggestion }) {
  const close = () => (stateOf(conversation.model).suggestion.value = null);
  const confirm = (result: string) => {
    close();
    if (kind === "draft") return insertIntoReply(conversation, result);
    conversation.model.thread.post({
      op: "note",
      text: kind === "summary" ? result : t("translation.note", { text: original.trim() }),
    });
    if (kind === "summary") return;
    onSend?.(result);
    document.getElementById("write")?.focus();
  };
  return (
    <section class="assist-card" aria-label={t(kind)}>
      <div class="row">
        <b>{t(kind)}</b>
        <span class="grow soft small-text" role="status">
          {!error && t(text === undefined ? "waiting" : text ? "check" : `${kind}.empty`)}
        </span>
        {text && (
          <Button small onClick={() => confirm(text)}>
            {t(`${kind}.confirm`)}
          </Button>
        )}
        <Button bare small icon={CloseIcon} iconLabel={t("discard")} onClick={close} />
      </div>
      <ErrorLine text={error} />
      {text && <Text text={text} markdown />}
      {sources?.map((article) => (
        <Article key={article.id} article={article} />
      ))}
    </section>
  );
}
