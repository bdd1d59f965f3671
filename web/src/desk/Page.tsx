/** The staff workspace: the views, their list, the open conversation and its contact. */

import { useComputed, useSignal, useSignalEffect } from "@preact/signals";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { ContactSummary } from "../api/index.ts";
import { NewMessageButton, redactionCount } from "../channels/index.ts";
import { ContactDialog } from "../contacts/index.ts";
import { urlQuery } from "../staff/address.ts";
import { isLargeCenter } from "../staff/choices.ts";
import { Frame, me, SignIn } from "../staff/index.ts";
import { browserStore } from "../staff/me.ts";
import { startAlerts } from "./alarm/index.ts";
import { type Command, commands, type PageActions as PageActs, runShortcut } from "./commands/commands.ts";
import { commandOf } from "./commands/keys.ts";
import { Directory, ItemSheet, KeyList, NewMessage, Palette } from "./deferred.ts";
import { Embedded, embeddedSession } from "./embedded/Embedded.tsx";
import { ListPane } from "./list/ListPane.tsx";
import { Status } from "./list/Status.tsx";
import { ConversationPane } from "./sheet/ConversationPane.tsx";
import { Empty, Unopened } from "./sheet/Empty.tsx";
import { ErrorToast } from "./sheet/ErrorToast.tsx";
import { SidePanel } from "./side/SidePanel.tsx";
import { isPaletteOpen } from "./state/board.ts";
import { Desk } from "./state/desk.ts";
import { view } from "./state/view.ts";

import "./desk.css";

export function Page() {
  const agent = me.value?.agent;
  const { value: embedded } = embeddedSession;
  const desk = useMemo(() => (me.value ? new Desk(me.value, embedded) : null), [agent, embedded]);
  useEffect(() => {
    if (!desk) return;
    desk.start();
    if (!embedded && browserStore.get("push")) void import("./preferences/push.ts").then(({ resumePush }) => resumePush());
    // An embedded conversation leaves ringing to its host.
    const endAlarm = embedded ? undefined : startAlerts(desk);
    return () => {
      endAlarm?.();
      desk.stop();
    };
  }, [desk]);
  if (!desk) return <SignIn />;
  return embedded ? <Embedded key={embedded} desk={desk} session={embedded} /> : <Workspace key={agent} desk={desk} />;
}

function Workspace({ desk }: { desk: Desk }) {
  const palette = useSignal<readonly Command[] | null>(null);
  const showsKeys = useSignal(false);
  const contact = useSignal<ContactSummary | null>(null);
  const showsPerson = useSignal(false);

  const { value: conversation } = desk.current;
  const { value: chosen } = desk.chosen;
  const isContacts = view.value === "contacts";
  const isItem = useComputed(() => view.value === "all" && !!urlQuery.value["item"]).value;
  /** A phone shows either the list or the conversation. */
  const isList = !chosen && !isItem && !isContacts;
  const page = useMemo<PageActs>(
    () => ({
      showCommands: () => (palette.value = palette.value ? null : commands(desk, page)),
      showKeys: () => (showsKeys.value = true),
      showPerson: (open) => (showsPerson.value = open ?? !showsPerson.value),
    }),
    [desk],
  );
  // In a large center, the waiting chats arrive just after the palette has opened.
  const hasWaiting = useComputed(() => isLargeCenter.value && !!desk.board.value?.waiting.length).value;
  useSignalEffect(() => {
    isPaletteOpen.value = palette.value !== null;
  });
  useEffect(() => {
    if (hasWaiting && palette.peek()) palette.value = commands(desk, page);
  }, [hasWaiting]);

  useEffect(() => {
    const onKey = (key: KeyboardEvent) => {
      const target = key.target as HTMLElement;
      const isText = target.matches("input, textarea, select, [contenteditable]");
      const command = key.defaultPrevented || key.isComposing ? null : commandOf(key);
      if (!command || (command.name === "keys" && isText)) return;
      const hasOverlay = document.querySelector("dialog[open], :popover-open") !== null;
      const completes = command.name === "finish" && target.closest("form.conclude");
      if (hasOverlay && command.name !== "commands" && !completes) return;
      if (command.name === "write") showsPerson.value = false;
      if (runShortcut(command, desk, page)) key.preventDefault();
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [desk]);
  const row = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    showsPerson.value = false;
    // The keyboard continues from the row of the conversation that was closed.
    if (!chosen && document.activeElement === document.body) row.current?.focus();
    row.current = document.querySelector(`.line[data-session="${CSS.escape(chosen ?? "")}"]`);
    row.current?.scrollIntoView({ block: "nearest" });
  }, [chosen]);
  // A redaction also changes the copies of its text.
  useEffect(() => {
    if (!redactionCount.peek() || !chosen) return;
    desk.visits.load();
    desk.lists.refresh();
    void desk.rechecks.now(chosen);
  }, [redactionCount.value]);
  return (
    <Frame
      page={isContacts ? "contacts" : "inbox"}
      socket={desk.socket}
      status={<Status desk={desk} />}
      isServing={desk.isServing}
      onKeys={page.showKeys}
      class={isContacts || isList ? "desk" : "desk full-width"}
    >
      <main class={isList ? "shows-list" : ""}>
        <ListPane desk={desk} onCommands={page.showCommands} />
        {isItem ? (
          <ItemSheet />
        ) : isContacts ? (
          <Directory opened={contact} />
        ) : conversation ? (
          <div
            key={conversation.session}
            class="panel"
            data-phase={conversation.facts.value.phase}
            data-session={conversation.session}
          >
            <ConversationPane desk={desk} conversation={conversation} onPerson={() => page.showPerson()} />
            <SidePanel
              desk={desk}
              conversation={conversation}
              isOpen={showsPerson.value}
              onClose={() => (showsPerson.value = false)}
            />
          </div>
        ) : chosen ? (
          <Unopened desk={desk} session={chosen} />
        ) : (
          <Empty desk={desk} />
        )}
        <ErrorToast desk={desk} />
      </main>
      {palette.value && (
        <Palette
          all={palette.value}
          customer={conversation?.name ?? ""}
          onContact={(found) => {
            if (found.contact_id === conversation?.facts.value.link?.contact_id) page.showPerson(true);
            else contact.value = found;
          }}
          onClose={() => (palette.value = null)}
        />
      )}
      {contact.value && (
        <ContactDialog
          summary={contact.value}
          conversation={
            conversation && desk.isActive(conversation.session)
              ? { session: conversation.session, name: conversation.name }
              : undefined
          }
          actions={
            <NewMessageButton
              recipient={{ name: contact.value.names[0] ?? "", identifiers: contact.value.identifiers }}
              onOpen={(recipient) => {
                contact.value = null;
                desk.newMessage.value = recipient;
              }}
            />
          }
          onOpen={({ session }) => {
            contact.value = null;
            desk.choose(session);
          }}
          onClose={() => (contact.value = null)}
        />
      )}
      {desk.newMessage.value && <NewMessage desk={desk} recipient={desk.newMessage.value} />}
      {showsKeys.value && <KeyList onClose={() => (showsKeys.value = false)} />}
    </Frame>
  );
}
