/**
 * Searches standard responses while the agent types after a slash. The server fills in each response's
 * placeholders with values from the current conversation.
 */

import { signal } from "@preact/signals";
import type { StandardResponse } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";

/**
 * If the draft's last line starts with a slash, returns the search text after the slash. Otherwise returns
 * null.
 */
export const slashQuery = (text: string): string | null => text.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null;

/** Replaces the slash and the search text with the text of a standard response. */
export const withResponse = (text: string, response: string): string => text.replace(/\/[^\n/]*$/, () => response);

export class Finder {
  /** The search results, or null until the first results arrive. */
  readonly found = signal<readonly StandardResponse[] | null>(null);
  readonly activeIndex = signal(0);
  private readonly session: string;
  private readonly channel: string;
  private typed: string | null = null;
  private loading: Promise<void> = Promise.resolve();

  /** A conversation that has not started has only a channel. */
  constructor(session: string, channel = "") {
    this.session = session;
    this.channel = channel;
  }

  /** Searches for the given text. Passing null ends the search. Results are not cached. */
  search(typed: string | null): void {
    if (typed === this.typed) return;
    this.typed = typed;
    this.activeIndex.value = 0;
    if (typed === null) this.found.value = null;
    else this.loading = this.load(typed);
  }

  /** Waits for the results of the latest search, and returns the highlighted standard response. */
  async take(): Promise<StandardResponse | undefined> {
    await this.loading;
    return this.found.value?.[this.activeIndex.value];
  }

  private async load(typed: string): Promise<void> {
    const asked = callStaff("GET /v1/responses", { query: { session: this.session, channel: this.channel, q: typed } });
    const { responses } = await asked.catch(() => ({ responses: [] }));
    if (typed === this.typed) this.found.value = responses;
  }
}
