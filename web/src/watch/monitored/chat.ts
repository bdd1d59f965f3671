/** One conversation that the supervisor follows: its talk, what follows from its events, and what was written for it but not sent. */

import { computed, type ReadonlySignal, type Signal } from "@preact/signals";
import { draft, type Talk } from "../../conversation/index.ts";
import type { StaffLine } from "../../staff/index.ts";
import type { Store } from "../../transport/index.ts";
import { type About, follow, NOTHING, type Part } from "./summary.ts";

export class Seat {
  readonly session: string;
  readonly talk: Talk;
  readonly about: ReadonlySignal<About>;
  /** The agent because of whom it is here; empty when it is here for itself. */
  followed: string;
  private readonly store: Store;
  private next: About = NOTHING;

  constructor(
    session: string,
    { line, store, me, followed = "" }: { line: StaffLine; store: Store; me: string; followed?: string },
  ) {
    this.session = session;
    this.store = store;
    this.followed = followed;
    this.talk = line.open(session, {
      isFed: followed !== "",
      onEvent: (event) => {
        this.next = follow(this.next, event, me);
      },
    });
    // The talk shows many events in one step, and so does what follows from them.
    this.about = computed(() => (this.talk.events.value.length ? this.next : NOTHING));
  }

  /** Text for colleagues and text for customers wait apart, so that none is sent to the wrong people. */
  draft(to: "staff" | "all"): Signal<string> {
    return draft(this.store, `session.${this.session}.draft.${to}`);
  }

  /** Takes part in another way. The server knows one way at a time, so the old one ends first. */
  join(part: Exclude<Part, "none">): void {
    const { thread } = this.talk;
    // biome-ignore lint/suspicious/noThenProperty: the API calls it so.
    if (this.about.value.own) thread.post({ op: "leave", then: "keep" });
    const audience = { unseen: "supervisors", coach: "staff", open: "all" } as const;
    thread.post({ op: "join", as: "supervisor", audience: audience[part] });
  }
}
