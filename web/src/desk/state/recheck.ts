/**
 * Rereads completed conversations to find out whether they were redacted or erased. The desk has to poll,
 * because the server sends no more events for a completed conversation.
 */

import { effect } from "@preact/signals";
import type { ConversationModel } from "../../conversation/index.ts";
import { StaffConversationModel } from "../../conversation/staffModel.ts";
import { checkErased, checkStoredText, ERASED_AFTER_MS, forgetErased, isErased } from "../../staff/erasures.ts";
import { callStaff } from "../../staff/index.ts";
import type { Desk } from "./desk.ts";
import { isActive } from "./facts.ts";
import { pollWhileActive } from "./polling.ts";

const PAGE_EVENTS = 500;
const PAGES_MAX = 20;
/** The minimum interval between two runs of `allFinished`, in milliseconds. */
const RECHECK_ALL_INTERVAL_MS = 60_000;
/** The polling interval in milliseconds. Polling runs only while the agent is using this window. */
const POLL_INTERVAL_MS = 600_000;

/**
 * Updates the model from the stored events. Returns true if the server responds that the conversation was
 * erased. Ignores all other error responses.
 */
async function recheck(model: ConversationModel): Promise<boolean> {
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
    return isErased(problem);
  }
}

export class Rechecks {
  private readonly desk: Desk;
  private recheckedAllAt = Date.now();

  constructor(desk: Desk) {
    this.desk = desk;
  }

  /** Starts polling, and returns a function that stops the polling. */
  start(): () => void {
    const stopWatching = this.watchChosenRow();
    const stopPolling = pollWhileActive(() => {
      this.allFinished();
      void checkStoredText();
    }, POLL_INTERVAL_MS);
    return () => {
      stopWatching();
      stopPolling();
    };
  }

  /** When the completed conversation that is shown leaves the list, asks whether an erasure removed it. */
  private watchChosenRow(): () => void {
    const { desk } = this;
    let listed: string | undefined;
    return effect(() => {
      const [before, conversation] = [listed, desk.current.value];
      listed = conversation ? desk.lists.entryOf(conversation.session)?.session : undefined;
      if (listed || !conversation || conversation.session !== before || !conversation.facts.peek().isClosed) return;
      for (const delay of [0, ERASED_AFTER_MS]) setTimeout(() => void checkErased(conversation.session), delay);
    });
  }

  async now(session: string): Promise<void> {
    const conversation = this.desk.conversations.peek().get(session);
    if (
      conversation &&
      conversation.source.peek() !== "record" &&
      !isActive(conversation.facts.peek()) &&
      (await recheck(conversation.model))
    )
      forgetErased(session);
  }

  soon(session: string): void {
    setTimeout(() => void this.now(session), ERASED_AFTER_MS);
  }

  allFinished(): void {
    if (Date.now() - this.recheckedAllAt < RECHECK_ALL_INTERVAL_MS) return;
    this.recheckedAllAt = Date.now();
    for (const session of this.desk.order.peek().finished) void this.now(session);
    const shown = this.desk.current.peek();
    if (shown?.source.peek() === "record") this.desk.visits.load();
    else if (shown && !shown.isHeld && shown.facts.peek().isClosed) void this.now(shown.session);
  }
}
