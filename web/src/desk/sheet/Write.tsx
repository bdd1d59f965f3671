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
import { Attach, Composer, Held, isSend } from "../../conversation/index.ts";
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
import { Attached } from "../responses/Attached.tsx";
import { Beside } from "../responses/Beside.tsx";
import { beside } from "../responses/choices.ts";
import { Macro } from "../responses/Macro.tsx";
import { Responses } from "../responses/Responses.tsx";
import { RESPONSES, useSearch } from "../responses/search.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isNarrow } from "../state/view.ts";
import { useAudience, useDraftStart, Way } from "./audience.tsx";
import { isBlocked, type Reply, sendFiles, sendReply } from "./reply.ts";

interface WriteProps {
  desk: Desk;
  one: Conversation;
  name: string;
  /** Null for a web chat. */
  channel: SessionChannel | null;
}

export function Write({ desk, one, name, channel }: WriteProps) {
  const { audience, inbox, unit, service, phase } = one.facts.value;
  // A mentioned colleague has not joined the chat, and can write only notes.
  const isGuest = phase !== "open";
  const isCoach = isGuest || audience !== "all";
  const { to, isPromoted } = useAudience(one, isCoach);
  const isWhisper = to === "staff";
  const isEmail = channel?.kind === "email" && !isWhisper;
  const isSending = !isWhisper && one.isSending.value;
  const isSendingChat = isSending && !isEmail;
  const customer = isolate(name);
  const choosing = useSignal(false);
  const draft = one.written(to);
  const edited = isSendingChat ? one.written("ahead") : draft;
  const { text, content: shown, choices: lines, file, quote, files } = draft;
  const { finder, list, onKey } = useSearch(one.session, draft, { isOn: !isWhisper, takesSteps: true });
  const hasSteps = !isWhisper && draft.steps.length > 0;
  const found = finder.found.value;
  const channelObstacle = useObstacle(channel);
  const obstacle = isWhisper ? null : channelObstacle;
  const onTemplate = channel?.templates.length && !isWhisper ? () => (one.dialog.value = "template") : undefined;
  const content = isWhisper ? undefined : beside(shown.value, lines.value);
  const canPark = one.canPark && !isWhisper && !obstacle;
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
  const draftStart = useDraftStart(one, channel?.kind === "email");
  const dialogStart = useMemo(draftStart, [one.dialog.value]);
  // A note and an email have different boxes, so switching between them drops the focus.
  const isSwitch = useRef(false);
  const takesFocus = () => (isSwitch.current ? document.activeElement === document.body : desk.wantsToWrite);
  useLayoutEffect(() => {
    const box = document.getElementById("write");
    if (takesFocus()) box?.focus();
    isSwitch.current ||= !!box;
  }, [isEmail]);
  const suggested = list.activeId ? { id: RESPONSES, row: list.activeId } : mention.list;
  const hint = isEmail && !isNarrow() ? tChannel("email.hint") : t("write.hint");
  const send = (said: string) => {
    one.fresh.value = undefined;
    one.trouble.value = "";
    choosing.value = false;
    document.getElementById("write")?.focus();
    if (!isWhisper) return void sendReply(one, { text: said, channel, after: draftStart(), next: next.current });
    if (isBlocked(one, draft)) return;
    text.value = "";
    const mentions = mentionedIn(said, team);
    // A note needs no party, so writing one neither joins nor takes the conversation.
    if (said && (inbox || isGuest || mentions.length > 0)) one.model.thread.post({ op: "note", text: said, mentions });
    else if (said) one.model.send(said, { audience: to });
    if (files.length) void sendFiles(one, draft, to);
  };
  const remove = (at: number) => {
    if (isSending) return;
    draft.removeFile(at);
    one.trouble.value = "";
  };
  const hold = (more: File[]) => {
    if (!isSending || isSendingChat) edited.addFiles(more);
    document.getElementById("write")?.focus();
  };
  return (
    <div class="writes">
      {obstacle && <ChannelNotice obstacle={obstacle} onTemplate={onTemplate} />}
      {one.hasModel && !found && !isGuest && <AssistBar one={one} onSend={isWhisper || obstacle ? undefined : send} />}
      {found && <Responses found={found} list={list} customer={customer} channel={channel} hasSteps />}
      {isPromoted && (
        <p class="notice" role="alert">
          {tDesk("write.yours", { name: customer })}
        </p>
      )}
      <Replying one={one} me={desk.agent} />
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
                  channel={one.facts.value.channel}
                  model={one.model}
                  list={suggested}
                  isReply
                  onRemove={() => (one.trouble.value = "")}
                />
              )
            : undefined
        }
        list={suggested}
        disabled={obstacle === "optedOut"}
        hint={isWhisper ? tDesk(team.length ? "mention.hint" : "write.whisperHint") : hint}
        hasFiles={files.length > draft.deleted.length || hasSteps}
        onSend={send}
        onTyping={(on) => {
          if (!isWhisper) desk.socket.send({ op: "typing", session: one.session, on });
        }}
        before={
          <>
            <div class="row">
              <fieldset class="switch">
                <legend class="unseen">{tDesk("write.to")}</legend>
                {!isCoach && <Way one={one} to="all" label={tDesk("write.toCustomer", { name: customer })} />}
                <Way one={one} to="staff" label={tDesk("write.toColleagues")} isOnly={isCoach} />
              </fieldset>
              <span class="grow" />
              {isWhisper && (
                <span class="small-text soft cut">
                  {notified ? tDesk("mention.notifies", { names: notified }) : tDesk("write.unseen", { name: customer })}
                </span>
              )}
            </div>
            {!isWhisper && (
              <EmailHeader channel={channel} data={one.facts.value.data}>
                {channel?.cc && <ReplyRecipients one={one} />}
              </EmailHeader>
            )}
            {quote.value && !isWhisper && (
              <div class="row quoting">
                <Quote model={one.model} seq={Number(quote.value)} />
                <Button bare small icon={CloseIcon} iconLabel={tChannel("quote.drop")} onClick={() => (quote.value = "")} />
              </div>
            )}
          </>
        }
        after={
          <>
            {isSendingChat && <p class="soft cut">{text.value}</p>}
            {!isWhisper && <Beside shown={shown} lines={lines} isOpen={choosing} />}
            {!isWhisper && <Attached file={file} />}
            {!isWhisper && <Macro one={one} />}
            {!isEmail && <Held files={isSendingChat ? [...files, ...edited.files] : files} onRemove={remove} />}
            <ErrorLine text={one.trouble.value} />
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
              {!obstacle && !isGuest && !isEmail && <Attach model={one.model} onFiles={hold} low />}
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
      {channel && one.dialog.value === "template" && (
        <TemplateDialog
          templates={channel.templates}
          onSend={(filled) => one.model.thread.post({ op: "send", ...filled, after: dialogStart, ...guardOf(one, dialogStart) })}
          onClose={() => (one.dialog.value = null)}
        />
      )}
    </div>
  );
}
