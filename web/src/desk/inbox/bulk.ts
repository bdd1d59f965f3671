/** The selected rows, and how an action runs on them. The actions themselves load after the first view. */

import { signal } from "@preact/signals";
import type { InboxEntry, ProblemDetails } from "../../api/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { problemText } from "../../staff/requests.ts";
import { clock } from "../../transport/index.ts";
import { tInbox as t } from "./i18n.ts";

/** Resolves to the text of its result. */
export type Action = (entry: InboxEntry, selectedAt: number) => Promise<string | UndoableResult>;

/** A result that can still be undone. */
interface UndoableResult {
  text: string;
  /** By default, a completion is taken back. */
  undo?: Action;
}

/** The page has left a conversation out. The message is the reason. */
export class Skipped extends Error {}

function explain(problem: ProblemDetails): string {
  const { code } = problem;
  if (code === "unread_messages") return t("failed.unread");
  if (code === "not_assigned" || code === "not_in_session") return t("failed.notYours");
  if (code === "session_closed" || code === "session_stopped") return t("failed.ended");
  return code === "no_target" ? t("failed.target") : staffErrorText(problem);
}

export const failureText = (problem: unknown): string =>
  problem instanceof Skipped ? problem.message : problemText(problem, explain);

interface Result extends UndoableResult {
  entry: InboxEntry;
  isDone: boolean;
  isUndoable?: boolean;
}

/** An undo races the close of each conversation. */
const UNDO_CONCURRENCY = 4;

/** The selection, and the results of the last action on it. */
export class Bulk {
  readonly selected = signal<readonly string[]>([]);
  readonly results = signal<readonly Result[]>([]);
  /** The number of conversations of the last action. */
  readonly total = signal(0);

  /** The rows that were selected before a reload. The list may no longer have them. */
  restored: readonly InboxEntry[] = [];

  /** When the selection began, or the last action on it did. */
  private startedAt = 0;

  private running: Promise<unknown> = Promise.resolve();
  /** When each row was selected, and its `seq` then. A list may reload meanwhile, and nobody reads such a row again. */
  private readonly selectionMarks = new Map<string, { at: number; seq: number }>();
  private readonly rows: () => readonly InboxEntry[];

  constructor(rows: () => readonly InboxEntry[]) {
    this.rows = rows;
  }

  get isRunning(): boolean {
    return this.results.value.length < this.total.value;
  }

  clear(): void {
    this.restored = [];
    this.selected.value = [];
    if (!this.isRunning) this.total.value = 0;
  }

  select(sessions: string[], isOn: boolean): void {
    const [changed, before] = [new Set(sessions), new Set(this.selected.value)];
    const at = clock.now();
    if (before.size === 0) {
      this.startedAt = at;
      this.selectionMarks.clear();
    }
    for (const { session, seq } of this.rows())
      if (changed.has(session) && !before.has(session)) this.selectionMarks.set(session, { at, seq });
    const others = this.selected.value.filter((session) => !changed.has(session));
    this.selected.value = isOn ? [...others, ...sessions] : others;
  }

  restore(entries: readonly InboxEntry[]): void {
    this.restored = entries;
    this.selected.value = entries.map(({ session }) => session);
  }

  asSelected(entry: InboxEntry): InboxEntry {
    return { ...entry, seq: this.selectionMarks.get(entry.session)?.seq || entry.seq };
  }

  selectedAt({ session }: InboxEntry): number {
    return this.selectionMarks.get(session)?.at ?? this.startedAt;
  }

  /** In list order, so that limited capacity goes to the longest waits. Those that fail stay selected. */
  run(entries: readonly InboxEntry[], action: Action, concurrency = 1): Promise<unknown> {
    this.results.value = [];
    this.total.value = entries.length;
    const remaining = entries.map((entry) => [this.asSelected(entry), this.selectedAt(entry)] as const).values();
    // The results name each skipped row, so a second try goes by what the list shows then.
    this.selectionMarks.clear();
    this.startedAt = clock.now();
    this.running = Promise.all(Array.from({ length: concurrency }, () => this.runEach(remaining, action)));
    return this.running;
  }

  /** Ends the action after its current conversation. The others stay selected. */
  stop(): void {
    this.total.value = Math.min(this.total.value, this.results.value.length + 1);
  }

  /** Stops the action, and takes it back. The latest come first, because they have not closed yet. */
  async undo(undo: Action): Promise<void> {
    this.stop();
    await this.running;
    const results = this.results.value.filter(({ isUndoable }) => isUndoable);
    const entries = results.map(({ entry }) => entry);
    if (results[0]) await this.run(entries.reverse(), results[0].undo ?? undo, UNDO_CONCURRENCY);
  }

  private async runEach(entries: Iterable<readonly [InboxEntry, number]>, action: Action): Promise<void> {
    for (const [entry, selectedAt] of entries) {
      if (!this.isRunning) return;
      const result = await action(entry, selectedAt).then(
        (done): Result =>
          typeof done === "string" ? { entry, isDone: true, text: done } : { entry, isDone: true, ...done, isUndoable: true },
        (problem): Result => ({ entry, isDone: false, text: failureText(problem) }),
      );
      this.results.value = [...this.results.value, result];
      if (result.isDone) this.select([entry.session], false);
    }
  }
}
