/** The records that match, page by page. A new question forgets the answers to the old one. */

import { signal } from "@preact/signals";
import type { Asked } from "../staff/address.ts";
import { me, signedOut } from "../staff/index.ts";
import type { Head } from "../staff/record.ts";
import { call, Problem, type ProblemDetails, withRetry } from "../transport/index.ts";
import { query } from "./search.ts";

const PAGE = 50;

export class Finds {
  readonly heads = signal<readonly Head[]>([]);
  readonly state = signal<"asks" | "more" | "all" | "refused">("asks");
  readonly refusal = signal<ProblemDetails | null>(null);
  /** The server does not answer yet. */
  readonly isSlow = signal(false);
  private asked = "";
  private cursor: string | null = null;
  private turn = 0;

  /** Asks anew, unless this is what is shown. */
  async search(asked: Asked): Promise<void> {
    const next = query(asked).toString();
    if (next === this.asked && this.turn > 0 && this.state.peek() !== "refused") return;
    this.asked = next;
    this.cursor = null;
    await this.load();
  }

  /** The next page. */
  async more(): Promise<void> {
    if (this.state.peek() === "more") await this.load();
  }

  private async load(): Promise<void> {
    this.turn += 1;
    const { turn, cursor } = this;
    this.state.value = "asks";
    const path = `v1/records?${new URLSearchParams([...new URLSearchParams(this.asked), ["limit", String(PAGE)], ...(cursor ? [["cursor", cursor]] : [])])}`;
    try {
      const page = await withRetry(
        () => call<{ records: Head[]; cursor: string | null }>("GET", path, { token: me.peek()?.token ?? "" }),
        () => {
          if (turn === this.turn) this.isSlow.value = true;
          else throw new Problem(499);
        },
      );
      if (turn !== this.turn) return;
      const known = new Set(cursor ? this.heads.peek().map(({ session }) => session) : []);
      this.heads.value = [...(cursor ? this.heads.peek() : []), ...page.records.filter(({ session }) => !known.has(session))];
      this.cursor = page.cursor;
      this.state.value = page.cursor ? "more" : "all";
      this.refusal.value = null;
    } catch (problem) {
      if (!(problem instanceof Problem) || turn !== this.turn) return;
      if (problem.status === 401) signedOut(problem.code);
      this.refusal.value = problem.details;
      this.heads.value = [];
      this.state.value = "refused";
    } finally {
      if (turn === this.turn) this.isSlow.value = false;
    }
  }
}
