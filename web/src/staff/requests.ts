/** Reads and writes over HTTP, as state that a component can render. */

import { signal, useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { staffErrorText } from "../i18n/staff/errors.ts";
import { backoff, Problem, wait } from "../transport/index.ts";

export const problemText = (problem: unknown, explain = staffErrorText): string =>
  problem instanceof Problem ? explain(problem.details) : String(problem);

/** The latest result of a read. It keeps its value during a reload, and retries temporary errors. */
export class Resource<T> {
  readonly data = signal<T | null>(null);
  /** The permanent error of the last read. */
  readonly problem = signal<Problem | null>(null);
  private readonly read: () => Promise<T>;
  /** Only the newest read may publish its result. */
  private generation = 0;

  constructor(read: () => Promise<T>) {
    this.read = read;
  }

  async load(): Promise<void> {
    this.generation += 1;
    const { generation } = this;
    for (let attempt = 0; generation === this.generation; attempt += 1) {
      try {
        const data = await this.read();
        if (generation !== this.generation) return;
        this.data.value = data;
        this.problem.value = null;
        return;
      } catch (problem) {
        if (!(problem instanceof Problem)) throw problem;
        if (!problem.retryable) {
          if (generation === this.generation) this.problem.value = problem;
          return;
        }
        await wait(Math.max(problem.retryAfterMs, backoff(attempt)));
      }
    }
  }

  /** Stops retrying, and ignores a response that is under way. */
  cancel(): void {
    this.generation += 1;
  }
}

/** Reads while the component is mounted. A new `key` discards the data; a new `revision` reloads it. */
export function useResource<T>(read: () => Promise<T>, key: string, revision: unknown = null): Resource<T> {
  const resource = useMemo(() => new Resource(read), [key]);
  useEffect(() => {
    void resource.load();
    return () => resource.cancel();
  }, [resource, revision]);
  return resource;
}

/** One write at a time, with its error text. `run` resolves to whether the write succeeded. */
export function useAction(explain = staffErrorText) {
  const busy = useSignal(false);
  const error = useSignal("");
  const run = async (write: () => Promise<unknown>): Promise<boolean> => {
    if (busy.peek()) return false;
    busy.value = true;
    error.value = "";
    try {
      await write();
      return true;
    } catch (problem) {
      error.value = problemText(problem, explain);
      return false;
    } finally {
      busy.value = false;
    }
  };
  return { busy, error, run };
}
