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
import { clockTime, dayAndTime, isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { asked } from "../../staff/address.ts";
import { availableTags, channelOf, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { isLeftMessage } from "../../staff/deferral.ts";
import { describeWithNames } from "../../staff/describe.ts";
import { asOf, isCurrent, now, retryStaff, waitTime } from "../../staff/index.ts";
import { Tags } from "../../staff/parts/Tags.tsx";
import { problemText } from "../../staff/requests.ts";
import { type OutboxEntry, uid } from "../../transport/index.ts";
import { Button, EyeOffIcon, MailIcon, OfflineIcon, WarningIcon } from "../../ui/index.tsx";
import { colleagueErrorText } from "../collaboration/invitees.ts";
import { ActionCards, InviteDialog, Matches, MergeDialog, ParkDialog, Routing, Translation } from "../deferred.ts";
import { replyErrorText } from "../email/send.ts";
import { tDesk } from "../i18n.ts";
import { tInbox } from "../inbox/i18n.ts";
import { Thread } from "../parking/Thread.tsx";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isOverdue, isServing, isWithBot } from "../state/facts.ts";
import { view } from "../state/view.ts";
import { Done, Next } from "./Done.tsx";
import { describeOnDesk } from "./describe.ts";
import { Header, hasSubject, Reference } from "./Header.tsx";
import { Past } from "./Past.tsx";
import { Write } from "./Write.tsx";

import "./sheet.css";

interface SheetProps {
  desk: Desk;
  one: Conversation;

  onPerson: () => void;
}

/**
 * Labels for operations that have no message text. A label is shown when the server rejects its operation.
 */
const WRITES: Record<string, Parameters<typeof tDesk>[0]> = {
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
  const key = WRITES[entry.frame.op];
  return describeMessageWrite(entry) ?? (key ? tDesk(key) : entry.frame.op);
}

export const TAGS = "conversation-tags";

export function Sheet({ desk, one, onPerson }: SheetProps) {
  const { model } = one;
  const { service, queue, phase, thread, audience, data, wasMentioned, isClosed, customer } = one.facts.value;
  const channel = useSessionChannel(model);
  useQuestionInView(one);
  const canWrite = phase === "open" && audience === "all";
  const quote = (seq: number) => {
    one.to.value = "all";
    one.draft("quote").value = String(seq);
    document.getElementById("write")?.focus();
  };
  const { name } = one;
  const serves = isServing(one.facts.value);
  const replyDue = serves && one.facts.value.inbox?.reply_due;
  const hasWritten = model.events.value.some(
    (event) => event.by === customer && (event.type === "message" || (event.type === "notice" && event.kind === "file")),
  );
  const closeDialog = () => (one.dialog.value = null);
  const q = view.value === "all" && !desk.isActive(one.session) && asked.value["q"];
  const where = [service && serviceTitle(service), queue && queueTitle(queue)].filter(
    (part, at, all) => part && all.indexOf(part) === at,
  );
  return (
    <section class="sheet" aria-label={tDesk("sheet.title", { name })}>
      <Header desk={desk} one={one} onPerson={onPerson} />
      <div class="about">
        <ChannelBadge channel={one.facts.value.channel} />
        {channel?.kind === "email" && <bdi class="address cut">{bareAddress(channel.address)}</bdi>}
        {data[SPAM_SUSPECTED] && (
          <b class="suspected" title={tChannel("email.spamWhy")}>
            {tChannel("email.spam")}
          </b>
        )}
        {isLeftMessage(data) && hasWritten && <span class="left-message">{tDesk("sheet.leftMessage")}</span>}
        <span class="soft cut">{where.join(", ")}</span>
        <ConversationTags desk={desk} one={one} />
        <span class="grow" />
        {replyDue && <span class="soft">{tDesk("sheet.replyDue", { due: dayAndTime(replyDue) })}</span>}
        {!hasSubject(one) && <Reference one={one} />}
      </div>
      {q && <Matches one={one} q={q} />}
      {thread && <Thread one={one} thread={thread} />}
      {one.past.value ? (
        <Past one={one} past={one.past.value} />
      ) : (
        <StaffTimeline
          model={model}
          describe={phase === "reading" ? describeWithNames : describeOnDesk}
          canWrite={canWrite || !!one.facts.value.completing}
          onQuote={canWrite && channel?.capabilities?.quotes ? quote : undefined}
          Below={one.hasModel ? Translation : undefined}
          prefersText={!!q}
          unread={one.fresh.value}
          pinned={one.pinned.value}
          through={one.through}
        >
          <TypingIndicator model={model} />
          <Pending
            model={model}
            explain={explain}
            describeWrite={describeWrite}
            onEdit={(text, entry) => one.writeAgain(text, entry)}
            actions={(entry) => <Again one={one} entry={entry} />}
          />
          <Uploads model={model} explain={staffErrorText} />
        </StaffTimeline>
      )}
      {!one.past.value && <ActionCards desk={desk} one={one} />}
      <Notices desk={desk} one={one} />
      {phase !== "open" && <Done desk={desk} one={one} />}
      {(phase === "open" || (wasMentioned && !isClosed)) && <WriteWhenReady desk={desk} one={one} channel={channel} />}
      {serves && one.dialog.value === "invite" && <InviteDialog one={one} onClose={closeDialog} />}
      {serves && one.dialog.value === "park" && <ParkDialog one={one} onClose={closeDialog} />}
      {serves && channel && one.dialog.value === "merge" && (
        <MergeDialog desk={desk} one={one} address={channel.address} onClose={closeDialog} />
      )}
      {one.dialog.value === "routing" && <Routing session={one.session} name={name} onClose={closeDialog} />}
    </section>
  );
}

/**
 * Renders the composer. For a conversation that may use email, waits until the channel's details have loaded.
 * The email composer has different key bindings and additional recipients.
 */
function WriteWhenReady({ desk, one, channel }: { desk: Desk; one: Conversation; channel: SessionChannel | null | undefined }) {
  const mayBeEmail = (channelOf(one.facts.value.channel)?.kind ?? "email") === "email";
  if (channel === undefined && mayBeEmail) return <p class="done">{tInbox("loading")}</p>;
  return <Write desk={desk} one={one} name={one.name} channel={channel ?? null} />;
}

/**
 * Scrolls to the start of the customer's latest message if that message is long. The timeline normally stays
 * scrolled to the bottom, where only the signature of a long email would be visible.
 */
function useQuestionInView(one: Conversation): void {
  const { last, customer, inbox, channel } = one.facts.value;
  const seq = (inbox || channel) && last?.by === customer ? last.seq : 0;
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const message = document.querySelector(`.sheet .log [data-seq="${seq}"]`);
      const roll = message?.closest(".roll");
      if (!message || !roll || one.pinned.peek() || message.clientHeight < roll.clientHeight / 2) return;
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

function ConversationTags({ desk, one }: { desk: Desk; one: Conversation }) {
  const { tags, unit, phase, isClosed, completing } = one.facts.value;
  const canEdit = phase === "open" || phase === "wrap-up" || !!completing;
  // `amend` changes the tags of a closed conversation. It uses the HTTP API, because an archived conversation
  // cannot be changed through the socket.
  const amend = (change: { add?: string[]; remove?: string[] }) =>
    retryStaff("POST /v1/sessions/{session}/tags", { path: { session: one.session }, body: { id: uid(), ...change } })
      .then(() => one.readLateEvents())
      .catch((problem) => (desk.trouble.value = problemText(problem)));
  return (
    <Tags
      creates
      id={TAGS}
      label={tDesk("tags.title")}
      addLabel={tDesk("tags.add")}
      tags={tags}
      available={availableTags(unit)}
      onChange={canEdit ? (change) => one.request({ op: "tags", ...change }) : isClosed ? amend : undefined}
    />
  );
}

/** HTTP statuses of permanent errors: resending the message would fail again. */
const FOR_GOOD = [410, 413, 422];
/** The errors of a reply whose author has missed an event. */
const UNSEEN = ["already_answered", "unread_messages"];

/** Offers to resend a rejected message, or to withdraw an unsent message. */
function Again({ one, entry }: { one: Conversation; entry: OutboxEntry }) {
  const { state, tried, frame, refusal } = entry;
  if (frame.op !== "send") return null;
  if (state === "refused" && !FOR_GOOD.includes(refusal?.status ?? 0)) {
    return (
      <Button small onClick={() => one.model.resend(entry)}>
        {tDesk(UNSEEN.includes(refusal?.code ?? "") ? "pending.anyway" : "pending.again")}
      </Button>
    );
  }
  if (state !== "sending" || tried) return null;
  return (
    <Button bare small onClick={() => one.writeAgain(one.model.withdraw(entry), entry)}>
      {tDesk("pending.back")}
    </Button>
  );
}

/**
 * Shows a notice above the composer, for example when the connection is lost, the chat is about to close for
 * inactivity, or the customer is away.
 */
function Notices({ desk, one }: { desk: Desk; one: Conversation }) {
  const { closesAt, phase, here, customer, email, inbox, parked } = one.facts.value;
  const left = closesAt ? Math.max(0, (Date.parse(closesAt) - now.value) / 1000) : 0;
  if (!isCurrent.value) {
    return (
      <p class="notice" role="status">
        <OfflineIcon />
        <span>
          <b>{tDesk("lost.since", { time: clockTime(asOf.value) })}</b> {tDesk("lost.writeOn")}
        </span>
      </p>
    );
  }
  if (phase !== "open") return null;
  if (inbox && parked) {
    return (
      <p class="notice quiet">
        <span class="grow">{tDesk("done.parked", { due: dayAndTime(parked.due) })}</span>
        <Button bare small onClick={() => void desk.pull(one.session, inbox.assignee)}>
          {tDesk("workbin.resume")}
        </Button>
        <Next desk={desk} one={one} />
      </p>
    );
  }
  if (isWithBot(one.facts.value)) {
    return (
      <p class="notice quiet">
        <span class="grow">
          <b>{tInbox("withBot")}.</b> {tInbox("withBot.hint")}
        </span>
        <Button bare small onClick={() => void desk.pull(one.session, null)}>
          {tInbox("takeOver")}
        </Button>
      </p>
    );
  }
  if (isOverdue(one.facts.value)) {
    return (
      <p class="notice overdue">
        <WarningIcon />
        {tDesk("sheet.overdue", { name: isolate(one.name) })}
      </p>
    );
  }
  if (closesAt) return <p class="notice">{tDesk("sheet.closes", { time: waitTime(left) })}</p>;
  if (here.get(customer)?.away) {
    return (
      <p class="notice quiet">
        {email ? <MailIcon /> : <EyeOffIcon />}
        {tDesk(email ? "sheet.awayEmail" : "sheet.away", { name: isolate(one.name), email: isolate(email?.address ?? "") })}
      </p>
    );
  }
  return null;
}
