/** One monitored conversation: its model, summary and drafts. */

import { computed, type ReadonlySignal, type Signal } from "@preact/signals";
import { type ConversationModel, draft } from "../../conversation/index.ts";
import { checkErased, ERASED_AFTER_MS, mayBeErasure } from "../../staff/erasures.ts";
import type { StaffSocket } from "../../staff/index.ts";
import type { Store } from "../../transport/index.ts";
import { EMPTY_SUMMARY, type Mode, type Summary, summarize } from "./summary.ts";

export class MonitoredChat {
  readonly session: string;
  readonly model: ConversationModel;
  readonly summary: ReadonlySignal<Summary>;
  /** The followed agent whose conversation this is; empty if the supervisor opened it directly. */
  followedAgent: string;
  private readonly store: Store;
  private latestSummary: Summary = EMPTY_SUMMARY;

  constructor(
    session: string,
    {
      socket,
      store,
      me,
      followedAgent: followed = "",
    }: { socket: StaffSocket; store: Store; me: string; followedAgent?: string },
  ) {
    this.session = session;
    this.store = store;
    this.followedAgent = followed;
    this.model = socket.open(session, {
      serverResumes: followed !== "",
      onEvent: (event) => {
        this.latestSummary = summarize(this.latestSummary, event, me);
        if (mayBeErasure(event)) setTimeout(() => checkErased(session), ERASED_AFTER_MS);
      },
    });
    // Updates in the same batches as the model's events.
    this.summary = computed(() => (this.model.events.value.length ? this.latestSummary : EMPTY_SUMMARY));
  }

  /** Internal and public drafts are separate, so that neither is sent to the wrong audience. */
  draft(to: "staff" | "all"): Signal<string> {
    return draft(this.store, `session.${this.session}.draft.${to}`);
  }

  /** Changes the mode. The server allows one mode at a time, so the supervisor leaves first. */
  join(mode: Exclude<Mode, "none">): void {
    const { thread } = this.model;
    // biome-ignore lint/suspicious/noThenProperty: the field name of the API.
    if (this.summary.value.ownParty) thread.post({ op: "leave", then: "keep" });
    const audience = { unseen: "supervisors", coach: "staff", open: "all" } as const;
    thread.post({ op: "join", as: "supervisor", audience: audience[mode] });
  }
}
