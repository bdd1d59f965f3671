/** The conversations that need a follow-up. The board pushes their number, so an empty list is never polled. */

import { computed, type ReadonlySignal } from "@preact/signals";
import type { Board, FollowUpItem } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import { Resource } from "../../staff/requests.ts";
import { pollWhileActive } from "../state/polling.ts";

const PAGE_ENTRIES = 10;
/** One entry may replace another without changing the number. */
const POLL_MS = 30_000;

export class FollowUps {
  private readonly resource = new Resource(() => this.read());
  readonly entries = computed(() => this.resource.data.value?.entries ?? []);
  readonly count = computed(() => this.resource.data.value?.count ?? 0);
  readonly hasMore = computed(() => !!this.resource.data.value?.cursor);
  private readonly counted: ReadonlySignal<number>;
  private pages = 1;
  private stopPolling = () => {};
  private unsubscribe = () => {};

  constructor(board: ReadonlySignal<Board | null>) {
    this.counted = computed(() => board.value?.follow_ups ?? 0);
  }

  start(): void {
    this.unsubscribe = this.counted.subscribe(() => void this.resource.load());
    this.stopPolling = pollWhileActive(() => void this.resource.load(), POLL_MS);
  }

  stop(): void {
    this.unsubscribe();
    this.stopPolling();
    this.resource.cancel();
  }

  showMore(): void {
    this.pages += 1;
    void this.resource.load();
  }

  /** Hides a resolved entry at once, because the server's list may lag. */
  remove(session: string): void {
    const { value: page } = this.resource.data;
    const entries = page?.entries.filter((entry) => entry.session !== session) ?? [];
    if (page) this.resource.data.value = { ...page, entries, count: page.count - page.entries.length + entries.length };
  }

  private async read() {
    const all = { entries: [] as FollowUpItem[], count: 0, cursor: "" };
    for (let left = this.counted.peek() > 0 ? this.pages : 0; left > 0; left -= 1) {
      const page = await callStaff("GET /v1/follow-ups", { query: { cursor: all.cursor, limit: PAGE_ENTRIES } });
      all.entries.push(...page.entries);
      all.count = page.count;
      all.cursor = page.cursor ?? "";
      if (!all.cursor) break;
    }
    return all;
  }
}
