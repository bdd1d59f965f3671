/** The pending change: its entries, the server's verdict on them, and applying them. */

import { batch, computed, effect, signal } from "@preact/signals";
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import { callStaff } from "../../staff/index.ts";
import { backoff, Problem, Store, uid, wait, withRetry } from "../../transport/index.ts";
import type { Change, Conflict, Outcome } from "./api.ts";
import { activeVersion, addsUnit, entrySchema, findEntry, isReadOnly, noteVersion, TIMEOUT_MS } from "./center.ts";
import {
  type EntryDraft,
  type EntryId,
  isSameEntry,
  isUnfilled,
  rebased,
  reverted,
  type StoredEntry,
  toEdit,
  withoutSecrets,
} from "./edits.ts";
import { deepEqual, type Path, type Values, valueAt } from "./values.ts";

/** The pause in typing after which the server validates the draft. */
const CHECK_DELAY_MS = 300;

interface SavedDraft {
  entries: EntryDraft[];
  note: string;
  hadSecrets: boolean;
}

/** A new API key, and the entry that holds its hash. */
export interface NewKey {
  name: string;
  key: string;
}

const isStale = (problem: unknown): problem is Problem => problem instanceof Problem && problem.status === 412;

export class Draft {
  readonly entries = signal<EntryDraft[]>([]);
  readonly note = signal("");
  /** Whether a reload dropped secrets that had been typed. */
  readonly lostSecrets = signal(false);
  /** What others have applied since the draft began. */
  readonly intervening = signal<{ version: number; changes: Change[] } | null>(null);
  readonly applying = signal<"no" | "sending" | "retrying">("no");
  readonly applyProblem = signal<Problem | null>(null);
  readonly applied = signal<{ outcome: Outcome; keys: NewKey[] } | null>(null);
  /** Counts the drafts that were applied, so that forms can start afresh. */
  readonly generation = signal(0);
  /** The last dry run, and the entries that its edits refer to. It may be older than the draft. */
  readonly lastCheck = signal<{ input: string; entries: EntryDraft[]; outcome?: Outcome; problem?: Problem } | null>(null);

  readonly baseVersion = computed(() => Math.min(...this.entries.value.map(({ version }) => version)));
  private readonly edits = computed(() => this.entries.value.map(toEdit));
  private readonly input = computed(() => JSON.stringify([this.baseVersion.value, activeVersion.value, this.edits.value]));
  readonly isChecked = computed(() => this.lastCheck.value?.input === this.input.value);
  readonly hasConflicts = computed(() => this.entries.value.some(({ conflicts }) => conflicts.length > 0));

  /** Whether a reload would drop something that was typed. */
  readonly hasSecrets = computed(() =>
    this.entries.value.some((entry) => withoutSecrets(entry, entrySchema(entry.section)) !== entry),
  );

  /** Whether fields that were never filled in show their errors. An attempt to apply sets it. */
  readonly showsMissing = signal(false);
  /** The errors of the last dry run that the page shows. */
  readonly errors = computed(() => {
    const { outcome, entries = [] } = this.lastCheck.value ?? {};
    return (outcome?.errors ?? []).filter((error) => {
      const entry = entries[error.edit ?? -1];
      return this.showsMissing.value || isReadOnly.value || !entry || !isUnfilled(error, entry);
    });
  });

  /** Generated API keys by their hash. They exist only here. */
  private readonly newKeys = new Map<string, string>();
  private readonly store: Store;
  private isChecking = false;
  private isStopped = false;

  constructor(agent: string) {
    this.store = new Store("sessionStorage", `holdfast.admin.${agent}.`);
    const saved = this.store.get<SavedDraft>("draft");
    this.entries.value = saved?.entries ?? [];
    this.note.value = saved?.note ?? "";
    this.lostSecrets.value = saved?.hadSecrets ?? false;
  }

  /** Saves and validates the draft whenever it changes. Needs the schema, which says what is secret. */
  start(): () => void {
    const stopSaving = effect(() => {
      const entries = this.entries.value.map((entry) => withoutSecrets(entry, entrySchema(entry.section)));
      addsUnit.value = entries.some(({ section, base }) => section === "unit" && !base);
      const isStillMissing = this.lostSecrets.value && entries.length > 0;
      const hadSecrets = isStillMissing || this.hasSecrets.value;
      const changed = entries.filter(({ base, values }) => !deepEqual(base, values));
      this.store.set("draft", { entries: changed, note: this.note.value, hadSecrets } satisfies SavedDraft);
    });
    const stopChecking = effect(() => {
      if (this.isChecked.value || this.applying.value !== "no" || !this.input.value) return;
      const timer = setTimeout(() => void this.validate(), CHECK_DELAY_MS);
      return () => clearTimeout(timer);
    });
    return () => {
      this.isStopped = true;
      stopSaving();
      stopChecking();
    };
  }

  find(id: EntryId): EntryDraft | undefined {
    return this.entries.value.find((entry) => isSameEntry(entry, id));
  }

  /** Sets the values of an entry. Without values, it is deleted. */
  put({ section, name, version, base }: StoredEntry, values: Values | undefined): void {
    this.replace({ ...(this.find({ section, name }) ?? { section, name, version, base, conflicts: [] }), values });
  }

  /** Drops the change at a path of an entry. An empty path drops all of them. */
  revert(id: EntryId, path: Path): void {
    const entry = this.find(id);
    if (entry) this.replace(reverted(entry, path));
  }

