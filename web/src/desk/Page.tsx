/** The agent's page: the list, the open conversation, the person. */

import { useSignal } from "@preact/signals";
import { useCallback, useEffect, useMemo } from "preact/hooks";
import type { ContactSummary } from "../api/index.ts";
import { NewMessageButton } from "../channels/index.ts";
import { ContactDialog } from "../contacts/index.ts";
import { Frame, me, pageAddress, SignIn } from "../staff/index.ts";
import { beginAlarm } from "./alarm/index.ts";
import { type Command, commands, type Page as PageActs, press } from "./commands/commands.ts";
import { commandOf } from "./commands/keys.ts";
import { Directory, FollowUpSheet, Inbox, KeyList, Palette, Preview } from "./deferred.ts";
import { Embedded, embeddedSession } from "./embedded/Embedded.tsx";
import { Lines } from "./list/Lines.tsx";
import { Status } from "./list/Status.tsx";
import { Empty } from "./sheet/Empty.tsx";
import { NewMessage } from "./sheet/NewMessage.tsx";
import { Sheet } from "./sheet/Sheet.tsx";
import { Trouble } from "./sheet/Trouble.tsx";
import { Side } from "./side/Side.tsx";
import { Desk } from "./state/desk.ts";
import { deskView } from "./state/view.ts";

import "./desk.css";

export function Page() {
  const agent = me.value?.agent;
  const { value: only } = embeddedSession;
  const desk = useMemo(() => (me.value ? new Desk(me.value, only) : null), [agent, only]);
  useEffect(() => {
    if (!desk) return;
    desk.start();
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
  /** In a narrow window one sees the list or the conversation. */
  const isList = useSignal(true);
  const { value: one } = desk.current;
  const { value: preview } = desk.preview;
  const { value: view } = deskView;
  const page = useMemo<PageActs>(
    () => ({
      showCommands: () => (palette.value = palette.value ? null : commands(desk, page)),
      showKeys: () => (isKeys.value = true),
      showPerson: (open) => (isPerson.value = open ?? !isPerson.value),
    }),
    [desk],
  );
  const open = useCallback(
    (session: string) => {
      desk.choose(session);
      isList.value = false;
    },
    [desk],
  );
  useEffect(() => {
    const onKey = (key: KeyboardEvent) => {
      const target = key.target as HTMLElement;
      const isText = target.matches("input, textarea, select");
      const command = key.defaultPrevented || key.isComposing ? null : commandOf(key);
      if (!command || (command.name === "keys" && isText)) return;
      const isAbove = document.querySelector("dialog[open], :popover-open") !== null;
      if (isAbove && command.name !== "commands") return;
      if (command.name === "write") isPerson.value = false;
      if (press(command, desk, page)) key.preventDefault();
    };
    window.addEventListener("keydown", onKey);
    return () => window.removeEventListener("keydown", onKey);
  }, [desk]);
  useEffect(() => {
    isPerson.value = false;
    isList.value = one === null && preview === null;
  }, [one, preview]);
  return (
    <Frame
      page={view}
      socket={desk.socket}
      status={<Status desk={desk} />}
      isServing={desk.own.value?.state !== "not_ready" || desk.own.value.busy > 0 || desk.wanted.value === "ready"}
      onKeys={page.showKeys}
      class={view || isList.value ? "desk" : "desk full-width"}
    >
      <main class={isList.value && !view ? "shows-list" : ""}>
        <Lines desk={desk} onCommands={page.showCommands} onOpen={open} />
        {view === "inbox" ? (
          <Inbox desk={desk} />
        ) : view === "contacts" ? (
          <Directory opened={contact} />
        ) : one ? (
          <div key={one.session} class="panel" data-phase={one.facts.value.phase} data-session={one.session}>
            <Sheet desk={desk} one={one} onList={() => (isList.value = true)} onPerson={() => page.showPerson()} />
            <Side desk={desk} one={one} isOpen={isPerson.value} onClose={() => (isPerson.value = false)} />
          </div>
        ) : preview && "reason" in preview ? (
          <FollowUpSheet
            key={preview.session}
            desk={desk}
            entry={preview}
            onClose={() => desk.choose(desk.near(0) ?? null, false)}
          />
        ) : preview ? (
          <Preview key={preview.session} desk={desk} entry={preview} />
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
          onOpen={({ session }) => window.open(`${pageAddress("history")}?session=${session}`)}
          onClose={() => (contact.value = null)}
        />
      )}
      <NewMessage desk={desk} />
      {isKeys.value && <KeyList onClose={() => (isKeys.value = false)} />}
    </Frame>
  );
}
