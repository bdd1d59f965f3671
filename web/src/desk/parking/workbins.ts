/** The workbins that the desk lists. The server pushes no changes, so they are reloaded on hints and periodically. */

import { computed, signal } from "@preact/signals";
import type { WorkbinItem, WorkbinSummary } from "../../api/index.ts";
import { choices, mayPark, workbins } from "../../staff/choices.ts";
import { callStaff } from "../../staff/index.ts";
import { Resource } from "../../staff/requests.ts";
import { pollWhileActive } from "../state/polling.ts";

const PAGE_ENTRIES = 10;
const POLL_MS = 30_000;
/** A workbin may lag behind its conversations, so a hint reloads it after each of these delays. */
const HINT_DELAYS_MS = [200, 2000];

export interface Listing extends WorkbinSummary {
  entries: readonly WorkbinItem[];
  hasMore: boolean;
}

export class Workbins {
  private readonly resource = new Resource(() => this.read());
  readonly listings = computed(() => this.resource.data.value ?? []);
  /** Entries of the agent's own workbin in which the customer has written. */
  readonly unread = computed(() => this.listings.value.find(({ own }) => own)?.entries.filter(({ unread }) => unread) ?? []);
  /** The colleague's personal workbin that a supervisor has opened. */
  readonly colleague = signal("");
  /** The number of pages to show, by workbin. */
  private readonly pages = new Map<string, number>();
  private timers: ReturnType<typeof setTimeout>[] = [];
  private stopPolling = () => {};

  start(): void {
    this.stopPolling = pollWhileActive(() => void this.resource.load(), POLL_MS);
  }

  stop(): void {
    this.stopPolling();
    for (const timer of this.timers) clearTimeout(timer);
    this.resource.cancel();
  }

  /** Call this when a workbin has probably changed. */
  refresh(): void {
    for (const timer of this.timers) clearTimeout(timer);
    this.timers = HINT_DELAYS_MS.map((delay) => setTimeout(() => void this.resource.load(), delay));
  }

  find(session: string): WorkbinItem | undefined {
    return this.listings.value.flatMap(({ entries }) => entries).find((entry) => entry.session === session);
  }

  showMore(workbin: string): void {
    this.pages.set(workbin, (this.pages.get(workbin) ?? 1) + 1);
    void this.resource.load();
  }

  showColleague(workbin: string): void {
    this.colleague.value = workbin;
    void this.resource.load();
  }

  private async read(): Promise<Listing[]> {
    if (!choices.peek()?.services.some(mayPark)) return [];
    workbins.value = (await callStaff("GET /v1/workbins", {})).workbins;
    const shown = workbins.peek().filter(({ own, personal, workbin }) => own || !personal || workbin === this.colleague.peek());
    return Promise.all(shown.map((summary) => this.readOne(summary)));
  }

  private async readOne(summary: WorkbinSummary): Promise<Listing> {
    const { workbin } = summary;
    const entries: WorkbinItem[] = [];
    let cursor = "";
    for (let left = this.pages.get(workbin) ?? 1; left > 0; left -= 1) {
      const page = await callStaff("GET /v1/workbins/{workbin}", { path: { workbin }, query: { cursor, limit: PAGE_ENTRIES } });
      entries.push(...page.entries);
      cursor = page.cursor ?? "";
      if (!cursor) break;
    }
    return { ...summary, entries, hasMore: cursor !== "" };
  }
}
