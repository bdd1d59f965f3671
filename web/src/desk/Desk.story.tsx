import { signal } from "@preact/signals";
import { GREETING, type Loose } from "../../stories/sample.ts";
import type { Event } from "../api/index.ts";
import { ConversationModel, type ModelOptions } from "../conversation/model.ts";
import { clock, Store } from "../transport/index.ts";
import { KeyList } from "./commands/KeyList.tsx";
import { Bulk } from "./inbox/bulk.ts";
import { ChatRow } from "./list/ChatRow.tsx";
import { Offer } from "./list/Offer.tsx";
import { Participants } from "./side/Participants.tsx";
import { Person } from "./side/Person.tsx";
import { Conversation } from "./state/conversation.ts";

import "./desk.css";
import "./list/list.css";
import "./list/offers.css";
import "./side/side.css";

const store = new Store("sessionStorage", "stories.desk.");
const open = (session: string, more: Pick<ModelOptions, "onEvent">) =>
  new ConversationModel({
    session,
    store,
    isMe: (party) => party.agent === "ann",
    transmit: () => {},
    reconnect: () => {},
    ...more,
  });

/** A conversation with these events, the last of which happened `ago` seconds ago. */
function sampleConversation(nick: string, ago: number, events: readonly Loose[]): Conversation {
  const readStatus = async () => ({ waiting_since: new Date(clock.now() - ago * 1000).toISOString() });
  const one = new Conversation(`story-${nick}`, { socket: { open }, store, agent: "ann", readStatus }, "assigned");
  const whole: Loose[] = [
    { type: "created", service: "help", contact: { email: "leyla@example.com" }, data: { "customer.order": "48213, grinder" } },
    { type: "joined", party: { party: 1, role: "customer", nick } },
    ...events.filter(({ type, party }) => type !== "joined" || (party as { party: number }).party !== 1),
  ];
  whole.forEach((event, at) => {
    const when = new Date(clock.now() - (ago + whole.length - 1 - at) * 1000).toISOString();
    one.model.receive({ event: { seq: at + 1, at: when, audience: "all", ...event } as Event });
  });
  return one;
}

const withQuestion = (text: string): Loose[] => [...GREETING, { type: "message", by: 1, text }];
const list = [
  sampleConversation("Tomasz", 372, withQuestion("Is anybody there? I have to leave at noon")),
  sampleConversation("Noor", 240, withQuestion("لم يصلني رقم تتبع الشحنة بعد")),
  sampleConversation("Leyla", 12, withQuestion("Wonderful, thank you!")),
];
const offer = {
  reservation: "r",
  session: "s",
  queue: "returns",
  service: "help",
  nick: "Amira",
  first: "Sent the kettle back ten days ago and has no money yet. Wants to talk to a person.",
  agents: ["ben"],
  afterwards: false,
  summary: null,
  contact: null,
  weight: 1,
  reasons: { tier: 1, ahead: 0, eligible: 3, idle_s: 130, levels: { returns: 4 } },
  mode: null,
  from: null,
  note: null,
  since: new Date(clock.now() - 84_000).toISOString(),
  deadline: new Date(clock.now() + 20_000).toISOString(),
  receivedAt: clock.now() - 10_000,
};
const noop = () => {};
const desk = { bulk: new Bulk(() => []), chosen: signal("story-Leyla"), choose: noop };

export const WhoWaits = () => (
  <ul style={{ width: "308px" }}>
    {list.map((one) => (
      <ChatRow key={one.session} conversation={one} desk={desk} brief={false} />
    ))}
    {list.map((one) => (
      <ChatRow key={`${one.session}-brief`} conversation={one} desk={desk} brief />
    ))}
  </ul>
);
export const Offers = () => (
  <ul class="offers" style={{ width: "308px" }}>
    <Offer offer={offer} rings onAccept={noop} onDecline={noop} />
    <Offer
      offer={{ ...offer, mode: "consult", from: "ben", note: "May I refund this?" }}
      rings
      onAccept={noop}
      onDecline={noop}
    />
    <Offer offer={{ ...offer, nick: "" }} rings={false} onAccept={noop} onDecline={noop} />
  </ul>
);
export const WhoItIs = () => (
  <div class="side" style={{ width: "320px" }}>
    {list.slice(2).map((one) => [<Person key="person" conversation={one} />, <Participants key="people" conversation={one} />])}
  </div>
);
export const Keys = () => <KeyList onClose={noop} />;
