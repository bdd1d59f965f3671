/** The agent's live chats. They are listed above every view, and no filter or search hides them. */

import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { tDesk } from "../i18n.ts";
import { BLANK_ENTRY } from "../inbox/entries.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { mergeKeepingOrder, type Order, type Part } from "../state/order.ts";
import { ChatRow } from "./ChatRow.tsx";
import { Section } from "./Section.tsx";

export const LIVE_PARTS = ["waiting", "answered", "filing"] as const;

/** A pointer that has not moved for this long is no longer about to press a row. */
const POINTER_IDLE_MS = 8000;

export type StableOrder = ReturnType<typeof useStableOrder>;

/** The order of the chats, which is frozen while the pointer or the focus is in an element with `handlers`. */
export function useStableOrder(desk: Desk) {
  const isHeld = useSignal(false);
  const shown = useRef<Order>(desk.order.peek());
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const { value: next } = desk.order;
  shown.current = isHeld.value ? mergeKeepingOrder(shown.current, next) : next;
  const onRest = () => {
    clearTimeout(timer.current);
    isHeld.value = false;
  };
  const onPointer = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(onRest, POINTER_IDLE_MS);
    isHeld.value = true;
  };
  useEffect(() => onRest, []);
  const handlers = { onPointerMove: onPointer, onPointerLeave: onRest, onFocusIn: onPointer, onFocusOut: onRest };
  return { order: shown.current, handlers };
}

export const chatsOf = (desk: Desk, sessions: readonly string[]): Conversation[] =>
  sessions.flatMap((session) => desk.conversations.value.get(session) ?? []);

export function toEntry({ session, name: nick, facts }: Conversation): InboxEntry {
  const { service, queue, channel, assigned, tags, overdue, phase } = facts.value;
  const status = phase === "done" ? "closed" : phase === "wrap-up" ? "wrap_up" : "active";
  return {
    ...BLANK_ENTRY,
    session,
    nick,
    service,
    queue,
    status,
    channel: channel || null,
    agent: assigned || null,
    tags: [...tags],
    overdue: !!overdue,
  };
}

export function Chats({ desk, part, chats }: { desk: Desk; part: Part; chats: Conversation[] }) {
  return (
    <Section class={part} title={tDesk(`list.${part}`)}>
      {chats.map((conversation) => (
        <ChatRow key={conversation.session} desk={desk} conversation={conversation} brief={part !== "waiting"} />
      ))}
    </Section>
  );
}

export function LiveChats({ desk, stableOrder: { order, handlers } }: { desk: Desk; stableOrder: StableOrder }) {
  const entries = LIVE_PARTS.flatMap((part) => chatsOf(desk, order[part])).map(toEntry);
  useLayoutEffect(() => {
    desk.lists.liveRows.value = entries;
  });
  return (
    <div class="live-chats" {...handlers}>
      {LIVE_PARTS.map((part) => (
        <Chats key={part} desk={desk} part={part} chats={chatsOf(desk, order[part])} />
      ))}
    </div>
  );
}
