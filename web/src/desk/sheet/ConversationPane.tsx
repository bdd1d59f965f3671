/** The selected conversation's timeline, unacknowledged requests and composer. */

import { useEffect } from "preact/hooks";
import type { ProblemDetails, SessionChannel } from "../../api/index.ts";
import { SPAM_SUSPECTED } from "../../channels/email.ts";
import {
  bareAddress,
  ChannelBadge,
  describeMessageWrite,
  StaffTimeline,
  tChannel,
  useSessionChannel,
} from "../../channels/index.ts";
import { Pending, TypingIndicator, Uploads } from "../../conversation/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { urlQuery } from "../../staff/address.ts";
import { availableTags, channelOf, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { isLeftMessage } from "../../staff/deferral.ts";
import { describeWithNames } from "../../staff/describe.ts";
import { retryStaff } from "../../staff/index.ts";
import { Tags } from "../../staff/parts/Tags.tsx";
import { problemText } from "../../staff/requests.ts";
import { type OutboxEntry, uid } from "../../transport/index.ts";
import { Button } from "../../ui/index.tsx";
import { colleagueErrorText } from "../collaboration/invitees.ts";
import { ActionCards, InviteDialog, Matches, MergeDialog, ParkDialog, Routing, Translation } from "../deferred.ts";
import { replyErrorText } from "../email/send.ts";
import { tDesk } from "../i18n.ts";
import { tInbox } from "../inbox/i18n.ts";
import { Thread } from "../parking/Thread.tsx";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isServing } from "../state/facts.ts";
import { view } from "../state/view.ts";
import { DeskComposer } from "./DeskComposer.tsx";
import { describeOnDesk } from "./describe.ts";
import { Header, hasSubject, Reference } from "./Header.tsx";
import { Notices } from "./Notices.tsx";
import { PastConversation } from "./PastConversation.tsx";
import { ReadOnlyFooter } from "./ReadOnlyFooter.tsx";

import "./sheet.css";

interface PaneProps {
  desk: Desk;
  conversation: Conversation;

  onPerson: () => void;
}

/**
 * Labels for operations that have no message text. A label is shown when the server rejects its operation.
 */
const OPERATION_LABELS: Record<string, Parameters<typeof tDesk>[0]> = {
  transfer: "transfer.go",
  conclude: "finish.go",
  leave: "more.leave",
  close: "more.close",
  pull: "assign.me",
  accept: "offer.accept",
  consult: "invite.go",
  end_consult: "colleague.remove",
  park: "park.go",
  tags: "tags.title",
  data: "language.title",
};

function explain(problem: ProblemDetails, { frame }: OutboxEntry): string {
  if (frame.op === "send") return replyErrorText(problem);
  return frame.op === "consult" || frame.op === "transfer" ? colleagueErrorText(problem) : staffErrorText(problem);
}

function describeWrite(entry: OutboxEntry): string {
  const key = OPERATION_LABELS[entry.frame.op];
  return describeMessageWrite(entry) ?? (key ? tDesk(key) : entry.frame.op);
}

export const TAGS_ID = "conversation-tags";

export function ConversationPane({ desk, conversation, onPerson }: PaneProps) {
  const { model } = conversation;
  const { service, queue, phase, thread, audience, data, wasMentioned, isClosed, customer } = conversation.facts.value;
  const channel = useSessionChannel(model);
  useQuestionInView(conversation);
  const canWrite = phase === "open" && audience === "all";
  const quote = (seq: number) => {
    conversation.to.value = "all";
    conversation.draft("quote").value = String(seq);
    document.getElementById("write")?.focus();
  };
  const { name } = conversation;
  const serves = isServing(conversation.facts.value);
  const replyDue = serves && conversation.facts.value.inbox?.reply_due;
  const hasWritten = model.events.value.some(
    (event) => event.by === customer && (event.type === "message" || (event.type === "notice" && event.kind === "file")),
  );
  const closeDialog = () => (conversation.dialog.value = null);
  const q = view.value === "all" && !desk.isActive(conversation.session) && urlQuery.value["q"];
  const where = [service && serviceTitle(service), queue && queueTitle(queue)].filter(
    (part, at, all) => part && all.indexOf(part) === at,
  );
  return (
    <section class="sheet" aria-label={tDesk("sheet.title", { name })}>
      <Header desk={desk} conversation={conversation} onPerson={onPerson} />
      <div class="about">
        <ChannelBadge channel={conversation.facts.value.channel} />
        {channel?.kind === "email" && <bdi class="address cut">{bareAddress(channel.address)}</bdi>}
        {data[SPAM_SUSPECTED] && (
          <b class="suspected" title={tChannel("email.spamWhy")}>
            {tChannel("email.spam")}
          </b>
        )}
        {isLeftMessage(data) && hasWritten && <span class="left-message">{tDesk("sheet.leftMessage")}</span>}
        <span class="soft cut">{where.join(", ")}</span>
        <ConversationTags desk={desk} conversation={conversation} />
        <span class="grow" />
        {replyDue && <span class="soft">{tDesk("sheet.replyDue", { due: dayAndTime(replyDue) })}</span>}
        {!hasSubject(conversation) && <Reference conversation={conversation} />}
      </div>
      {q && <Matches conversation={conversation} q={q} />}
      {thread && <Thread conversation={conversation} thread={thread} />}
      {conversation.past.value ? (
        <PastConversation conversation={conversation} past={conversation.past.value} />
      ) : (
        <StaffTimeline
          model={model}
          describe={phase === "reading" ? describeWithNames : describeOnDesk}
          canWrite={canWrite || !!conversation.facts.value.completing}
          onQuote={canWrite && channel?.capabilities?.quotes ? quote : undefined}
          Below={conversation.hasAssistModel ? Translation : undefined}
          prefersText={!!q}
          unread={conversation.firstUnreadSeq.value}
          extraRows={conversation.extraRows.value}
          through={conversation.through}
        >
          <TypingIndicator model={model} />
          <Pending
            model={model}
            explain={explain}
            describeWrite={describeWrite}
            onEdit={(text, entry) => conversation.returnToDraft(text, entry)}
            actions={(entry) => <PendingActions conversation={conversation} entry={entry} />}
          />
          <Uploads model={model} explain={staffErrorText} />
        </StaffTimeline>
      )}
      {!conversation.past.value && <ActionCards desk={desk} conversation={conversation} />}
      <Notices desk={desk} conversation={conversation} />
      {phase !== "open" && <ReadOnlyFooter desk={desk} conversation={conversation} />}
      {(phase === "open" || (wasMentioned && !isClosed)) && (
        <ComposerWhenReady desk={desk} conversation={conversation} channel={channel} />
      )}
      {serves && conversation.dialog.value === "invite" && <InviteDialog conversation={conversation} onClose={closeDialog} />}
      {serves && conversation.dialog.value === "park" && <ParkDialog conversation={conversation} onClose={closeDialog} />}
      {serves && channel && conversation.dialog.value === "merge" && (
        <MergeDialog desk={desk} conversation={conversation} address={channel.address} onClose={closeDialog} />
      )}
      {conversation.dialog.value === "routing" && <Routing session={conversation.session} name={name} onClose={closeDialog} />}
    </section>
  );
}

