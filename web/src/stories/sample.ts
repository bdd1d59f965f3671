/** Conversations for stories and tests: a `Talk` without a server, given events as a server would. */

import { Talk } from "../conversation/index.ts";
import { type Event, Store } from "../transport/index.ts";

export type Loose = { type: Event["type"]; [field: string]: unknown };

const HERE = { customer: 1, agent: 2 };

/** The talk as one of its people sees it, after these events. Their `seq` and times are filled in. */
export function sampleTalk(reader: keyof typeof HERE, events: readonly Loose[]): Talk {
  const talk = new Talk({
    session: `sample-${reader}-${Math.random()}`,
    store: new Store("sessionStorage", "stories."),
    isMe: (party) => party.party === HERE[reader],
    carry: () => {},
    renew: () => {},
  });
  const began = Date.now() - events.length * 60_000;
  events.forEach((event, at) => {
    const full = { seq: at + 2, at: new Date(began + at * 60_000).toISOString(), audience: "all", ...event };
    talk.hear({ event: full as Event });
  });
  return talk;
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
