/**
 * Loads a record (a conversation's stored history) into a read-only model. The timeline shows that model in
 * the same way as an open conversation.
 */

import type { Event } from "../api/index.ts";
import type { ConversationModel, ModelOptions } from "../conversation/model.ts";
import { StaffConversationModel } from "../conversation/staffModel.ts";
import { Store } from "../transport/index.ts";
import { callStaff, me } from "./me.ts";

/**
 * Fetches all events of a record. `through` is the id of the conversation from which the user opened the
 * record. An agent who serves that conversation may read the same customer's earlier records.
 */
export async function readEvents(session: string, through = ""): Promise<Event[]> {
  const options = { path: { session }, query: { through }, timeoutMs: 60_000 };
  return (await callStaff("GET /v1/records/{session}/transcript", options)).events;
}

/** Creates a conversation model that has no connection to the server. */
export const recordModel = (session: string, more: Pick<ModelOptions, "onEvent" | "through">): StaffConversationModel =>
  new StaffConversationModel({
    session,
    store: new Store("sessionStorage", "holdfast.past."),
    isMe: (party) => party.agent === me.peek()?.agent,
    token: () => me.peek()?.token ?? "",
    transmit: () => {},
    reconnect: () => {},
    ...more,
  });

export async function readRecord(session: string, through = ""): Promise<ConversationModel> {
  const events = await readEvents(session, through);
  const model = recordModel(session, { through });
  for (const event of events) model.receive({ event });
  model.flush();
  return model;
}
