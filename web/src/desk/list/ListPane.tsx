/** The left side: the agent's status, offers, live chats, the views and their list. */

import { useLayoutEffect } from "preact/hooks";
import { isolate } from "../../i18n/index.ts";
import { customerName } from "../../staff/customerName.ts";
import { Button, WarningIcon } from "../../ui/index.tsx";
import { BulkBar, Finder } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isOverdue } from "../state/facts.ts";
import { view } from "../state/view.ts";
import { AgentStatus, NoAnswerNotice } from "./AgentStatus.tsx";
import { List } from "./List.tsx";
import { ListFilter } from "./ListFilter.tsx";
import { LiveChats, useStableOrder } from "./LiveChats.tsx";
import { Offer, offerTitle } from "./Offer.tsx";
import { Views } from "./Views.tsx";

import "./list.css";
import "./offers.css";

export function ListPane({ desk, onCommands }: { desk: Desk; onCommands: () => void }) {
  const shown = view.value === "contacts" ? "mine" : view.value;
  useLayoutEffect(() => desk.bulk.clear(), [shown]);
  const { value: offers } = desk.offers;
  const stableOrder = useStableOrder(desk);
  return (
    <aside class="lines" aria-label={tDesk("list.title")}>
      <h1 class="unseen">{tDesk("list.title")}</h1>
      <AgentStatus desk={desk} onCommands={onCommands} />
      {/* Announces each offer once, without its countdown, which a screen reader would repeat every second. */}
      <p class="unseen" role="alert">
        {offers[0] && offerTitle(offers[0], "notify.offer")}
      </p>
      <Announcements desk={desk} />
      <Views desk={desk} />
      <NoAnswerNotice desk={desk} />
      <RejectedWrites desk={desk} />
      <ul class="offers" aria-label={tDesk("offer.title")}>
        {offers.map((offer, at) => (
          <Offer
            key={offer.reservation}
            offer={offer}
            rings={at === 0}
            onAccept={() => desk.accept(offer)}
            onDecline={() => desk.decline(offer)}
          />
        ))}
      </ul>
      <LiveChats desk={desk} stableOrder={stableOrder} />
      {shown === "all" ? (
        <Finder desk={desk} />
      ) : (
        <>
          <ListFilter />
          <List key={shown} desk={desk} view={shown} stableOrder={stableOrder} />
        </>
      )}
      <BulkBar desk={desk} />
    </aside>
  );
}

/** Tells screen readers about overdue replies and about unread conversations. */
function Announcements({ desk }: { desk: Desk }) {
  const overdue = desk.liveChats.value.filter(({ facts }) => isOverdue(facts.value));
  const texts = [
    ...overdue.map(({ name }) => tDesk("sheet.overdue", { name: isolate(name) })),
    ...desk.lists.unread.value.map(({ nick, session }) => tDesk("notify.reply", { name: isolate(customerName(nick, session)) })),
  ];
  return (
    <p class="unseen" aria-live="assertive">
      {texts.join(" ")}
    </p>
  );
}

/** A write can be rejected after the agent has moved on, and its conversation may be in no list. */
function RejectedWrites({ desk }: { desk: Desk }) {
  const hasFailed = ({ model }: Conversation) =>
    model.outbox.value.some(({ state, frame }) => state === "refused" && frame.kind !== "read") ||
    model.files?.uploads.value.some(({ error }) => error);
  const failed = [...desk.conversations.value.values()].filter(
    (conversation) => !conversation.isHeld && conversation !== desk.current.value && hasFailed(conversation),
  );
  return (
    <div class="rejected" aria-live="assertive">
      {failed.map(({ session, name }) => (
        <Button key={session} small icon={WarningIcon} onClick={() => desk.choose(session)}>
          <span class="cut">{tDesk("list.rejected", { name: isolate(name) })}</span>
        </Button>
      ))}
    </div>
  );
}
