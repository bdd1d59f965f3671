/**
 * Searches standard responses while the agent types after a slash. The server fills in their placeholders for
 * this conversation.
 */

import { signal } from "@preact/signals";
import type { StandardResponse } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";

/**
 * Returns the search text, which follows a slash at the start of the last line. Returns null if there is
 * none.
 */
export const typedIn = (text: string): string | null => text.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null;

/** Replaces the slash and the search text with a response. */
export const withResponse = (text: string, response: string): string => text.replace(/\/[^\n/]*$/, () => response);

export class Finder {
  /** The search results. The value is null until the server first responds. */
  readonly found = signal<readonly StandardResponse[] | null>(null);
  readonly at = signal(0);
  private readonly session: string;
  private typed: string | null = null;
  private answer: Promise<void> = Promise.resolve();

  constructor(session: string) {
    this.session = session;
  }

  /** Searches for this text, or ends the search if `typed` is null. Results are not cached. */
  look(typed: string | null): void {
    if (typed === this.typed) return;
    this.typed = typed;
    this.at.value = 0;
    if (typed === null) this.found.value = null;
    else this.answer = this.ask(typed);
  }

  /** Waits for the results of the latest search, and returns the highlighted response. */
  async take(): Promise<StandardResponse | undefined> {
    await this.answer;
    return this.found.value?.[this.at.value];
  }

  private async ask(typed: string): Promise<void> {
    const asked = callStaff("GET /v1/responses", { query: { session: this.session, q: typed } });
    const { responses } = await asked.catch(() => ({ responses: [] }));
    if (typed === this.typed) this.found.value = responses;
  }
}
