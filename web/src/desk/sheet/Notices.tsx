/** The notice above the composer. */

import { clockTime, dayAndTime, isolate } from "../../i18n/index.ts";
import { asOf, isCurrent, now, waitTime } from "../../staff/index.ts";
import { Button, EyeOffIcon, MailIcon, OfflineIcon, WarningIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { tInbox } from "../inbox/i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isOverdue, isWithBot } from "../state/facts.ts";
import { NextButton } from "./ReadOnlyFooter.tsx";

/** Says, for example, that the connection is lost, the chat is about to close, or the customer is away. */
export function Notices({ desk, conversation }: { desk: Desk; conversation: Conversation }) {
  const { closesAt, phase, present, customer, email, inbox, parked } = conversation.facts.value;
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
        <Button bare small onClick={() => void desk.pull(conversation.session, inbox.assignee)}>
          {tDesk("workbin.resume")}
        </Button>
        <NextButton desk={desk} conversation={conversation} />
      </p>
    );
  }
  if (isWithBot(conversation.facts.value)) {
    return (
      <p class="notice quiet">
        <span class="grow">
          <b>{tInbox("withBot")}.</b> {tInbox("withBot.hint")}
        </span>
        <Button bare small onClick={() => void desk.pull(conversation.session, null)}>
          {tInbox("takeOver")}
        </Button>
      </p>
    );
  }
  if (isOverdue(conversation.facts.value)) {
    return (
      <p class="notice overdue">
        <WarningIcon />
        {tDesk("sheet.overdue", { name: isolate(conversation.name) })}
      </p>
    );
  }
  if (closesAt) return <p class="notice">{tDesk("sheet.closes", { time: waitTime(left) })}</p>;
  if (present.get(customer)?.away) {
    return (
      <p class="notice quiet">
        {email ? <MailIcon /> : <EyeOffIcon />}
        {tDesk(email ? "sheet.awayEmail" : "sheet.away", {
          name: isolate(conversation.name),
          email: isolate(email?.address ?? ""),
        })}
      </p>
    );
  }
  return null;
}
