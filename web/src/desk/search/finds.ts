/** The results of the current search, page by page. A new search discards those of the previous one. */

import { signal } from "@preact/signals";
import type { ProblemDetails } from "../../api/index.ts";
import type { UrlQuery } from "../../staff/address.ts";
import { endSignIn } from "../../staff/index.ts";
import { Problem, withRetry } from "../../transport/index.ts";
import { append, PAGE_SIZE, type Result, readPage } from "./results.ts";
import { buildQuery, type View, viewOf } from "./search.ts";

const SELECTED_MAX = 5000;

export class SearchResults {
  readonly results = signal<readonly Result[]>([]);
  readonly state = signal<"asks" | "more" | "all" | "refused">("asks");
  readonly rejection = signal<ProblemDetails | null>(null);
  /** The number of all matches, if the server counted them. */
  readonly total = signal<number | null>(null);
  /** The server stopped counting early. */
  readonly isMinimum = signal(false);
  /** The time from which the index is complete, if it lacks older entries. */
  readonly completeFrom = signal("");
  /** Conversations that count toward a report's figure but were erased, or that the user may not open. */
  readonly unlisted = signal(0);
  /** Whether the server is slow to respond. */
  readonly isSlow = signal(false);
  private view: View = "conversations";
  private queryString = "";
  private cursor: string | null = null;
  private generation = 0;

  /** Runs a search, unless its results are already shown. */
  async search(asked: UrlQuery): Promise<void> {
    const [view, next] = [viewOf(asked), buildQuery(asked).toString()];
    if (view === this.view && next === this.queryString && this.generation > 0 && this.state.peek() !== "refused") return;
    if (view !== this.view) this.results.value = [];
    this.view = view;
    this.queryString = next;
    await this.reload();
  }

  /** Repeats the search from its first page. */
  async reload(): Promise<void> {
    this.cursor = null;
    await this.load();
  }

  /** Updates the newest conversations without announcing it. A search and further pages keep their place. */
  async refresh(): Promise<void> {
    const { generation: turn } = this;
    if (
      this.view !== "conversations" ||
      this.queryString ||
      this.results.peek().length > PAGE_SIZE ||
      this.state.peek() === "asks"
    )
      return;
    // After an error the rows stay until the next refresh.
    const page = await readPage(this.view, new URLSearchParams(), null).catch(() => null);
    if (!page || turn !== this.generation) return;
    this.results.value = page.results;
    this.cursor = page.cursor;
    this.state.value = page.cursor ? "more" : "all";
  }

  async loadMore(): Promise<void> {
    if (this.state.peek() === "more") await this.load();
  }

  /** The further pages, up to the most that can be selected. */
  async readRest(): Promise<void> {
    while (this.state.peek() === "more" && this.results.peek().length < SELECTED_MAX) await this.load();
  }

  private async load(): Promise<void> {
    this.generation += 1;
    const { generation: turn, cursor, view } = this;
    const filters = new URLSearchParams(this.queryString);
    this.state.value = "asks";
    try {
      const page = await withRetry(
        () => readPage(view, filters, cursor),
        (problem) => {
          // The index may be turned off, so retrying could go on forever.
          if (turn !== this.generation || problem.code === "search_unavailable") throw problem;
          this.isSlow.value = true;
        },
      );
      if (turn !== this.generation) return;
      this.results.value = append(cursor ? this.results.peek() : [], page.results, filters.get("metric") ?? "");
      if (!cursor) this.total.value = page.total ?? null;
      if (!cursor) this.isMinimum.value = page.total_is_minimum ?? false;
      this.unlisted.value = (cursor ? this.unlisted.peek() : 0) + (page.erased ?? 0) + (page.hidden ?? 0);
      this.completeFrom.value = page.complete_from ?? "";
      this.cursor = page.cursor;
      this.state.value = page.cursor ? "more" : "all";
      this.rejection.value = null;
    } catch (problem) {
      if (!(problem instanceof Problem) || turn !== this.generation) return;
      if (problem.status === 401) endSignIn(problem.code);
      this.rejection.value = problem.details;
      this.results.value = [];
      this.completeFrom.value = "";
      this.unlisted.value = 0;
      this.state.value = "refused";
    } finally {
      if (turn === this.generation) this.isSlow.value = false;
    }
  }
}

/** The search that the view All shows. */
export const shownResults = signal<SearchResults | null>(null);
