/** The reply to a closed conversation, and how its customer can be reached. */

import type { TargetedSubmitEvent } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { FollowUpReach, ProblemDetails } from "../../api/index.ts";
import { EmailHeader, filledTemplate, TemplateFields, useSessionChannel } from "../../channels/index.ts";
import { channelOf } from "../../staff/choices.ts";
import { callStaff } from "../../staff/index.ts";
import { useAction } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import type { Draft } from "../email/draft.ts";
import { Editor, startConversation } from "../email/Editor.tsx";
import { Recipients } from "../email/Recipients.tsx";
import { emailSettings, emailErrorText as explainEmail } from "../email/send.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";

import "./followUps.css";

function explain(problem: ProblemDetails, draft: Draft): string {
  if (problem.code === "follow_up_resolved") return tDesk("followUp.gone");
  return problem.code === "session_open" ? tDesk("followUp.session_open") : explainEmail(problem, draft);
}

function describeReach({ via, obstacle }: FollowUpReach): string {
  if (via === "template") return tDesk("followUp.template");
  return obstacle ? tDesk(`followUp.${obstacle}`) : tDesk(via === "email" ? "followUp.email" : "followUp.channel");
}

interface ReplyProps {
  desk: Desk;
  conversation: Conversation;
  /** Absent while it is loading, and once the entry is resolved. */
  reach: FollowUpReach | undefined;
  /** Why it is listed. */
  title?: string;
  problem?: ProblemDetails | undefined;
  /** Whether the conversation is closed without being listed. */
  isReopening?: boolean;
  onClose: () => void;
}

export function Reply({ desk, conversation, reach, title, problem, isReopening, onClose }: ReplyProps) {
  const { session, model } = conversation;
  // What was being written when a colleague completed the conversation is still there.
  const draft = conversation.fullDraft("all");
  const status = problem ? explain(problem, draft) : "";
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    if (isReopening)
      form.current?.querySelector<HTMLElement>(reach?.via === "channel" ? "textarea" : "textarea, select, button")?.focus();
  }, []);
  const { busy, error, run } = useAction((details) => explain(details, draft));
  const { channel, data } = conversation.facts.value;
  const mailbox = reach?.via === "channel" && channelOf(channel)?.kind === "email" ? channel : "";
  const details = useSessionChannel(model);
  // The routes take Cc only with a whole email.
  const hasCc = emailSettings.value[mailbox]?.whole;
  const send = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const fields = form.has("template") ? filledTemplate(form) : {};
    void run(async () => {
      const route = isReopening ? "POST /v1/records/{session}/reopen" : "POST /v1/follow-ups/{session}/reply";
      desk.showAssigned(await startConversation(desk, draft, { route, session, channel: mailbox, data, fields }), session);
    });
  };
  const dismiss = async () => {
    await callStaff("POST /v1/follow-ups/{session}/dismiss", { path: { session } });
    draft.clear();
    desk.lists.refresh();
    if (desk.chosen.peek() === session) onClose();
  };
  const canReply = !!reach && reach.via !== "none";
  return (
    <form ref={form} class="done follow-up" onSubmit={send}>
      {title && <b>{title}</b>}
      <p role="status">{reach ? describeReach(reach) : status}</p>
      {reach?.via === "template" && <TemplateFields templates={reach.templates} />}
      {canReply && reach.via !== "template" && (
        <Editor
          draft={draft}
          label={tDesk("followUp.text")}
          channel={mailbox}
          session={session}
          customer={conversation.name}
          takesFocus={isReopening}
          isBusy={busy.value}
        >
          {hasCc && (
            <EmailHeader channel={details ?? null} data={data}>
              <Recipients draft={draft} channel={mailbox} data={data} isSending={busy.value} />
            </EmailHeader>
          )}
        </Editor>
      )}
      {error.value && error.value !== status && (
        <p class="trouble" role="alert">
          {error.value}
        </p>
      )}
      <div class="row">
        {canReply && (
          <Button type="submit" primary disabled={busy.value}>
            {tDesk("followUp.send")}
          </Button>
        )}
        {reach && !isReopening && (
          <Button disabled={busy.value} onClick={() => void run(dismiss)}>
            {tDesk("followUp.dismiss")}
          </Button>
        )}
        <span class="grow" />
        <Button onClick={onClose}>{tDesk("followUp.close")}</Button>
      </div>
    </form>
  );
}
