/**
 * The widget's conversation view: the queue position, the timeline, the composer, and the buttons that appear
 * once the chat has ended.
 */

import { signal } from "@preact/signals";
import { Attach, Composer, HeldFiles, Pending, Timeline, TypingIndicator, Uploads } from "../conversation/view.ts";
import { BubbleIcon, Button, DownloadIcon } from "../ui/index.tsx";
import type { Chat } from "./chat.ts";
import { saveTranscript } from "./copy.ts";
import { t } from "./i18n.ts";
import { Comment, Stars } from "./Survey.tsx";
import { UnsentFiles } from "./UnsentFiles.tsx";
import { Waiting } from "./Waiting.tsx";

const Earlier = signal<typeof import("./Earlier.tsx").default | null>(null);

export function Conversation({ chat, title, hasPreview }: { chat: Chat; title: string; hasPreview: boolean }) {
  const model = chat.model.value;
  const hasEnded = chat.ended.value !== "";
  // A flow may still ask a question after the chat has ended.
  const isOver = hasEnded && !chat.awaitsAnswer.value;
  const survey = chat.survey.value;
  const [previous, EarlierView] = [chat.previous.value, Earlier.value];
  if (previous && !EarlierView) import("./Earlier.tsx").then((module) => (Earlier.value = module.default), console.error);
  const canWrite = !isOver || (chat.canReopen.value && survey !== "comment");
  const held = (!isOver && model?.held.value) || [];
  // A paste can be an accident, so only its files wait for Send.
  const addFiles = (files: File[], isPasted = false) => {
    if (!isPasted) return model?.files?.add(files);
    if (model) model.held.value = [...held, ...files];
    document.getElementById("text")?.focus();
  };
  return (
    <section id="chat" hidden={!model} aria-label={title}>
      {model && (
        <Timeline
          key={model.session}
          model={model}
          id="log"
          before={previous && EarlierView && <EarlierView previous={previous} model={model} />}
          unread={chat.unread.firstSeq.value}
          customer={isOver ? "over" : (text, answer) => model.send(text, { answer })}
        >
          {survey === "stars" && <Stars model={model} />}
          <TypingIndicator model={model} />
          <Pending model={model} id="pending" onEdit={(text) => (chat.text.value = prependText(chat.text.value, text))} />
          <Uploads model={model} />
          <UnsentFiles model={model} />
          {chat.isGone.value && <p class="event">{t("refused.gone")}</p>}
        </Timeline>
      )}
      <Waiting chat={chat} />
      <Notices chat={chat} />
      {model && survey === "comment" && <Comment chat={chat} model={model} />}
      {model && <HeldFiles files={held} onRemove={(gone) => (model.held.value = held.filter((_, at) => at !== gone))} />}
      {model && hasPreview && !isOver && <p class="event">{t("talk.previewed")}</p>}
      {model && canWrite && (
        <Composer
          id="text"
          formId="composer"
          draft={chat.text}
          focus={document.hasFocus()}
          before={!isOver && <Attach model={model} onFiles={addFiles} />}
          hasFiles={held.length > 0}
          onSend={(text) => {
            if (text) chat.send(text);
            model.files?.add(held);
            model.held.value = [];
          }}
          onTyping={(on, text) => chat.conversation.value?.typing(on, hasPreview ? text : undefined)}
        />
      )}
      <div id="after" hidden={!hasEnded || chat.canReopen.value || survey === "comment"}>
        <Button primary={!survey} id="again" icon={BubbleIcon} onClick={() => chat.startOver()}>
          {t("menu.new")}
        </Button>
        <Button icon={DownloadIcon} onClick={() => model && saveTranscript(model, title)}>
          {t("menu.save")}
        </Button>
      </div>
    </section>
  );
}

function Notices({ chat }: { chat: Chat }) {
  const left = chat.idle.secondsLeft.value;
  return (
    <>
      <p id="idle" class="notice" role="alert" hidden={left === null}>
        {left ? t("idle.left", { count: left }) : t("idle.over")}
      </p>
      <p class="notice" role="status" hidden={chat.connectionState.value !== "reconnecting"}>
        {t("line.reconnecting")}
      </p>
      <p class="notice" role="status" hidden={chat.connectionState.value !== "busy"}>
        {t("line.busy")}
      </p>
      {chat.push.hasFailed.value && (
        <p id="notify-failed" class="notice" role="alert">
          {t("notify.failed")}
        </p>
      )}
    </>
  );
}

/** Puts the text of a rejected message above the current draft. */
const prependText = (draft: string, text: string): string => (draft.trim() ? `${text}\n${draft}` : text);
