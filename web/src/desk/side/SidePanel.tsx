/** The side panel: the customer, their earlier conversations and the participants. */

import { choices, serviceOf } from "../../staff/choices.ts";
import { Button, CloseIcon } from "../../ui/index.tsx";
import { ActionPanel, Articles, RecordDetails } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { view } from "../state/view.ts";
import { Contact } from "./Contact.tsx";
import { Participants } from "./Participants.tsx";
import { Person } from "./Person.tsx";

import "./side.css";

interface SideProps {
  desk: Desk;
  conversation: Conversation;
  /** Whether the panel covers the conversation in a narrow window. */
  isOpen: boolean;
  onClose: () => void;
}

export function SidePanel({ desk, conversation, isOpen, onClose }: SideProps) {
  const { phase, isClosed, service, audience } = conversation.facts.value;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard.
    <aside tabIndex={0} class={`side ${isOpen ? "open" : ""}`} aria-label={tDesk("person.title")}>
      <Button bare small class="fold" icon={CloseIcon} iconLabel={tDesk("person.close")} onClick={onClose} />
      {phase !== "taking" && service ? (
        <Contact desk={desk} conversation={conversation}>
          {phase === "open" && audience === "all" && !!choices.value?.actions?.length && (
            <ActionPanel key={conversation.session} conversation={conversation} />
          )}
        </Contact>
      ) : (
        <Person conversation={conversation} />
      )}
      {phase === "open" && serviceOf(service)?.assist && <Articles conversation={conversation} />}
      {!isClosed && <Participants conversation={conversation} />}
      {(!desk.isActive(conversation.session) || view.value === "all") && !desk.onlySession && (
        <RecordDetails conversation={conversation} />
      )}
    </aside>
  );
}
