/** The conversation's header: the customer, the subject and the actions. */

import { useEffect, useMemo, useRef } from "preact/hooks";
import { SUBJECT } from "../../channels/email.ts";
import { startableChannels, tChannel } from "../../channels/index.ts";
import { channelName } from "../../channels/session.ts";
import { openingOf } from "../../channels/timeline/opening.ts";
import { viewOf } from "../../channels/timeline/view.ts";
import { channelOf, choices } from "../../staff/choices.ts";
import { isSupervisor } from "../../staff/index.ts";
import { AddPersonIcon, BlockIcon, Button, DeskIcon, MailIcon, MergeIcon, RightIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { tInbox } from "../inbox/i18n.ts";
import { Park } from "../parking/Park.tsx";
import type { Conversation } from "../state/conversation.ts";
import { REFERENCE } from "../state/customer.ts";
import type { Desk } from "../state/desk.ts";
import { isServing } from "../state/facts.ts";
import { isNarrow } from "../state/view.ts";
import { Assign } from "./Assign.tsx";
import { Complete } from "./FinishForm.tsx";
import { MoreMenu } from "./MoreMenu.tsx";
import { Transfer } from "./Transfer.tsx";

/** Returns to the list on a phone. */
export function Back({ desk }: { desk: Desk }) {
  const waiting = desk.order.value.waiting.length;
  if (desk.onlySession) return null;
  return (
    <Button bare small class="back" aria-label={tDesk("sheet.back", { count: waiting })} onClick={() => desk.choose(null, false)}>
      <RightIcon class="back-arrow" />
      {waiting || ""}
    </Button>
  );
}

export const hasSubject = (conversation: Conversation): boolean =>
  viewOf(conversation.model).value.isEmail && !!conversation.facts.value.data[SUBJECT];

export function Reference({ conversation }: { conversation: Conversation }) {
  const reference = conversation.facts.value.data[REFERENCE];
  if (!reference) return null;
  return (
    <bdi class="reference soft" title={tDesk("sheet.reference")}>
      {reference}
    </bdi>
  );
}

export function Header({ desk, conversation, onPerson }: { desk: Desk; conversation: Conversation; onPerson: () => void }) {
  const { phase, invitedAs, inbox, isClosed, data } = conversation.facts.value;
  const serves = isServing(conversation.facts.value);
  const { value: events } = conversation.model.events;
  const topic = useMemo(() => data[SUBJECT] || openingOf(events).text, [events]);
  const isForward = events[0]?.type === "created" && !!events[0].forwarded_from;
  const forward = {
    name: "",
    identifiers: [],
    channel: channelName(events),
    forward: { model: conversation.model, subject: data[SUBJECT] ?? "", through: conversation.through },
  };
  // On a phone the list is hidden, and with it the button that had the focus.
  const name = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (isNarrow() && !desk.onlySession && !(document.activeElement as HTMLElement | null)?.offsetParent) name.current?.focus();
  }, [conversation]);
  return (
    <header>
      <Back desk={desk} />
      <div class="grow">
        <h2 class="cut" dir="auto" tabIndex={-1} ref={name}>
          {conversation.name}
        </h2>
        {!hasSubject(conversation) && (
          <p class="topic cut" dir="auto" title={topic}>
            {topic}
          </p>
        )}
      </div>
      {hasSubject(conversation) && (
        <div class="subject">
          <p class="topic grow" dir="auto" title={topic}>
            {topic}
          </p>
          <Reference conversation={conversation} />
        </div>
      )}
      <div class="actions">
        {serves && !inbox && (
          <Button
            bare
            small
            icon={AddPersonIcon}
            iconLabel={tDesk("invite.go")}
            title={tDesk("invite.long")}
            onClick={() => (conversation.dialog.value = "invite")}
          />
        )}
        {serves && startableChannels(choices.value?.channels, forward).length > 0 && (
          <Button
            bare
            small
            icon={MailIcon}
            iconLabel={tChannel("email.forward")}
            onClick={() => (desk.newMessage.value = forward)}
          />
        )}
        {serves && inbox && !isForward && channelOf(forward.channel)?.kind === "email" && (
          <Button
            bare
            small
            icon={MergeIcon}
            iconLabel={tInbox("merge")}
            title={tInbox("merge.title")}
            onClick={() => (conversation.dialog.value = "merge")}
          />
        )}
        {serves && inbox && <Assign conversation={conversation} me={desk.agent} />}
        {!inbox && (serves || (phase === "reading" && !isClosed && isSupervisor.value)) && (
          <Transfer conversation={conversation} />
        )}
        {conversation.canPark && <Park conversation={conversation} />}
        {serves && inbox && (
          <Button
            bare
            small
            icon={BlockIcon}
            aria-label={tDesk("finish.spam")}
            onClick={() => conversation.complete({ spam: true })}
          >
            {tInbox("spam")}
          </Button>
        )}
        {serves && <Complete conversation={conversation} />}
        {phase === "open" && invitedAs && (
          <Button small onClick={() => conversation.leave()}>
            {tDesk(`colleague.leave.${invitedAs}`)}
          </Button>
        )}
        {phase === "open" && !invitedAs && !inbox && <MoreMenu conversation={conversation} isServing={serves} />}
      </div>
      <Button small class="fold" icon={DeskIcon} iconLabel={tDesk("person.title")} onClick={onPerson} />
    </header>
  );
}
