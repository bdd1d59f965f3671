/** Small helpers for requests. */

export type RandomSource = { getRandomValues(bytes: Uint8Array): Uint8Array };

/** 128 random bits in hexadecimal. Unlike `crypto.randomUUID`, it also works over plain HTTP. */
export function uid(source: RandomSource = crypto): string {
  return Array.from(source.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, "0")).join("");
}

/** Milliseconds before a retry: up to four seconds, with jitter so that clients do not all return at once. */
export const backoff = (attempt: number): number => 20 + Math.random() * Math.min(4000, 100 * 2 ** attempt);

export const wait = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

/** Listens to events of the page, if there is one. Returns the function that stops it. */
export function listen(events: string[], listener: () => void): () => void {
  for (const event of events) globalThis.addEventListener?.(event, listener, true);
  return () => {
    for (const event of events) globalThis.removeEventListener?.(event, listener, true);
  };
}
