/** The loaded pages of one or more lists of `GET /v1/inbox`. */

import { computed } from "@preact/signals";
import type { InboxEntry } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import { Resource } from "../../staff/requests.ts";
import { Problem } from "../../transport/index.ts";

const PAGE_ENTRIES = 50;
/** The most pages that one read skips because they hold only other units' entries. */
const EMPTY_PAGES_MAX = 20;

export interface Query {
  view: string;
  agent?: string;
  queue?: string;
}

async function read(query: Query, pages: number) {
  const all = { entries: [] as InboxEntry[], cursor: "", partial: false };
  for (let filled = 0, requests = 0; filled < pages && requests < pages * EMPTY_PAGES_MAX; requests += 1) {
    const page = await callStaff("GET /v1/inbox", { query: { ...query, cursor: all.cursor, limit: PAGE_ENTRIES } }).catch(
      (problem) => {
        // During a rolling upgrade, a node of the previous release lacks the views of the team inbox.
        if (!(problem instanceof Problem && problem.details.field === "view")) throw problem;
      },
    );
    if (!page) break;
    all.entries.push(...page.entries);
    all.partial ||= page.partial;
    all.cursor = page.cursor ?? "";
    if (!all.cursor) break;
    if (page.entries.length > 0) filled += 1;
  }
  return all;
}

export class Listing extends Resource<Awaited<ReturnType<typeof read>>[]> {
  readonly entries = computed(() => this.data.value?.flatMap(({ entries }) => entries) ?? []);
  readonly showMore: () => void;

  constructor(queries: readonly Query[], firstPages = 1) {
    let pages = firstPages;
    super(() => Promise.all(queries.map((query) => read(query, pages))));
    this.showMore = () => {
      pages += 1;
      void this.load();
    };
  }
}
