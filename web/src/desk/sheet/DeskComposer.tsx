/**
 * The desk's composer, for replies and internal notes. It turns purple as soon as an internal note is
 * selected.
 */

import { useSignal } from "@preact/signals";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { SessionChannel } from "../../api/index.ts";
import {
  ChannelNotice,
  ChannelStatus,
  EmailHeader,
  FallbackPreview,
  Quote,
  TemplateDialog,
  tChannel,
  useObstacle,
} from "../../channels/index.ts";
import { Attach, Composer, HeldFiles, isSend } from "../../conversation/index.ts";
import { isolate, t } from "../../i18n/index.ts";
import { agentName, serviceOf } from "../../staff/choices.ts";
import { useColleagues } from "../../staff/colleagues.tsx";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { Button, CloseIcon, FileIcon, ListIcon, SendIcon, SlashIcon } from "../../ui/index.tsx";
import { mentionedIn, mentionSearches, teamOf } from "../collaboration/mentions.ts";
import { Replying, useMentions } from "../collaboration/Together.tsx";
import { commandOf, keyOf } from "../commands/keys.ts";
import { AssistBar, EmailBox, ReplyRecipients } from "../deferred.ts";
import { guardOf } from "../email/send.ts";
import { tDesk } from "../i18n.ts";
import { AttachedFile } from "../responses/AttachedFile.tsx";
import { buildContent } from "../responses/choices.ts";
import { DraftContent } from "../responses/DraftContent.tsx";
import { Macro } from "../responses/Macro.tsx";
import { Responses } from "../responses/Responses.tsx";
import { RESPONSES_ID, useSearch } from "../responses/search.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isNarrow } from "../state/view.ts";
import { AudienceOption, useAudience, useDraftStart } from "./audience.tsx";
import { isBlocked, type Reply, sendFiles, sendReply } from "./reply.ts";

interface DeskComposerProps {
  desk: Desk;
  conversation: Conversation;
  name: string;
  /** Null for a web chat. */
  channel: SessionChannel | null;
}

