/** The agent's own work, which stays current in every view, and the rows that are shown. */

import { computed, signal } from "@preact/signals";
import type { InboxEntry } from "../../api/index.ts";
import { isLive, isUnread } from "../inbox/entries.ts";
import { Listing } from "../inbox/listing.ts";
import type { Desk } from "./desk.ts";
import { pollWhileActive } from "./polling.ts";

/** A list may lag behind its conversations, so it is read again after each of these delays. */
const REFRESH_DELAYS_MS = [200, 1500];
const MINE_POLL_MS = 30_000;

export class Lists {
  readonly mine = new Listing([{ view: "mine" }]);
  /** The agent's other work: assigned, mentioned or in their workbin. */
  readonly assigned = computed((): InboxEntry[] =>
    this.mine.entries.value.filter((entry) => !this.desk.isActive(entry.session) && (entry.mentioned || !isLive(entry))),
  );
  readonly unread = computed((): InboxEntry[] => this.assigned.value.filter((entry) => isUnread(entry, this.desk.agent)));
  /** The agent's live chats, in the order shown. */
  readonly liveRows = signal<readonly InboxEntry[]>([]);
  /** The rows of the view below them. A search can find a live chat too. */
  readonly viewRows = signal<readonly InboxEntry[]>([]);
  /** All conversations that are shown, from top to bottom. */
  readonly listed = computed((): readonly InboxEntry[] => {
    const live = new Set(this.liveRows.value.map(({ session }) => session));
    return [...this.liveRows.value, ...this.viewRows.value.filter(({ session }) => !live.has(session))];
  });
  /** Loads the pages that `viewRows` still lacks. The view sets it. */
  readRest: () => Promise<void> = async () => {};
  /** Rises when the lists have probably changed. */
  readonly revision = signal(0);
  private refreshes: ReturnType<typeof setTimeout>[] = [];
  /** The row of the chosen conversation, which may have left the list since. */
  private chosenRow = 0;
  private readonly desk: Desk;

  constructor(desk: Desk) {
    this.desk = desk;
  }

  /** Returns the function that ends it. */
  start(): () => void {
    const stopPolling = pollWhileActive(() => void this.mine.load(), MINE_POLL_MS);
    const unsubscribe = this.desk.chosen.subscribe((chosen) => {
      const row = this.listed.peek().findIndex(({ session }) => session === chosen);
      this.chosenRow = Math.max(0, row);
    });
    return () => {
      stopPolling();
      unsubscribe();
      for (const timer of this.refreshes) clearTimeout(timer);
      this.mine.cancel();
    };
  }

  /** Call this when a list has probably changed. */
  refresh(delays = REFRESH_DELAYS_MS): void {
    if (this.desk.onlySession) return;
    for (const timer of this.refreshes) clearTimeout(timer);
    const reload = () => {
      this.revision.value += 1;
      void this.mine.load();
    };
    this.refreshes = delays.map((delay) => setTimeout(reload, delay));
  }

  entryOf(session: string): InboxEntry | undefined {
    return [...this.listed.value, ...this.mine.entries.value].find((entry) => entry.session === session);
  }

  /** The conversation that is `step` rows further down, or the nth one. */
  sessionAt(step: number, nth = false): string | undefined {
    const rows = this.listed.value.map(({ session }) => session);
    const here = rows.indexOf(this.desk.chosen.value ?? "");
    const next = here < 0 ? this.chosenRow + Math.min(0, step) : here + step;
    return nth ? rows[step - 1] : rows[(next + rows.length) % rows.length];
  }
}
