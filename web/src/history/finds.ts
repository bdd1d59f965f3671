/** The records that match, page by page. A new question forgets the answers to the old one. */

import { signal } from "@preact/signals";
import type { ProblemDetails, RecordHead } from "../api/index.ts";
import type { Asked } from "../staff/address.ts";
import { callStaff, signedOut } from "../staff/index.ts";
import { Problem, withRetry } from "../transport/index.ts";
import { query } from "./search.ts";

const PAGE = 50;

export class Finds {
  readonly heads = signal<readonly RecordHead[]>([]);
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
    const filters = Object.fromEntries(new URLSearchParams(this.asked));
    try {
      const page = await withRetry(
        () => callStaff("GET /v1/records", { query: { ...filters, limit: PAGE, cursor: cursor ?? undefined } }),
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