  /** Resolves a conflict in favor of the draft. */
  keepOwnValue(id: EntryId, path: Path): void {
    const entry = this.find(id);
    if (entry) this.replace({ ...entry, conflicts: entry.conflicts.filter((other) => other !== path) });
  }

  discard(): void {
    batch(() => {
      this.setEntries([]);
      this.note.value = "";
      this.lostSecrets.value = false;
    });
  }

  /** Returns the hash of a new API key. The key is shown once the hash is applied. */
  async generateKey(): Promise<string> {
    const { key, key_sha256 } = await callStaff("POST /v1/admin/keys/generate", {});
    this.newKeys.set(key_sha256, key);
    return key_sha256;
  }

  async apply(): Promise<void> {
    if (this.applying.peek() !== "no") return;
    this.applying.value = "sending";
    this.applyProblem.value = null;
    const header = { "If-Match": String(this.baseVersion.peek()), "Idempotency-Key": uid() };
    const body = { edits: this.edits.peek(), note: this.note.peek().trim() || undefined };
    const keys = this.entries.peek().flatMap(({ name, values }) => {
      const key = this.newKeys.get(String(values?.["key_sha256"]));
      return key ? [{ name, key }] : [];
    });
    try {
      const send = () => callStaff("POST /v1/admin/config/changes", { header, body, timeoutMs: TIMEOUT_MS });
      const outcome = await withRetry(send, () => (this.applying.value = "retrying"));
      this.newKeys.clear();
      batch(() => {
        this.discard();
        this.applied.value = { outcome, keys };
        this.generation.value += 1;
        noteVersion(outcome.version);
      });
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      // The next dry run rebases a stale draft, or reports its errors by key.
      this.lastCheck.value = null;
      this.applyProblem.value = problem;
    } finally {
      this.applying.value = "no";
    }
  }

  private replace(next: EntryDraft): void {
    if (this.applying.peek() !== "no") return;
    const entries = this.entries.peek();
    const isKnown = entries.some((entry) => isSameEntry(entry, next));
    batch(() => {
      this.setEntries(isKnown ? entries.map((entry) => (isSameEntry(entry, next) ? next : entry)) : [...entries, next]);
      if (!isKnown && !next.base) this.showsMissing.value = false;
      this.applied.value = null;
      this.applyProblem.value = null;
    });
  }

  /** Keeps only the entries and conflicts that still differ from what is stored. */
  private setEntries(entries: EntryDraft[]): void {
    const differs = ({ base, values }: EntryDraft, path: Path) => !deepEqual(valueAt(base, path), valueAt(values, path));
    this.entries.value = entries
      .filter((entry) => differs(entry, []))
      .map((entry) => ({ ...entry, conflicts: entry.conflicts.filter((path) => differs(entry, path)) }));
    if (this.entries.peek().length > 0) return;
    this.showsMissing.value = false;
    this.intervening.value = null;
    this.applyProblem.value = null;
    this.lastCheck.value = null;
  }

  /** Runs one dry run at a time, until the last one matches the draft. */
  private async validate(): Promise<void> {
    if (this.isChecking) return;
    this.isChecking = true;
    const isDue = () => !this.isStopped && this.entries.peek().length > 0 && !this.isChecked.peek();
    for (let attempt = 0; isDue() && this.applying.peek() === "no"; attempt += 1) {
      const [input, entries] = [this.input.peek(), this.entries.peek()];
      try {
        const outcome = await this.dryRun();
        if (outcome && this.entries.peek().length > 0) this.lastCheck.value = { input, entries, outcome };
        else await wait(backoff(attempt));
      } catch (error) {
        const problem = error instanceof Problem ? error : new Problem(0);
        if (problem.retryable) await wait(Math.max(problem.retryAfterMs, backoff(attempt)));
        else this.lastCheck.value = { input, entries, problem };
      }
    }
    this.isChecking = false;
  }

  /** Returns nothing if the draft had to be moved to a newer version first. */
  private async dryRun(): Promise<Outcome | undefined> {
    const base = this.baseVersion.peek();
    try {
      return await callStaff("POST /v1/admin/config/changes", {
        query: { dry_run: true },
        header: { "If-Match": String(base) },
        body: { edits: this.edits.peek() },
        timeoutMs: TIMEOUT_MS,
      });
    } catch (problem) {
      if (!isStale(problem)) throw problem;
      await this.rebase(problem.details as Conflict, base);
      return undefined;
    }
  }

  private async rebase({ version, changes, conflicts }: Conflict, base: number): Promise<void> {
    noteVersion(version);
    const newer = await Promise.all(this.entries.peek().map(findEntry));
    const moved = this.entries.peek().map((entry) => {
      const stored = newer.find((one) => isSameEntry(one, entry));
      const secrets = [...conflicts, ...changes].filter((one) => one.secret && isSameEntry(one, entry));
      const keys = secrets.map(({ key = "" }) => key);
      // A version after `version` gets its own 412, which lists its changes.
      return stored ? rebased(entry, { ...stored, version: Math.min(version, stored.version) }, keys) : entry;
    });
    batch(() => {
      if (version > base)
        this.intervening.value = { version, changes: [...(this.intervening.peek()?.changes ?? []), ...changes] };
      this.setEntries(moved);
    });
  }
}

export const DraftContext = createContext<Draft | null>(null);

export function useDraft(): Draft {
  const draft = useContext(DraftContext);
  if (!draft) throw new Error("useDraft needs a DraftContext");
  return draft;
}
