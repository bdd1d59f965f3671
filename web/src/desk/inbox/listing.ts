/** The loaded pages of one or more lists of `GET /v1/inbox`. */

import { computed } from "@preact/signals";
import type { InboxEntry } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import { Resource } from "../../staff/requests.ts";
import { LIST_POLL_MS } from "../state/polling.ts";
import { unique } from "./entries.ts";

export const PAGE_ENTRIES = 50;
/** The server does not list by wait, so the page sorts and filters this many of its pages at once. */
const PAGES_PER_READ = 20;
const SELECT_ALL_PAGES = 100;
/** Each further page delays the next poll, which bounds what a long list costs. */
const DELAY_PER_PAGE_MS = LIST_POLL_MS / 4;

/** The others are ordered by time. */
const VIEWS_BY_PRIORITY = ["mine", "unattended", "open", "waiting"];

export interface Query {
  view: string;
  agent?: string;
  queue?: string;
}

interface Scan {
  pages: number;
  /** The earliest time for the next poll. */
  notBefore: number;
}

async function read(query: Query, scan: Scan) {
  const all = { entries: [] as InboxEntry[], cursor: "", partial: false };
  const order = VIEWS_BY_PRIORITY.includes(query.view) && { order: "priority" };
  for (let count = 0; count < scan.pages; count += 1) {
    const page = await callStaff("GET /v1/inbox", { query: { ...query, ...order, cursor: all.cursor, limit: PAGE_ENTRIES } });
    // A message in a queue does not update the list's `seq`. Without one, a bulk action reads the current one.
    all.entries.push(...page.entries.map((entry) => (entry.status === "waiting" ? { ...entry, seq: 0 } : entry)));
    all.partial ||= page.partial;
    all.cursor = page.cursor ?? "";
    if (!all.cursor) break;
    scan.notBefore = Math.max(scan.notBefore, Date.now()) + DELAY_PER_PAGE_MS;
  }
  // A later page repeats the prioritized rows of the first.
  return { ...all, entries: unique(all.entries) };
}

export class Listing extends Resource<Awaited<ReturnType<typeof read>>[]> {
  readonly entries = computed(() => this.data.value?.flatMap(({ entries }) => entries) ?? []);
  readonly hasMore = computed(() => !!this.data.value?.some(({ cursor }) => cursor));
  readonly scan: Scan;

  constructor(queries: readonly Query[]) {
    const scan: Scan = { pages: PAGES_PER_READ, notBefore: 0 };
    super(() => {
      scan.notBefore = 0;
      return Promise.all(queries.map((query) => read(query, scan)));
    });
    this.scan = scan;
  }

  async readMore(isForSelection = false): Promise<void> {
    if (!this.hasMore.peek()) return;
    this.scan.pages = Math.max(this.scan.pages + PAGES_PER_READ, isForSelection ? SELECT_ALL_PAGES : 0);
    await this.load();
  }
}
