/** Standard responses: found while one types after a slash, filled in by the server for this conversation. */

import { signal } from "@preact/signals";
import type { StandardResponse } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";

/** What stands after the slash at the beginning of the last line; null when nothing is looked for. */
export const typedIn = (text: string): string | null => text.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null;

/** The text with a response in the place of what was typed for it. */
export const withResponse = (text: string, response: string): string => text.replace(/\/[^\n/]*$/, () => response);

export class Finder {
  /** Null until the first answer. */
  readonly found = signal<readonly StandardResponse[] | null>(null);
  readonly at = signal(0);
  private readonly session: string;
  private typed: string | null = null;
  private answer: Promise<void> = Promise.resolve();

  constructor(session: string) {
    this.session = session;
  }

  /** Looks for what was typed; null ends it. What is found is always as the server knows it now. */
  look(typed: string | null): void {
    if (typed === this.typed) return;
    this.typed = typed;
    this.at.value = 0;
    if (typed === null) this.found.value = null;
    else this.answer = this.ask(typed);
  }

  /** The chosen one, as soon as the server has answered what was typed last. */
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
