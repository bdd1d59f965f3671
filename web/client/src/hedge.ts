/** Races copies of an HTTP request against a silent one, which may have reached a hung node. */

import { Problem } from "./http.ts";

/** The silence before each copy. */
const DELAYS_MS = [1000, 2000, 2000];

/**
 * Wraps an idempotent request for `withRetry`. All attempts share the copies, so that a slow store or network
 * costs at most three extra requests.
 */
export function hedged<T>(send: () => Promise<T>, onCopy = () => {}): () => Promise<T> {
  let copies = 0;
  return () => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    return new Promise<T>((resolve, reject) => {
      const schedule = () => {
        const delay = DELAYS_MS[copies];
        if (delay) timer = setTimeout(sendCopy, delay * (1 + Math.random() / 4));
      };
      const sendCopy = () => {
        copies += 1;
        onCopy();
        send().then(resolve, (problem) => {
          // A copy may be throttled while the original still succeeds.
          if (!(problem instanceof Problem && problem.retryable)) reject(problem);
        });
        schedule();
      };
      send().then(resolve, reject);
      schedule();
    }).finally(() => clearTimeout(timer));
  };
}
