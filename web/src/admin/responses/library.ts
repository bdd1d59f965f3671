/**
 * The stored standard responses and their unsaved drafts. Saving never overwrites a change that the user has
 * not seen.
 */

import { signal } from "@preact/signals";
import type { ResponseEntries, ResponseEntry, Wording } from "../../api/index.ts";
import { quoteNames } from "../../i18n/names.ts";
import { serverText } from "../../i18n/server/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { callStaff } from "../../staff/index.ts";
import { stepsOf } from "../../staff/macros/steps.ts";
import { backoff, Problem, Store, wait } from "../../transport/index.ts";

export interface Draft {
  name: string;
  wording: Wording;
  /** The wording that was stored when the user began typing. It is null for a new response. */
  from: Wording | null;
}

/** A new response has no name yet, so its draft is stored under this key. */
export const NEW_DRAFT_KEY = "";
/**
 * The maximum number of attempts to save a response. The request is retried after a version conflict or a
 * retryable error.
 */
const SAVE_ATTEMPTS_MAX = 6;

/**
 * Returns the text to show for an error. For an invalid template, returns the server's description of the
 * mistake.
 */
export function saveErrorText(problem: unknown): string {
  if (!(problem instanceof Problem)) throw problem;
  return problem.code === "malformed_field" ? quoteNames(serverText(problem.message)) : staffErrorText(problem.details);
}

const serializeWording = (wording: Wording | null) =>
  JSON.stringify(
    wording && [wording.shortcut, wording.category, wording.units, Object.entries(wording.text).sort(), stepsOf(wording.effects)],
  );

export class Library {
  readonly entries = signal<ResponseEntries | null>(null);
  /** The unsaved drafts, by response name. They survive a reload of the page. */
  readonly drafts = signal(new Map<string, Draft>());
  readonly #store: Store;

  constructor(agent: string) {
    this.#store = new Store("sessionStorage", `holdfast.responses.${agent}.`);
    this.drafts.value = new Map(this.#store.get<[string, Draft][]>("drafts"));
  }

  entry(name: string): ResponseEntry | undefined {
    return this.entries.value?.responses.find((one) => one.name === name);
  }

  setDraft(name: string, draft: Draft | null): void {
    const drafts = new Map(this.drafts.value);
    if (draft) drafts.set(name, draft);
    else drafts.delete(name);
    this.#store.set("drafts", [...drafts]);
    this.drafts.value = drafts;
  }

  async load(): Promise<void> {
    const read = await callStaff("GET /v1/responses/entries", {});
    // A lagging node may return an outdated version. Never replace the loaded entries with older entries.
    if (read.version >= (this.entries.value?.version ?? 0)) this.entries.value = read;
  }

  /**
   * Changes a response's wording. `from` is the expected old wording, and `to` is the new wording. A null
   * `to` deletes the response. Returns false on a conflict, that is, when the stored wording matches neither
   * argument. Changes to other responses do not count as a conflict.
   */
  async change(name: string, from: Wording | null, to: Wording | null): Promise<boolean> {
    for (let attempt = 0; ; attempt += 1) {
      try {
        await this.load();
        const stored = serializeWording(this.entry(name)?.wording ?? null);
        if (stored === serializeWording(to)) return true;
        if (stored !== serializeWording(from)) return false;
        await this.#write(name, to);
        return true;
      } catch (problem) {
        const shouldRetry = problem instanceof Problem && (problem.retryable || problem.code === "version_conflict");
        if (!shouldRetry || attempt + 1 >= SAVE_ATTEMPTS_MAX) throw problem;
        await wait(backoff(attempt));
      }
    }
  }

  async #write(name: string, wording: Wording | null): Promise<void> {
    const { version: base, responses } = this.entries.value ?? { version: 0, responses: [] };
    const options = { query: { name }, header: { "If-Match": String(base) } };
    const { version } = await (wording
      ? callStaff("PUT /v1/responses/entries", { ...options, body: wording })
      : callStaff("DELETE /v1/responses/entries", options));
    const written = wording ? [{ name, has_content: false, file: null, editable: true, ...this.entry(name), wording }] : [];
    this.entries.value = { version, responses: [...responses.filter((one) => one.name !== name), ...written] };
  }
}
