/** One conversation of the desk: its model, the facts derived from its events, and its drafts. */

import { computed, effect, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { RecordHead } from "../../api/index.ts";
import { type ConversationModel, draft, messageText } from "../../conversation/index.ts";
import type { StaffSocket } from "../../staff/index.ts";
import type { OutboxEntry, Store } from "../../transport/index.ts";
import { type Facts, follow, NOTHING } from "./facts.ts";

/** Whom the composer speaks to. */
export type To = "all" | "staff";

export class Conversation {
  readonly session: string;
  readonly model: ConversationModel;
  readonly facts: ReadonlySignal<Facts>;
  /** Messages of the customer that nobody has read on this desk. */
  readonly unread: ReadonlySignal<number>;
  readonly to: Signal<To> = signal("all");
  /** The first event that was new when the conversation was opened. */
  readonly fresh = signal<number | undefined>(undefined);
  /** An earlier conversation of the same person, which is read in place of this one. */
  readonly past = signal<RecordHead | null>(null);
  private readonly store: Store;
  private readonly seen = signal(0);
  private next: Facts = NOTHING;

  constructor(session: string, desk: { socket: Pick<StaffSocket, "open">; store: Store; agent: string }, serverStarts: boolean) {
    this.session = session;
    this.store = desk.store;
    this.model = desk.socket.open(session, {
      serverStarts,
      onEvent: (event) => {
        this.next = follow(this.next, event, desk.agent);
      },
    });
    // Updates in the same batches as the model's events.
    this.facts = computed(() => (this.model.events.value.length ? this.next : NOTHING));
    // What was written down for the result has arrived with it.
    effect(() => {
      if (this.facts.value.phase === "done") for (const what of ["finish", "result"] as const) this.draft(what).value = "";
    });
    this.unread = computed(() => this.news().length);
  }

  /** Text for customers and text for colleagues wait apart, so that none is sent to the wrong people. */
  draft(what: To | "choices" | "content" | "file" | "note" | "finish" | "result" | "transfer"): Signal<string> {
    return draft(this.store, `session.${this.session}.draft.${what}`);
  }

  /** What was written here and never sent. */
  get unsent(): string {
    return this.draft("all").value.trim() || this.draft("staff").value.trim();
  }

  /** A text that was taken back stands in the field from which it came, before what is written there. */
  writeAgain(text: string, { frame }: OutboxEntry): void {
    this.to.value = frame.audience === "staff" ? "staff" : "all";
    const draft = this.draft(this.to.value);
    draft.value = draft.value ? `${text}\n${draft.value}` : text;
    if (frame.content) this.draft("content").value = JSON.stringify(frame.content);
  }

  /** Takes back what was refused of one kind: a better try follows. */
  forget(op: string): void {
    const { value: outbox } = this.model.outbox;
    for (const entry of outbox) if (entry.frame.op === op && entry.state === "refused") this.model.withdraw(entry);
  }

  /** Goes out of it; the customer stays, and waits for somebody else if nobody serves them. */
  leave(): void {
    // biome-ignore lint/suspicious/noThenProperty: the API calls it so, and nobody awaits a frame.
    this.model.thread.post({ op: "leave", then: "keep" });
  }

  /** The reader looks at the end of it. */
  look(): void {
    this.seen.value = this.model.events.value.at(-1)?.seq ?? 0;
    this.model.markRead();
  }

  /** The reader has opened it: "New" stands above what came meanwhile. */
  open(): void {
    this.fresh.value = this.news().at(-1);
  }

  /** Places of the customer's messages that were not read, newest first. */
  private news(): number[] {
    const { customer, read } = this.facts.value;
    const seen = Math.max(read, this.seen.value);
    const { value: events } = this.model.events;
    const out: number[] = [];
    for (let at = events.length - 1; at >= 0; at -= 1) {
      const event = events[at];
      if (!event || event.seq <= seen) break;
      if (messageText(event) !== null && event.by === customer) out.push(event.seq);
    }
    return out;
  }
}
