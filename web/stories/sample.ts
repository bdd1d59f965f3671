/** Conversations for stories and tests: a `ConversationModel` that is fed events directly. */

import type { Event } from "../src/api/index.ts";
import { ConversationModel } from "../src/conversation/index.ts";
import { Store } from "../src/transport/index.ts";

export type Loose = { type: Event["type"]; [field: string]: unknown };

const HERE = { customer: 1, agent: 2 };

/** The conversation as one party sees it, after these events. Their `seq` and times are filled in. */
export function sampleModel(reader: keyof typeof HERE, events: readonly Loose[]): ConversationModel {
  const model = new ConversationModel({
    session: `sample-${reader}-${Math.random()}`,
    store: new Store("sessionStorage", "stories."),
    isMe: (party) => party.party === HERE[reader],
    transmit: () => {},
    reconnect: () => {},
  });
  const began = Date.now() - events.length * 60_000;
  events.forEach((event, at) => {
    const full = { seq: at + 2, at: new Date(began + at * 60_000).toISOString(), audience: "all", ...event };
    model.receive({ event: full as Event });
  });
  return model;
}

export const GREETING: Loose[] = [
  { type: "joined", party: { party: 1, role: "customer", nick: "Leyla" } },
  { type: "message", by: 1, text: "The lid of my grinder is broken. Can I get a new one?" },
  { type: "queued", queue: "Returns" },
  { type: "joined", party: { party: 2, role: "agent", nick: "Ann", agent: "ann" } },
  {
    type: "message",
    by: 2,
    text: "Good morning Leyla! That should not happen to a present. Could you send me a photo of the lid?",
  },
  { type: "message", by: 1, text: "أمي تسأل: هل يشمل الضمان الغطاء؟" },
  { type: "message", by: 2, audience: "staff", text: "Glass lids come on Thursday." },
  { type: "message", by: 2, text: "Tell her yes, it does. The new lid is free." },
  { type: "notice", kind: "read", by: 1, read: 9 },
];
