/** One conversation in the list: two lines while its customer waits, one when it was answered. */

import { useMemo } from "preact/hooks";
import { ChannelBadge, ChannelIcon } from "../../channels/index.ts";
import { newText } from "../../conversation/events.ts";
import { withoutMarkup } from "../../conversation/index.ts";
import { day, daysBetween, duration, time } from "../../i18n/index.ts";
import { now, secondsSince } from "../../staff/index.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { isOverdue } from "../state/facts.ts";

/** Seconds in which customers should have an answer; the tideline is full then. */
const GOAL = 300;

interface LineProps {
  one: Conversation;
  isHere: boolean;
  /** One line instead of two. */
  brief: boolean;
  onOpen: (session: string) => void;
}

export function Line({ one, isHere, brief, onOpen }: LineProps) {
  const { last, since, phase, customer, invitedAs, channel } = one.facts.value;
  const { value: unread } = one.unread;
  const { name } = one;
  const isWriting = one.model.typists.value.has(customer);
  const isCustomer = last?.by === one.facts.value.customer;
  const preview = useMemo(() => (!last ? "" : isCustomer ? newText(last) : withoutMarkup(last.text)), [last, isCustomer]);
  const draft = isHere || phase === "done" ? "" : one.unsent;
  const says = draft ? draft : isWriting ? tDesk("line.writes") : phase === "taking" ? tDesk("line.taking") : preview;
  const text = (
    <span class={`last cut ${isWriting ? "writes" : ""}`} dir="auto">
      {draft && <b class="draft">{tDesk("line.draft")} </b>}
      {says}
    </span>
  );
  const wait = since && !brief ? secondsSince(since) : 0;
  const isLate = isOverdue(one.facts.value);
  const urgency = isLate || wait >= GOAL ? "hot" : wait >= (GOAL * 2) / 3 ? "warm" : "";
  return (
    <li>
      <button
        type="button"
        class={`line ${brief ? "brief" : `tide ${urgency}`} ${unread ? "unread" : ""} ${isHere ? "here" : ""}`}
        aria-current={isHere ? "true" : undefined}
        data-session={one.session}
        style={{ "--t": isLate ? 1 : wait / GOAL }}
        onClick={() => onOpen(one.session)}
      >
        <ChannelIcon channel={channel} />
        <span class="name">
          <b class="cut" dir="auto">
            {name}
          </b>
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
        </span>
        <span class="time">{since && !brief ? duration(wait) : last && <Ago at={last.at} />}</span>
        {!brief && text}
      </button>
    </li>
  );
}

/** "4 m", "11:58", "Monday". */
function Ago({ at }: { at: string }) {
  const minutes = Math.floor(secondsSince(at) / 60);
  if (minutes < 1) return <>{tDesk("line.now")}</>;
  if (minutes < 60) return <>{tDesk("line.minutes", { minutes })}</>;
  return <>{daysBetween(at, now.value) === 0 ? time(at) : day(at, now.value)}</>;
}
