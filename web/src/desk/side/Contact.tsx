/** The customer's contact. */

import type { ComponentChildren } from "preact";
import { SUBJECT } from "../../channels/email.ts";
import { BlockControl, bareAddress, NewMessageButton, readChannel } from "../../channels/index.ts";
import { Attribute, ContactPanel, Fact, useContact } from "../../contacts/index.ts";
import { shortDay } from "../../i18n/index.ts";
import { agentName } from "../../staff/choices.ts";
import { isSupervisor } from "../../staff/index.ts";
import { useResource } from "../../staff/requests.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { LANGUAGE, LANGUAGE_GUESS, REFERENCE } from "../state/customer.ts";
import type { Desk } from "../state/desk.ts";
import { useHidesHistory } from "../state/history.ts";
import { Language } from "./Language.tsx";
import { Verification } from "./Person.tsx";

/** The header and the language picker show these. */
const SHOWN_ELSEWHERE = [SUBJECT, REFERENCE, LANGUAGE, LANGUAGE_GUESS, "system.language", "system.locale"];

interface ContactProps {
  desk: Desk;
  conversation: Conversation;
  /** Sections between the profile and the history. */
  children: ComponentChildren;
}

export function Contact({ desk, conversation, children }: ContactProps) {
  const { link, nick, unit, contact: attributes, data, phase, channel, invitedAs, isClosed, inbox } = conversation.facts.value;
  const { session } = conversation;
  // An agent reads a contact only through a conversation that is assigned to them.
  const isOwn = conversation.through !== "";
  const through = isOwn || !isSupervisor.value ? session : "";
  const hidesHistory = useHidesHistory(conversation);
  const mayOpen = isSupervisor.value || (isOwn && !isClosed && !hidesHistory);
  const revision = `${link?.seq} ${inbox?.assignee} ${phase === "reading"}`;
  // A conversation without a link is its own contact.
  const contact = useContact(link?.contact_id ?? session, through, revision, mayOpen);
  const previous = link?.previous;
  const { value: profile } = contact.profile.data;
  // In a conversation that the agent started, the profile is hidden, but the address is not.
  const needsAddress = channel !== "" && !profile && (!mayOpen || !!contact.profile.problem.value);
  const { data: onChannel } = useResource(async () => (needsAddress ? readChannel(session) : null), `${session} ${needsAddress}`);
  const address = onChannel.value?.address;
  const own = address ? [{ kind: "channel" as const, scope: channel, value: address, verified: false }] : [];
  const recipient = { name: profile?.attributes["name"] ?? nick, identifiers: profile?.identifiers ?? own, channel };
  return (
    <ContactPanel
      contact={contact}
      conversation={{
        session,
        name: conversation.name,
        unit,
        attributes,
        hidden: ["language"],
        isOwnStart: hidesHistory && !mayOpen,
        revision: JSON.stringify([link?.seq, contact.profile.data.value?.version, data]),
      }}
      status={<Verification facts={conversation.facts.value} />}
      actions={<NewMessageButton recipient={recipient} onOpen={(to) => (desk.newMessage.value = to)} />}
      rareActions={
        !invitedAs &&
        (phase !== "reading" || isSupervisor.value) && (
          <BlockControl session={session} name={conversation.name} isOnChannel={channel !== ""} revision={isClosed} />
        )
      }
      sections={children}
      readOnly={!isOwn && !isSupervisor.value}
      selected={conversation.past.value?.session}
      onOpen={(record) => {
        if (through) conversation.past.value = record;
        else desk.choose(record.session);
      }}
    >
      {address && <Attribute name="channel" value={bareAddress(address)} />}
      <Language conversation={conversation} />
      {Object.entries(data).map(
        ([key, value]) => !SHOWN_ELSEWHERE.includes(key) && <Attribute key={key} name={key} value={value} />,
      )}
      {previous && (
        <Fact label={tDesk("person.previous")}>
          {agentName(previous.agent)}, {shortDay(previous.at)}
        </Fact>
      )}
    </ContactPanel>
  );
}
