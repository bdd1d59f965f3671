/** A conversation of the records, to be read like one that is open: nobody can write into it. */

import { ConversationModel } from "../conversation/model.ts";
import { call, type Event, Store } from "../transport/index.ts";
import { me } from "./me.ts";

/** The head of a record, as lists show it. */
export interface Head {
  session: string;
  /** `new`, `open`, `offline` while an agent finishes, `closed`. */
  state: string;
  service: string;
  queue?: string | null;
  unit: string;
  contact: Record<string, string>;
  identity?: string | null;
  agents: string[];
  started: string;
  ended?: string | null;
  last_activity: string;
  disposition?: string | null;
  messages: number;
}

/** Reads the whole of it. `through` names a conversation that gives the right to. */
export async function readRecord(session: string, through = ""): Promise<ConversationModel> {
  const path = `v1/records/${session}/transcript${through && `?through=${through}`}`;
  const { events } = await call<{ events: Event[] }>("GET", path, { token: me.peek()?.token ?? "", timeoutMs: 60_000 });
  const model = new ConversationModel({
    session,
    store: new Store("sessionStorage", "holdfast.past."),
    isMe: (party) => party.agent === me.peek()?.agent,
    token: () => me.peek()?.token ?? "",
    through,
    transmit: () => {},
    reconnect: () => {},
  });
  for (const event of events) model.receive({ event });
  return model;
}
