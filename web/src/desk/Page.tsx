/** The staff workspace: the views, their list, the open conversation and its contact. */

import { useComputed, useSignal, useSignalEffect } from "@preact/signals";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { ContactSummary } from "../api/index.ts";
import { NewMessageButton, redactionCount } from "../channels/index.ts";
import { ContactDialog } from "../contacts/index.ts";
import { asked } from "../staff/address.ts";
import { isLarge } from "../staff/choices.ts";
import { Frame, me, SignIn } from "../staff/index.ts";
import { browserStore } from "../staff/me.ts";
import { beginAlarm } from "./alarm/index.ts";
import { type Command, commands, type Page as PageActs, press } from "./commands/commands.ts";
import { commandOf } from "./commands/keys.ts";
import { Directory, ItemSheet, KeyList, NewMessage, Palette } from "./deferred.ts";
import { Embedded, embeddedSession } from "./embedded/Embedded.tsx";
import { Lines } from "./list/Lines.tsx";
import { Status } from "./list/Status.tsx";
import { Empty, Unopened } from "./sheet/Empty.tsx";
import { Sheet } from "./sheet/Sheet.tsx";
import { Trouble } from "./sheet/Trouble.tsx";
import { Side } from "./side/Side.tsx";
import { isPaletteOpen } from "./state/board.ts";
import { Desk } from "./state/desk.ts";
import { view } from "./state/view.ts";

import "./desk.css";

export function Page() {
  const agent = me.value?.agent;
  const { value: only } = embeddedSession;
  const desk = useMemo(() => (me.value ? new Desk(me.value, only) : null), [agent, only]);
  useEffect(() => {
    if (!desk) return;
    desk.start();
    if (!only && browserStore.get("push")) void import("./preferences/push.ts").then(({ resumePush }) => resumePush());
    // An embedded conversation leaves ringing to its host.
    const endAlarm = only ? undefined : beginAlarm(desk);
    return () => {
      endAlarm?.();
      desk.stop();
    };
  }, [desk]);
  if (!desk) return <SignIn />;
  return only ? <Embedded key={only} desk={desk} session={only} /> : <Work key={agent} desk={desk} />;
}

function Work({ desk }: { desk: Desk }) {
  const palette = useSignal<readonly Command[] | null>(null);
  const isKeys = useSignal(false);
  const contact = useSignal<ContactSummary | null>(null);
  const isPerson = useSignal(false);

  const { value: one } = desk.current;
  const { value: chosen } = desk.chosen;
  const isContacts = view.value === "contacts";
  const isItem = useComputed(() => view.value === "all" && !!asked.value["item"]).value;
  /** A phone shows either the list or the conversation. */
  const isList = !chosen && !isItem && !isContacts;
  const page = useMemo<PageActs>(
    () => ({
      showCommands: () => (palette.value = palette.value ? null : commands(desk, page)),
      showKeys: () => (isKeys.value = true),
      showPerson: (open) => (isPerson.value = open ?? !isPerson.value),
    }),
    [desk],
  );
  // In a large center, the waiting chats arrive just after the palette has opened.
  const hasWaiting = useComputed(() => isLarge.value && !!desk.board.value?.waiting.length).value;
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
      const isAbove = document.querySelector("dialog[open], :popover-open") !== null;
      const completes = command.name === "finish" && target.closest("form.conclude");
      if (isAbove && command.name !== "commands" && !completes) return;
      if (command.name === "write") isPerson.value = false;
      if (press(command, desk, page)) key.preventDefault();
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [desk]);
  const row = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    isPerson.value = false;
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
        <Lines desk={desk} onCommands={page.showCommands} />
        {isItem ? (
          <ItemSheet />
        ) : isContacts ? (
          <Directory opened={contact} />
        ) : one ? (
          <div key={one.session} class="panel" data-phase={one.facts.value.phase} data-session={one.session}>
            <Sheet desk={desk} one={one} onPerson={() => page.showPerson()} />
            <Side desk={desk} one={one} isOpen={isPerson.value} onClose={() => (isPerson.value = false)} />
          </div>
        ) : chosen ? (
          <Unopened desk={desk} session={chosen} />
        ) : (
          <Empty desk={desk} />
        )}
        <Trouble desk={desk} />
      </main>
      {palette.value && (
        <Palette
          all={palette.value}
          customer={one?.name ?? ""}
          onContact={(found) => {
            if (found.contact_id === one?.facts.value.link?.contact_id) page.showPerson(true);
            else contact.value = found;
          }}
          onClose={() => (palette.value = null)}
        />
      )}
      {contact.value && (
        <ContactDialog
          summary={contact.value}
          conversation={one && desk.isActive(one.session) ? { session: one.session, name: one.name } : undefined}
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
      {isKeys.value && <KeyList onClose={() => (isKeys.value = false)} />}
    </Frame>
  );
}