/**
 * Renders the composer. For a conversation that may use email, waits until the channel's details have loaded.
 * The email composer has different key bindings and additional recipients.
 */
function ComposerWhenReady({
  desk,
  conversation,
  channel,
}: {
  desk: Desk;
  conversation: Conversation;
  channel: SessionChannel | null | undefined;
}) {
  const mayBeEmail = (channelOf(conversation.facts.value.channel)?.kind ?? "email") === "email";
  if (channel === undefined && mayBeEmail) return <p class="done">{tInbox("loading")}</p>;
  return <DeskComposer desk={desk} conversation={conversation} name={conversation.name} channel={channel ?? null} />;
}

/**
 * Scrolls to the start of the customer's latest message if that message is long. The timeline normally stays
 * scrolled to the bottom, where only the signature of a long email would be visible.
 */
function useQuestionInView(conversation: Conversation): void {
  const { last, customer, inbox, channel } = conversation.facts.value;
  const seq = (inbox || channel) && last?.by === customer ? last.seq : 0;
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const message = document.querySelector(`.sheet .log [data-seq="${seq}"]`);
      const roll = message?.closest(".roll");
      if (!message || !roll || conversation.extraRows.peek() || message.clientHeight < roll.clientHeight / 2) return;
      if (message.getBoundingClientRect().top >= roll.getBoundingClientRect().top) return;
      // The timeline sticks to the bottom until it receives a scroll event. The browser would not fire that
      // event until the next frame, and any render before then would scroll back to the bottom. Fire the
      // event now to prevent that jump.
      roll.dispatchEvent(new Event("scroll"));
      message.scrollIntoView();
      roll.dispatchEvent(new Event("scroll"));
    });
    return () => cancelAnimationFrame(frame);
  }, [seq]);
}

function ConversationTags({ desk, conversation }: { desk: Desk; conversation: Conversation }) {
  const { tags, unit, phase, isClosed, completing } = conversation.facts.value;
  const canEdit = phase === "open" || phase === "wrap-up" || !!completing;
  // `amend` changes the tags of a closed conversation. It uses the HTTP API, because an archived conversation
  // cannot be changed through the socket.
  const amend = (change: { add?: string[]; remove?: string[] }) =>
    retryStaff("POST /v1/sessions/{session}/tags", { path: { session: conversation.session }, body: { id: uid(), ...change } })
      .then(() => conversation.readLateEvents())
      .catch((problem) => (desk.error.value = problemText(problem)));
  return (
    <Tags
      creates
      id={TAGS_ID}
      label={tDesk("tags.title")}
      addLabel={tDesk("tags.add")}
      tags={tags}
      available={availableTags(unit)}
      onChange={canEdit ? (change) => conversation.request({ op: "tags", ...change }) : isClosed ? amend : undefined}
    />
  );
}

const PERMANENT_ERROR_STATUSES = [410, 413, 422];
const MISSED_EVENT_CODES = ["already_answered", "unread_messages"];

/** Offers to resend a rejected message, or to withdraw an unsent message. */
function PendingActions({ conversation, entry }: { conversation: Conversation; entry: OutboxEntry }) {
  const { state, tried, frame, refusal } = entry;
  if (frame.op !== "send") return null;
  if (state === "refused" && !PERMANENT_ERROR_STATUSES.includes(refusal?.status ?? 0)) {
    return (
      <Button small onClick={() => conversation.model.resend(entry)}>
        {tDesk(MISSED_EVENT_CODES.includes(refusal?.code ?? "") ? "pending.anyway" : "pending.again")}
      </Button>
    );
  }
  if (state !== "sending" || tried) return null;
  return (
    <Button bare small onClick={() => conversation.returnToDraft(conversation.model.withdraw(entry), entry)}>
      {tDesk("pending.back")}
    </Button>
  );
}
