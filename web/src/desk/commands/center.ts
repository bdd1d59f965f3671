/** Commands for consults, tags, parking and pulls. */

import { startableChannels, tChannel } from "../../channels/index.ts";
import { availableTags, choices } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { toggleMenu } from "../../staff/parts/Menu.tsx";
import { AddPersonIcon, BubbleIcon, ClockIcon, PersonIcon, TagIcon, TrayIcon } from "../../ui/index.tsx";
import { colleagueActions } from "../collaboration/Consults.tsx";
import { tDesk } from "../i18n.ts";
import { pullable } from "../list/Views.tsx";
import { TAGS_ID } from "../sheet/ConversationPane.tsx";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isServing } from "../state/facts.ts";
import type { Command } from "./commands.ts";

export function centerCommands(conversation: Conversation): Command[] {
  const { value: facts } = conversation.facts;
  const canInvite = isServing(facts) && !facts.inbox;
  const canTag = (facts.phase === "open" || facts.phase === "wrap-up") && availableTags(facts.unit).length > 0;
  const colleagues = canInvite ? facts.consults.filter(({ agent }) => agent) : [];
  const list: (Omit<Command, "group"> | false)[] = [
    canInvite && {
      label: tDesk("invite.long"),
      icon: AddPersonIcon,
      key: "invite",
      run: () => (conversation.dialog.value = "invite"),
    },
    conversation.canPark && {
      label: tDesk("park.long"),
      icon: TrayIcon,
      key: "park",
      run: () => (conversation.dialog.value = "park"),
    },
    canTag && { label: tDesk("tags.add"), icon: TagIcon, key: "tag", run: () => toggleMenu(TAGS_ID) },
    ...colleagues
      .flatMap((consult) => colleagueActions(conversation, consult))
      .map(({ label, run }) => ({ label, run, icon: PersonIcon })),
  ];
  return list.filter((command) => command !== false).map((command) => ({ ...command, group: "here" }));
}

/** One command for each listed conversation of a workbin or queue. */
export function takeCommands(desk: Desk): Command[] {
  const parked = desk.lists.assigned.value.filter(({ status }) => status === "parked");
  const take =
    (key: "workbin.resumeWhom" | "pull.takeWhom", icon: Command["icon"]) =>
    ({ session, nick }: { session: string; nick: string | null }): Command => ({
      group: "others",
      label: tDesk(key, { name: customerName(nick, session) }),
      icon,
      run: () => void desk.pull(session),
    });
  return [...parked.map(take("workbin.resumeWhom", TrayIcon)), ...pullable(desk).map(take("pull.takeWhom", ClockIcon))];
}

/** Writes to a new address, if a channel can. */
export function newMessageCommands(desk: Desk): Command[] {
  const recipient = { name: "", identifiers: [] };
  if (startableChannels(choices.value?.channels, recipient).length === 0) return [];
  return [{ group: "others", label: tChannel("new.title"), icon: BubbleIcon, run: () => (desk.newMessage.value = recipient) }];
}
