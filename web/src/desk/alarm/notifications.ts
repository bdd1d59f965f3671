/** Browser notifications. They never quote a message, because a locked screen may show them. */

import { effect, untracked } from "@preact/signals";
import { isolate } from "../../i18n/index.ts";
import { customerName } from "../../staff/customerName.ts";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";
import type { Tabs } from "./tabs.ts";

export function notify(title: string, options: NotificationOptions, onClick?: () => void): Notification | null {
  if (typeof Notification === "undefined" || Notification.permission !== "granted") return null;
  try {
    const note = new Notification(title, options);
    note.onclick = () => {
      window.focus();
      onClick?.();
    };
    return note;
  } catch {
    // On phones, only a service worker may show one.
    return null;
  }
}

function unreadConversations(desk: Desk) {
  const held = desk.liveChats.value.filter(({ unread, session }) => unread.value > 0 && desk.isActive(session));

  return [
    ...held.map(({ session, name, unread }) => ({ session, name, count: unread.value, open: () => desk.choose(session) })),
    ...desk.lists.unread.value.map((entry) => ({
      session: entry.session,
      name: customerName(entry.nick, entry.session),
      count: 1,
      open: () => desk.choose(entry.session),
    })),
  ];
}

/** Shows one notification per conversation with new messages, until it is read. Returns the function that ends it. */
export function notifyReplies(desk: Desk, tabs: Tabs): () => void {
  const known = new Map<string, { count: number; note: Notification | null | undefined }>();
  const update = (unread: ReturnType<typeof unreadConversations>) => {
    for (const [session, { note }] of known) {
      if (unread.some((one) => one.session === session)) continue;
      note?.close();
      known.delete(session);
    }
    const isWanted = desk.isSettled && tabs.isRingingTab && !tabs.hasFocus;
    for (const { session, name, count, open } of unread) {
      const before = known.get(session);
      const isNew = isWanted && count > (before?.count ?? 0);
      const note = isNew ? notify(tDesk("notify.reply", { name: isolate(name) }), { tag: session }, open) : before?.note;
      known.set(session, { count, note });
    }
  };
  const end = effect(() => {
    const unread = unreadConversations(desk);
    untracked(() => update(unread));
  });
  return () => {
    end();
    update([]);
  };
}
