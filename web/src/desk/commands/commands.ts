/** The desk's commands. Users run them from the command palette or with keyboard shortcuts. */

import { updateQuery } from "../../staff/address.ts";
import { customerName } from "../../staff/customerName.ts";
import { signOut } from "../../staff/index.ts";
import { toggleMenu } from "../../staff/parts/Menu.tsx";
import type { Icon } from "../../ui/index.tsx";
import {
  AnchorIcon,
  BellIcon,
  BlockIcon,
  CheckIcon,
  ClockIcon,
  CloseIcon,
  DownIcon,
  EyeOffIcon,
  ListIcon,
  SendIcon,
  TransferIcon,
  UnverifiedIcon,
  UpIcon,
  WebIcon,
} from "../../ui/index.tsx";
import { LOUDNESS, type Loudness, loudness, setLoudness } from "../alarm/index.ts";
import { tDesk } from "../i18n.ts";
import { tInbox } from "../inbox/i18n.ts";
import { reasonName, reasons } from "../list/AgentStatus.tsx";
import { FINISH_FORM_ID, FINISH_MENU_ID, submitFinish } from "../sheet/FinishForm.tsx";
import { TRANSFER_MENU_ID } from "../sheet/Transfer.tsx";
import type { Desk } from "../state/desk.ts";
import { isServing as serves } from "../state/facts.ts";
import { toView, VIEWS } from "../state/view.ts";
import { centerCommands, newMessageCommands, takeCommands } from "./center.ts";
import type { KeyName } from "./keys.ts";

export interface Command {
  group: "here" | "self" | "others" | "contacts";
  /** Extra text that distinguishes commands whose labels are equal. */
  detail?: string;
  label: string;
  icon: Icon;
  key?: KeyName;
  run: () => void;
}

/** Callbacks that open the page's dialogs and panels. */
export interface PageActions {
  showCommands: () => void;
  showKeys: () => void;
  /** Opens or closes the contact panel in a narrow window. A wide window always shows the panel. */
  showPerson: (open?: boolean) => void;
}

export const focusComposer = (): void => document.getElementById("write")?.focus();

/** The commands that are available now, in the palette's order. */
export function commands(desk: Desk, page: PageActions): Command[] {
  return [
    ...conversationCommands(desk, page),
    ...agentCommands(desk, page),
    ...navigationCommands(desk),
    ...newMessageCommands(desk),
    ...takeCommands(desk),
  ];
}

function conversationCommands(desk: Desk, page: PageActions): Command[] {
  const { value: conversation } = desk.current;
  if (!conversation) return [];
  const { phase, inbox } = conversation.facts.value;
  const isServing = serves(conversation.facts.value);
  const list: (Command | false)[] = [
    isServing && {
      group: "here",
      label: tDesk(inbox ? "assign.title" : "transfer.long"),
      icon: TransferIcon,
      key: "transfer",
      run: () => toggleMenu(TRANSFER_MENU_ID),
    },
    isServing && {
      group: "here",
      label: tDesk("write.toColleagues"),
      icon: EyeOffIcon,
      key: "whisper",
      run: () => toggleWhisper(desk),
    },
    (isServing || phase === "wrap-up") && {
      group: "here",
      label: tDesk("finish.long"),
      icon: CheckIcon,
      key: "finish",
      run: finish,
    },
    ...centerCommands(conversation),
    isServing &&
      !!inbox && {
        group: "here",
        label: tDesk("finish.spam"),
        icon: BlockIcon,
        run: () => conversation.complete({ spam: true }),
      },
    isServing &&
      !inbox && {
        group: "here",
        label: tDesk("more.close"),
        icon: CloseIcon,
        run: () => conversation.close(),
      },
    phase === "open" &&
      !inbox && {
        group: "here",
        label: tDesk(isServing ? "more.leave" : "more.leaveCoaching"),
        icon: AnchorIcon,
        run: () => conversation.leave(),
      },
    { group: "here", label: tDesk("person.long"), icon: UnverifiedIcon, key: "person", run: () => page.showPerson() },
    phase === "done" && {
      group: "here",
      label: tDesk("done.close"),
      icon: CloseIcon,
      run: () => desk.close(conversation.session),
    },
  ];
  return list.filter((command) => command !== false);
}

