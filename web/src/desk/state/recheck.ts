/** A stopped conversation gets no more events, so the desk reads it again to learn of a redaction or an erasure. */

import type { ConversationModel } from "../../conversation/index.ts";
import { StaffConversationModel } from "../../conversation/staffModel.ts";
import { callStaff } from "../../staff/index.ts";
import { Problem } from "../../transport/index.ts";

const PAGE_EVENTS = 500;
const PAGES_MAX = 20;

/** Shows the stored events. Returns whether the conversation was erased; after any other error, nothing changes. */
export async function recheck(model: ConversationModel): Promise<boolean> {
  const path = { session: model.session };
  try {
    for (let page = 0, from = 0; page < PAGES_MAX; page += 1) {
      const query = { from, limit: PAGE_EVENTS, wait: 0 };
      const { events, more, next } = await callStaff("GET /v1/sessions/{session}/events", { path, query });
      if (model instanceof StaffConversationModel) model.showStored(events.filter((event) => "masked" in event));
      if (!more) break;
      from = next;
    }
    return false;
  } catch (problem) {
    return problem instanceof Problem && problem.code === "session_erased";
  }
}
