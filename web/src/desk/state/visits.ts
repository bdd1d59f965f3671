/**
 * Opens conversations that the agent does not hold, and releases them afterwards. Reading one does not assign
 * it.
 */

import { signal } from "@preact/signals";
import type { Event } from "../../api/index.ts";
import { StaffConversationModel } from "../../conversation/staffModel.ts";
import { forgetErased, isErased } from "../../staff/erasures.ts";
import { callStaff } from "../../staff/index.ts";
import { readEvents } from "../../staff/record.ts";
import { Resource } from "../../staff/requests.ts";
import { Problem } from "../../transport/index.ts";
import type { Desk } from "./desk.ts";

/** How long a conversation keeps its stream after the agent has moved on. */
const LINGER_MS = 3000;

export class Visits {
  /** The read of the chosen conversation. */
  readonly reading = signal<Resource<unknown> | null>(null);
  /** Their last events may still be under way. */
  readonly released = new Set<string>();
  private readonly desk: Desk;
  private readonly idle = new Set<string>();

  constructor(desk: Desk) {
    this.desk = desk;
  }

  /** Returns the function that ends it. */
  start(): () => void {
    const { desk } = this;
    // The server streams no inbox conversation by itself, so an unsent reply would stay in the browser.
    for (const key of desk.store.keys("session.")) {
      const [, session, kind, part] = key.split(".");
      if (session && (kind === "out" || part === "uploads")) desk.open(session, "visit");
    }
    const timer = setInterval(() => this.releaseIdle(), LINGER_MS);
    const unsubscribe = desk.chosen.subscribe(() => this.load());
    return () => {
      clearInterval(timer);
      unsubscribe();
      this.reading.peek()?.cancel();
    };
  }

  /** Opens the chosen conversation, or reads its record again. */
  load(): void {
    const { desk } = this;
    const session = desk.chosen.peek() ?? "";
    const source = desk.conversations.peek().get(session)?.source.peek();
    const isNeeded = session && (source ? source === "record" : desk.lists.entryOf(session)?.readable !== false);
    this.reading.peek()?.cancel();
    this.reading.value = isNeeded ? new Resource(() => this.read(session)) : null;
    void this.reading.peek()?.load();
  }

  private async read(session: string): Promise<void> {
    const { desk } = this;
    // An agent may read a follow-up only as a transcript.
    const entry = await callStaff("GET /v1/inbox/{session}", { path: { session } }).catch((problem) => {
      if (problem instanceof Problem && problem.retryable) throw problem;
      if (isErased(problem)) forgetErased(session);
    });
    if (desk.chosen.peek() !== session || (desk.onlySession && !entry?.inbox)) return;
    if (entry && entry.status !== "closed" && entry.status !== "follow_up") desk.open(session, "visit");
    else this.showRecord(session, await readEvents(session));
  }

  private showRecord(session: string, events: readonly Event[]): void {
    const { model, source } = this.desk.open(session, "record");
    if (source.peek() !== "record") return;
    if (model.thread.seq > 0 && model instanceof StaffConversationModel) model.showStored(events);
    for (const event of events) model.receive({ event });
    model.flush();
  }

  private releaseIdle(): void {
    const { desk, idle } = this;
    for (const { session, isHeld, hasPendingWrites } of desk.conversations.peek().values()) {
      if (isHeld || hasPendingWrites || session === desk.chosen.peek()) idle.delete(session);
      else if (idle.delete(session)) this.release(session);
      else idle.add(session);
    }
  }

  /** Keeps its drafts, and what another tab is sending. */
  private release(session: string): void {
    const { store } = this.desk;
    const keys = store.keys(`session.${session}.`).filter((key) => !key.endsWith(".seq"));
    const kept = keys.map((key) => [key, store.get(key)] as const);
    this.desk.close(session);
    this.released.add(session);
    for (const [key, value] of kept) store.set(key, value);
  }
}
