/** One import: the file, the admin's choices, the preview, and the requests that apply it. */

import { computed, signal } from "@preact/signals";
import type { ImportPasswords, ImportPreview, ImportResult } from "../../api/index.ts";
import { serverText } from "../../i18n/server/index.ts";
import { callStaff, me } from "../../staff/index.ts";
import { problemText } from "../../staff/requests.ts";
import { Problem, request, uid, withRetry } from "../../transport/index.ts";
import { noteVersion } from "../model/center.ts";
import { NEW_AGENT_CAPACITY } from "../sections/NewEntry.tsx";
import { t } from "./i18n.ts";

export const KINDS = ["agents", "contacts", "responses"] as const;
export type Kind = (typeof KINDS)[number];

const FILE_BYTES_MAX = 10 << 20;
const CONTACT_BATCH = 500;
const TIMEOUT_MS = 300_000;

export interface Choices {
  encoding?: string;
  sheet?: string;
  unit?: string;
  passwords: ImportPasswords;
  /** Fields by column letter; an empty one ignores the column. */
  columns: Record<string, string>;
}

export class Job {
  readonly kind: Kind;
  readonly choices = signal<Choices>({ passwords: "temporary", columns: {} });
  readonly preview = signal<ImportPreview | null>(null);
  /** The sheets of a workbook. They outlast the preview, so that an unreadable sheet can be left again. */
  readonly sheets = signal<string[]>([]);
  readonly isReading = signal(false);
  readonly skipsInvalid = signal(false);
  readonly error = signal("");
  /** The rows that are stored so far; null unless the import is running. */
  readonly progress = signal<number | null>(null);
  readonly isRetrying = signal(false);
  readonly result = signal<ImportResult | null>(null);
  readonly hasSavedPasswords = signal(false);
  /** The rows that the import would send. */
  readonly rows = computed(() => this.preview.value?.rows.filter(({ status }) => status === "new" || status === "changed") ?? []);
  readonly isBlocked = computed(() => (this.preview.value?.counts.invalid ?? 0) > 0 && !this.skipsInvalid.value);
  /** Whether leaving the page would lose something. */
  readonly isUnfinished = computed(
    () => this.progress.value !== null || (!!this.result.value?.passwords.length && !this.hasSavedPasswords.value),
  );
  /** A copy, because a file cannot be read again once it has been saved. */
  private file: Blob | null = null;
  /** Only the newest preview may publish its result. */
  private generation = 0;
  /** It changes only with the preview, so every retry gets the same passwords. */
  private idempotencyKey = uid();

  constructor(kind: Kind) {
    this.kind = kind;
  }

  async open(file: File): Promise<void> {
    this.generation += 1;
    this.preview.value = null;
    this.sheets.value = [];
    this.isReading.value = false;
    this.choices.value = { passwords: this.choices.peek().passwords, columns: {} };
    const isTooLarge = file.size > FILE_BYTES_MAX;
    const bytes = isTooLarge ? null : await file.arrayBuffer().catch(() => null);
    this.file = bytes && new Blob([bytes], { type: "application/octet-stream" });
    if (this.file) return this.loadPreview();
    this.error.value = t(isTooLarge ? "file.tooLarge" : "file.unreadable");
  }

  choose(choices: Partial<Choices>): Promise<void> {
    this.choices.value = { ...this.choices.peek(), ...choices };
    return this.loadPreview();
  }

  private async loadPreview(): Promise<void> {
    this.generation += 1;
    const { generation, kind, file } = this;
    if (!file) return;
    const { columns, ...chosen } = this.choices.peek();
    // The request omits empty values, and a blank field means the same.
    const mapping = Object.entries(columns).map(([letter, field]) => [`column.${letter}`, field || " "]);
    const query = { ...chosen, ...Object.fromEntries(mapping) };
    this.isReading.value = true;
    this.error.value = "";
    const options = { token: me.peek()?.token ?? "", path: { kind }, query, file, timeoutMs: TIMEOUT_MS };
    const preview = await request("POST /v1/admin/import/{kind}/preview", options).catch((problem: unknown) => {
      if (generation === this.generation) this.error.value = importErrorText(problem);
      return null;
    });
    if (generation !== this.generation) return;
    this.preview.value = preview ? withDefaults(kind, preview as ImportPreview) : null;
    if (preview) this.sheets.value = this.preview.value?.sheets ?? [];
    this.isReading.value = false;
    this.skipsInvalid.value = false;
    this.idempotencyKey = uid();
  }

  async apply(): Promise<void> {
    const preview = this.preview.peek();
    if (!preview || this.progress.peek() !== null) return;
    this.error.value = "";
    try {
      const result = await this.send(preview.version);
      this.result.value = result;
      if (this.kind === "agents" && result.version) noteVersion(result.version);
    } catch (problem) {
      const isOutdated = problem instanceof Problem && problem.code === "version_conflict";
      if (isOutdated) await this.loadPreview();
      this.error.value = isOutdated ? t("outdated") : importErrorText(problem);
    } finally {
      this.progress.value = null;
      this.isRetrying.value = false;
    }
  }

  private async send(version: number): Promise<ImportResult> {
    const rows = this.rows.peek().map(({ row, values }) => ({ row, values }));
    const size = this.kind === "contacts" ? CONTACT_BATCH : rows.length;
    let total: ImportResult = { imported: 0, rejected: [], passwords: [] };
    for (let start = 0; start < rows.length; start += size) {
      this.progress.value = start;
      const options = {
        path: { kind: this.kind },
        header: { "If-Match": String(version), "Idempotency-Key": `${this.idempotencyKey}-${start}` },
        body: { rows: rows.slice(start, start + size), passwords: this.choices.peek().passwords },
        timeoutMs: TIMEOUT_MS,
      };
      const batch = await withRetry(
        () => callStaff("POST /v1/admin/import/{kind}/apply", options),
        () => (this.isRetrying.value = true),
      );
      this.isRetrying.value = false;
      total = { ...batch, imported: total.imported + batch.imported, rejected: [...total.rejected, ...batch.rejected] };
    }
    return total;
  }
}

/** A new agent gets the same capacity as one who is invited, unless the file has one. */
function withDefaults(kind: Kind, preview: ImportPreview): ImportPreview {
  if (kind !== "agents") return preview;
  const rows = preview.rows.map((row) =>
    row.status === "new" ? { ...row, values: { capacity: String(NEW_AGENT_CAPACITY), ...row.values } } : row,
  );
  return { ...preview, rows };
}

/** The server's message names the cause, which a general text would hide. */
const importErrorText = (problem: unknown): string =>
  problem instanceof Problem && !problem.retryable && problem.status !== 401 ? serverText(problem.message) : problemText(problem);
