/** The steps of the built-in survey, and the goodbye that may follow them. */

import { type Conversation, uid } from "../../client/src/index.ts";
import { client } from "./storage.ts";

export const SURVEY_STEPS = new Map<string, "stars" | "comment">([
  ["survey.stars", "stars"],
  ["survey.comment", "comment"],
]);

/** After its survey, a closed conversation accepts a goodbye and rejects anything else. Resolves to whether it did. */
export async function sendGoodbye(closed: Conversation, text: string): Promise<boolean> {
  const { events } = closed.getSnapshot();
  if (!events.some((event) => event.type === "flow" && event.step === "survey.comment" && event.state !== "begun")) return false;
  const request = { ...closed.access, body: { id: uid(), text } };
  return !!(await client.call("POST /v1/sessions/{session}/messages", request).catch(() => null));
}
