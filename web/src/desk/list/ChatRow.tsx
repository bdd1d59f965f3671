/** One of the agent's live chats in the list: two lines while its customer waits, one when it was answered. */

import { useMemo } from "preact/hooks";
import { ChannelBadge } from "../../channels/index.ts";
import { newText } from "../../conversation/events.ts";
import { withoutMarkup } from "../../conversation/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { isOverdue } from "../state/facts.ts";
import { Row, type RowOwner } from "./Row.tsx";

interface ChatRowProps {
  conversation: Conversation;
  desk: RowOwner;
  /** One line instead of two. */
  brief: boolean;
}

export function ChatRow({ desk, conversation, brief }: ChatRowProps) {
  const { last, since, phase, customer, invitedAs, channel } = conversation.facts.value;
  const { value: unread } = conversation.unread;
  const { name } = conversation;
  const isWriting = conversation.model.typists.value.has(customer);
  const isCustomer = last?.by === conversation.facts.value.customer;
  const preview = useMemo(() => (!last ? "" : isCustomer ? newText(last) : withoutMarkup(last.text)), [last, isCustomer]);
  const draft = desk.chosen.value === conversation.session || phase === "done" ? "" : conversation.unsent;
  const previewText = draft ? draft : isWriting ? tDesk("line.writes") : phase === "taking" ? tDesk("line.taking") : preview;
  const text = (
    <span class={`last cut ${isWriting ? "writes" : ""}`} dir="auto">
      {draft && <b class="draft">{tDesk("line.draft")} </b>}
      {previewText}
    </span>
  );

  const isLate = isOverdue(conversation.facts.value);
  return (
    <Row
      desk={desk}
      session={conversation.session}
      name={name}
      channel={channel}
      class={`${brief ? "brief" : ""} ${unread ? "unread" : ""}`}
      wait={since && !brief ? { since, isOverdue: isLate } : null}
      time={last && dayAndTime(last.at)}
      badges={
        <>
          {unread > 0 && (
            <span class="count">
              {unread}
              <span class="unseen"> {tDesk("line.unread", { count: unread })}</span>
            </span>
          )}
          <ChannelBadge channel={channel} bare />
          {isLate && <span class="overdue">{tDesk("line.overdue")}</span>}
          {invitedAs && <span class={`invited ${invitedAs}`}>{tDesk(`invite.${invitedAs}`)}</span>}
          {brief && text}
        </>
      }
    >
      {!brief && text}
    </Row>
  );
}
