/** The loaded pages of one or more lists of `GET /v1/inbox`. */

import { computed } from "@preact/signals";
import type { InboxEntry } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import { Resource } from "../../staff/requests.ts";
import { LIST_POLL_MS } from "../state/polling.ts";

const PAGE_ENTRIES = 50;
/** The most pages that are read to fill one, if they hold other units' entries or few matches. */
const PAGES_READ_MAX = 20;

export interface Query {
  view: string;
  agent?: string;
  queue?: string;
}

interface Scan {
  /** Further pages are read until the entries that it accepts fill one. */
  filter?: ((entry: InboxEntry) => boolean) | undefined;
  /** Each further page delays the next poll, so that a filtered list costs no more than another. */
  notBefore: number;
}

async function read(query: Query, pages: number, scan: Scan) {
  const all = { entries: [] as InboxEntry[], cursor: "", partial: false };
  for (let filled = 0, requests = 0; filled < pages && requests < pages * PAGES_READ_MAX; requests += 1) {
    const page = await callStaff("GET /v1/inbox", { query: { ...query, cursor: all.cursor, limit: PAGE_ENTRIES } });
    all.entries.push(...page.entries);
    all.partial ||= page.partial;
    all.cursor = page.cursor ?? "";
    if (!all.cursor) break;
    if (scan.filter) scan.notBefore += LIST_POLL_MS;
    filled += scan.filter ? page.entries.filter(scan.filter).length / PAGE_ENTRIES : Math.sign(page.entries.length);
  }
  return all;
}

export class Listing extends Resource<Awaited<ReturnType<typeof read>>[]> {
  readonly entries = computed(() => this.data.value?.flatMap(({ entries }) => entries) ?? []);
  readonly showMore: () => void;
  readonly scan: Scan;

  constructor(queries: readonly Query[], firstPages = 1) {
    let pages = firstPages;
    const scan: Scan = { notBefore: 0 };
    super(() => {
      scan.notBefore = Date.now();
      return Promise.all(queries.map((query) => read(query, pages, scan)));
    });
    this.scan = scan;
    this.showMore = () => {
      pages += 1;
      void this.load();
    };
  }
}
