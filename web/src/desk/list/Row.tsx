/** A row of any list: who, when, and below that what it is about. It is a link, so it can be shared. */

import type { ComponentChildren } from "preact";
import { ChannelIcon } from "../../channels/index.ts";
import { linkTo } from "../../staff/address.ts";
import { now, secondsSince, waitTime } from "../../staff/index.ts";
import { tintClass } from "../../staff/parts/tint.ts";
import { Avatar, PersonIcon } from "../../ui/index.tsx";
import { tInbox } from "../inbox/i18n.ts";
import type { Desk } from "../state/desk.ts";

/** Milliseconds in which a live chat should have a reply. */
const CHAT_TARGET_MS = 300_000;

export type RowOwner = Pick<Desk, "bulk" | "chosen" | "choose">;

interface RowProps {
  desk: RowOwner;
  session: string;
  name: string;
  channel: string | null;
  class: string;
  /** Shown after the name. */
  badges: ComponentChildren;
  /** The customer's wait. It replaces `time`. */
  wait: WaitProps | null;
  time: ComponentChildren;
  children: ComponentChildren;
}

export function Row({ desk, session, name, channel, class: more, badges, wait, time, children }: RowProps) {
  const isHere = desk.chosen.value === session;
  return (
    <li class="listed">
      <a
        class={`line ${more} ${isHere ? "here" : ""}`}
        aria-current={isHere ? "true" : undefined}
        data-session={session}
        {...linkTo({ open: session }, () => desk.choose(session))}
      >
        <span class="portrait">
          <Avatar name={name} class={tintClass(name)} {...(/^\p{L}/u.test(name) ? {} : { icon: PersonIcon })} />
          <ChannelIcon channel={channel ?? undefined} />
        </span>
        <span class="name">
          <b class="cut" dir="auto">
            {name}
          </b>
          {badges}
        </span>
        {wait ? <Wait {...wait} /> : <span class="time">{time}</span>}
        {children}
      </a>
      <label class="select">
        <input
          type="checkbox"
          aria-label={tInbox("select", { name })}
          checked={desk.bulk.selected.value.includes(session)}
          onChange={({ currentTarget }) => desk.bulk.select([session], currentTarget.checked)}
        />
      </label>
    </li>
  );
}

interface WaitProps {
  since: string;
  due?: string | null | undefined;
  isOverdue: boolean;
}

/** Only this part of a row follows the clock. */
function Wait({ since, due, isOverdue }: WaitProps) {
  const start = Date.parse(since);
  const share = isOverdue ? 1 : (now.value - start) / (due ? Date.parse(due) - start : CHAT_TARGET_MS);
  const urgency = share >= 1 ? "hot" : share >= 2 / 3 ? "warm" : "";
  return (
    <>
      <span class={`time wait ${urgency}`}>{waitTime(secondsSince(since))}</span>
      <span class={`tide ${urgency}`} style={{ "--t": share.toFixed(2) }} />
    </>
  );
}