export function DeskComposer({ desk, conversation, name, channel }: DeskComposerProps) {
  const { audience, inbox, unit, service, phase } = conversation.facts.value;
  // A mentioned colleague has not joined the chat, and can write only notes.
  const isGuest = phase !== "open";
  const isCoach = isGuest || audience !== "all";
  const { to, isPromoted } = useAudience(conversation, isCoach);
  const isWhisper = to === "staff";
  const isEmail = channel?.kind === "email" && !isWhisper;
  const isSending = !isWhisper && conversation.isSending.value;
  const isSendingChat = isSending && !isEmail;
  const customer = isolate(name);
  const choosing = useSignal(false);
  const draft = conversation.fullDraft(to);
  const edited = isSendingChat ? conversation.fullDraft("ahead") : draft;
  const { text, content: contentJson, choices: lines, file, quote, files } = draft;
  const { finder, list, onKey } = useSearch(conversation.session, draft, { isOn: !isWhisper, takesSteps: true });
  const hasSteps = !isWhisper && draft.steps.length > 0;
  const found = finder.found.value;
  const channelObstacle = useObstacle(channel);
  const obstacle = isWhisper ? null : channelObstacle;
  const onTemplate = channel?.templates.length && !isWhisper ? () => (conversation.dialog.value = "template") : undefined;
  const content = isWhisper ? undefined : buildContent(contentJson.value, lines.value);
  const canPark = conversation.canPark && !isWhisper && !obstacle;
  const canComplete = !!inbox && canPark;
  const mayMention = isWhisper && (inbox || serviceOf(service)?.inbox);
  useColleagues((hasMore) => (mayMention ? ["", ...mentionSearches(text.value, hasMore)] : []), unit);
  const team = mayMention ? teamOf(unit).filter(({ agent }) => agent !== desk.agent) : [];
  const mention = useMentions(text, team);
  const notified = mentionedIn(text.value, team).map(agentName).join(", ");
  /** Set only while "Send and snooze" or "Send and complete" submits the form. */
  const next = useRef<Reply["next"]>(null);
  const sendAnd = (step: Reply["next"]) => {
    next.current = step;
    document.getElementById("write")?.closest("form")?.requestSubmit();
    next.current = null;
  };
  const draftStart = useDraftStart(conversation, channel?.kind === "email");
  const dialogStart = useMemo(draftStart, [conversation.dialog.value]);
  // A note and an email have different boxes, so switching between them drops the focus.
  const isSwitch = useRef(false);
  const takesFocus = () => (isSwitch.current ? document.activeElement === document.body : desk.wantsToWrite);
  useLayoutEffect(() => {
    const box = document.getElementById("write");
    if (takesFocus()) box?.focus();
    isSwitch.current ||= !!box;
  }, [isEmail]);
  const suggested = list.activeId ? { id: RESPONSES_ID, row: list.activeId } : mention.list;
  const hint = isEmail && !isNarrow() ? tChannel("email.hint") : t("write.hint");
  const send = (message: string) => {
    conversation.firstUnreadSeq.value = undefined;
    conversation.sendError.value = "";
    choosing.value = false;
    document.getElementById("write")?.focus();
    if (!isWhisper) return void sendReply(conversation, { text: message, channel, after: draftStart(), next: next.current });
    if (isBlocked(conversation, draft)) return;
    text.value = "";
    const mentions = mentionedIn(message, team);
    // A note needs no party, so writing one neither joins nor takes the conversation.
    if (message && (inbox || isGuest || mentions.length > 0))
      conversation.model.thread.post({ op: "note", text: message, mentions });
    else if (message) conversation.model.send(message, { audience: to });
    if (files.length) void sendFiles(conversation, draft, to);
  };
  const remove = (at: number) => {
    if (isSending) return;
    draft.removeFile(at);
    conversation.sendError.value = "";
  };
  const hold = (more: File[]) => {
    if (!isSending || isSendingChat) edited.addFiles(more);
    document.getElementById("write")?.focus();
  };
  return (
    <div class="writes">
      {obstacle && <ChannelNotice obstacle={obstacle} onTemplate={onTemplate} />}
      {conversation.hasAssistModel && !found && !isGuest && (
        <AssistBar conversation={conversation} onSend={isWhisper || obstacle ? undefined : send} />
      )}
      {found && <Responses found={found} list={list} customer={customer} channel={channel} hasSteps />}
      {isPromoted && (
        <p class="notice" role="alert">
          {tDesk("write.yours", { name: customer })}
        </p>
      )}
      <Replying conversation={conversation} me={desk.agent} />
      {mention.suggestions}
      <Composer
        id="write"
        class={isWhisper ? "whispers" : ""}
        draft={edited.text}
        onKey={(key) => {
          if (mention.onKey(key) || onKey(key)) return true;
          // Enter starts a new line.
          if (isEmail && !key.altKey && !key.ctrlKey && !key.metaKey) return true;
          if (isSend(key) && (obstacle || (key.target as Element).closest("form")?.reportValidity() === false)) {
            key.preventDefault();
            return true;
          }
          const command = key.isComposing ? undefined : commandOf(key)?.name;
          if (!(command === "sendAndPark" && canPark) && !(command === "sendAndComplete" && canComplete)) return false;
          key.preventDefault();
          sendAnd(command === "sendAndPark" ? "snooze" : "complete");
          return true;
        }}
        keepsDraft
        box={
          isEmail
            ? (onKey, onInput) => (
                <EmailBox
                  {...{ draft, hint, isSending, takesFocus, onKey, onInput }}
                  id="write"
                  label={t("write.label")}
                  channel={conversation.facts.value.channel}
                  model={conversation.model}
                  list={suggested}
                  isReply
                  onRemove={() => (conversation.sendError.value = "")}
                />
              )
            : undefined
        }
        list={suggested}
        disabled={obstacle === "optedOut"}
        hint={isWhisper ? tDesk(team.length ? "mention.hint" : "write.whisperHint") : hint}
        hasFiles={files.length > draft.deletedPictures.length || hasSteps}
        onSend={send}
        onTyping={(on) => {
          if (!isWhisper) desk.socket.send({ op: "typing", session: conversation.session, on });
        }}
        before={
          <>
            <div class="row">
              <fieldset class="switch">
                <legend class="unseen">{tDesk("write.to")}</legend>
                {!isCoach && (
                  <AudienceOption conversation={conversation} to="all" label={tDesk("write.toCustomer", { name: customer })} />
                )}
                <AudienceOption conversation={conversation} to="staff" label={tDesk("write.toColleagues")} isOnly={isCoach} />
              </fieldset>
              <span class="grow" />
              {isWhisper && (
                <span class="small-text soft cut">
                  {notified ? tDesk("mention.notifies", { names: notified }) : tDesk("write.unseen", { name: customer })}
                </span>
              )}
            </div>
            {!isWhisper && (
              <EmailHeader channel={channel} data={conversation.facts.value.data}>
                {channel?.cc && <ReplyRecipients conversation={conversation} />}
              </EmailHeader>
            )}
            {quote.value && !isWhisper && (
              <div class="row quoting">
                <Quote model={conversation.model} seq={Number(quote.value)} />
                <Button bare small icon={CloseIcon} iconLabel={tChannel("quote.drop")} onClick={() => (quote.value = "")} />
              </div>
            )}
          </>
        }
        after={
          <>
            {isSendingChat && <p class="soft cut">{text.value}</p>}
            {!isWhisper && <DraftContent contentJson={contentJson} lines={lines} isOpen={choosing} />}
            {!isWhisper && <AttachedFile file={file} />}
            {!isWhisper && <Macro conversation={conversation} />}
            {!isEmail && <HeldFiles files={isSendingChat ? [...files, ...edited.files] : files} onRemove={remove} />}
            <ErrorLine text={conversation.sendError.value} />
            {channel && !isWhisper && !isEmail && !obstacle && (
              <>
                <FallbackPreview
                  channel={channel}
                  text={text.value}
                  content={content}
                  hasFile={file.value !== "" || files.length > 0}
                />
                <ChannelStatus channel={channel} text={text.value} content={content} />
              </>
            )}
            <div class="row tools">
              {!obstacle && !isGuest && !isEmail && <Attach model={conversation.model} onFiles={hold} small />}
              {!isWhisper && !isEmail && obstacle !== "optedOut" && (
                <>
                  <Button
                    bare
                    small
                    icon={SlashIcon}
                    iconLabel={tDesk("responses.open")}
                    onClick={() => {
                      if (!found) text.value += text.value ? "\n/" : "/";
                      document.getElementById("write")?.focus();
                    }}
                  />
                  <Button
                    bare
                    small
                    iconLabel={tDesk("choices.open")}
                    icon={ListIcon}
                    aria-pressed={choosing.value}
                    onClick={() => (choosing.value = !choosing.value)}
                  />
                </>
              )}
              {onTemplate && !obstacle && (
                <Button bare small icon={FileIcon} iconLabel={tChannel("template.title")} onClick={onTemplate} />
              )}
              <span class="grow small-text soft cut key-hint">
                {!isCoach && !canPark && !obstacle && tDesk(isWhisper ? "write.back" : "write.how", { key: keyOf("whisper") })}
              </span>
              {canPark && (
                <Button bare small class="send-and-park" title={keyOf("sendAndPark")} onClick={() => sendAnd("snooze")}>
                  <span class="cut">{tDesk("park.send")}</span>
                </Button>
              )}
              {canComplete && (
                <Button bare small class="send-and-park" title={keyOf("sendAndComplete")} onClick={() => sendAnd("complete")}>
                  <span class="cut">{tDesk("finish.send")}</span>
                </Button>
              )}
              <Button type="submit" primary small class="send" disabled={obstacle !== null}>
                {isWhisper ? tDesk("write.whisper") : t(isSending ? "talk.sending" : "write.send")} <SendIcon mirror />
              </Button>
            </div>
          </>
        }
      />
      {channel && conversation.dialog.value === "template" && (
        <TemplateDialog
          templates={channel.templates}
          onSend={(filled) =>
            conversation.model.thread.post({ op: "send", ...filled, after: dialogStart, ...guardOf(conversation, dialogStart) })
          }
          onClose={() => (conversation.dialog.value = null)}
        />
      )}
    </div>
  );
}