function agentCommands(desk: Desk, page: PageActions): Command[] {
  const [offer] = desk.offers.value;
  const name = offer ? customerName(offer.nick, offer.session) : "";
  const list: (Command | false)[] = [
    offer !== undefined && {
      group: "self",
      label: tDesk("offer.acceptWhom", { name }),
      icon: CheckIcon,
      key: "accept",
      run: () => desk.accept(offer),
    },
    offer !== undefined && {
      group: "self",
      label: tDesk("offer.declineWhom", { name }),
      icon: CloseIcon,
      key: "decline",
      run: () => desk.decline(offer),
    },
    { group: "self", label: tDesk("own.toggle"), icon: ClockIcon, key: "ready", run: () => toggleReady(desk) },
    ...reasons().map(
      (reason): Command => ({
        group: "self",
        label: `${tDesk("own.notReady")}: ${reasonName(reason)}`,
        icon: ClockIcon,
        run: () => void desk.setAvailability("not_ready", reason),
      }),
    ),
    ...(Object.keys(LOUDNESS) as Loudness[])
      .filter((value) => value !== loudness.value)
      .map(
        (value): Command => ({ group: "self", label: tDesk(`sound.${value}`), icon: BellIcon, run: () => setLoudness(value) }),
      ),
    { group: "self", label: tDesk("keys.title"), icon: ListIcon, key: "keys", run: page.showKeys },
    { group: "self", label: tDesk("own.signOut"), icon: SendIcon, run: () => void signOut() },
  ];
  return list.filter((command) => command !== false);
}

function navigationCommands(desk: Desk): Command[] {
  const near = (step: number) => () => {
    const session = desk.lists.sessionAt(step);
    if (session) desk.choose(session);
  };
  const heldCommands = desk.liveChats.value.map((conversation): Command => {
    const { last } = conversation.facts.value;
    const words = last ? `, ${last.text.slice(0, 60)}` : "";
    return {
      group: "others",
      label: `${conversation.name}${words}`,
      icon: WebIcon,
      run: () => desk.choose(conversation.session),
    };
  });
  return [
    { group: "others", label: tDesk("keys.next"), icon: DownIcon, key: "next", run: near(1) },
    { group: "others", label: tDesk("keys.previous"), icon: UpIcon, key: "previous", run: near(-1) },
    ...heldCommands,
    ...desk.lists.assigned.value.map(
      ({ session, nick, subject }): Command => ({
        group: "others",
        label: [customerName(nick, session), subject].filter(Boolean).join(", "),
        icon: WebIcon,
        run: () => desk.choose(session),
      }),
    ),
    ...VIEWS.map(
      (name): Command => ({
        group: "others",
        label: tInbox("view.go", { name: tInbox(`view.${name}`) }),
        icon: ListIcon,
        run: () => updateQuery(toView(name), { step: true }),
      }),
    ),
  ];
}

function toggleReady(desk: Desk): void {
  void desk.setAvailability(desk.agentState.value?.state === "ready" ? "not_ready" : "ready");
}

function toggleWhisper(desk: Desk): void {
  const { value: conversation } = desk.current;
  if (conversation) conversation.to.value = conversation.to.value === "staff" ? "all" : "staff";
  focusComposer();
}

/**
 * Handles the shortcut that completes a conversation. The first press opens or focuses the form, so that the
 * agent sees what will be stored. The second press submits the form.
 */
function finish(): void {
  const form = document.getElementById(FINISH_FORM_ID);
  if (form?.contains(document.activeElement)) submitFinish();
  else if (form?.checkVisibility()) form.querySelector("input")?.focus();
  else toggleMenu(FINISH_MENU_ID);
}

/** Runs a shortcut's command. Returns false if the command is not available now. */
export function runShortcut({ name, nth }: { name: KeyName; nth?: number }, desk: Desk, page: PageActions): boolean {
  const always: Partial<Record<KeyName, () => void>> = { commands: page.showCommands, write: focusComposer, part: focusNextArea };
  if (always[name]) {
    always[name]();
    return true;
  }
  if (name === "nth" && nth) {
    const session = desk.lists.sessionAt(nth, true);
    if (session) desk.choose(session);
    return session !== undefined;
  }
  const command = commands(desk, page).find(({ key }) => key === name);
  command?.run();
  return command !== undefined;
}

/** Moves the focus to the next area: the list, the timeline, the composer, the contact panel. */
function focusNextArea(): void {
  const parts = [document.querySelector(".line.here") ? ".line.here" : "#ready", ".roll", "#write", ".side button, .side input"]
    .map((selector) => document.querySelector<HTMLElement>(selector))
    .filter((part) => part?.checkVisibility());
  const here = parts.findIndex((part) => part?.closest("aside, .roll, .composer")?.contains(document.activeElement));
  parts[(here + 1) % parts.length]?.focus();
}
