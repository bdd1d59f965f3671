/** Reads one page of conversations, other interactions, or the conversations behind a report's figure. */

import type { FoundItem, RecordHead } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import { combineShares, type Share } from "./contribution.ts";
import type { View } from "./search.ts";

export const PAGE_SIZE = 50;
/** The server reads each transcript of a text search. */
const SEARCH_PAGE_SIZE = 20;

export type Result = { id: string } & ({ head: RecordHead; share?: Share } | { found: FoundItem });

export interface Page {
  results: Result[];
  cursor: string | null;
  total?: number;
  total_is_minimum?: boolean;
  complete_from?: string;
  erased?: number;
  hidden?: number;
}

export async function readPage(view: View, filters: URLSearchParams, cursor: string | null): Promise<Page> {
  const paging = { limit: filters.has("q") ? SEARCH_PAGE_SIZE : PAGE_SIZE, ...(cursor ? { cursor } : {}) };
  const query = { ...Object.fromEntries(filters), ...paging };
  const bounded = { ...query, exact_total: false };
  switch (view) {
    case "conversations": {
      const { records, erased: _, ...page } = await callStaff("GET /v1/records", { query: bounded });
      return { ...page, results: records.map((head) => ({ id: head.session, head })) };
    }
    case "items": {
      const { items, ...page } = await callStaff("GET /v1/contacts/items", { query: bounded });
      return { ...page, results: items.map((found) => ({ id: found.item.item_id, found })) };
    }
    case "figure": {
      const figure = { metric: "", from: "", to: "", ...query };
      const { conversations, ...page } = await callStaff("GET /v1/statistics/conversations", { query: figure });
      return { ...page, results: conversations.map(({ record: head, ...share }) => ({ id: head.session, head, share })) };
    }
  }
}

/** Adds a page to the earlier results. One that recurs is listed once. */
export function append(earlier: readonly Result[], page: readonly Result[], metric: string): Result[] {
  const all = new Map(earlier.map((result) => [result.id, result]));
  for (const result of page) {
    const known = all.get(result.id);
    if (!known) all.set(result.id, result);
    else if ("head" in known && known.share && "head" in result && result.share) {
      all.set(result.id, { ...known, share: combineShares(metric, known.share, result.share) });
    }
  }
  // The server orders a figure's conversations by the quarter hour in which they count, but rows show their start.
  return metric ? [...all.values()].sort((a, b) => startOf(b) - startOf(a)) : [...all.values()];
}

const startOf = (result: Result): number => Date.parse("head" in result ? result.head.started : result.found.at);
