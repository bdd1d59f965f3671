/** Where the node's API is, and the small tools that every connection needs. */

const here = import.meta.url;

/**
 * The API lies next to the folder that this script was served from, whatever path a proxy puts before it. `npm run dev` serves the
 * pages itself and hands on what begins with /public/ or /staff/ to the listeners of a running node.
 */
export const base: URL = import.meta.env.DEV
  ? new URL(location.pathname.startsWith("/chat") ? "/public/" : "/staff/", location.href)
  : new URL("..", here);

/** 128 random bits in hexadecimal; works on plain http too, where `crypto.randomUUID` does not exist. */
export function uid(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, "0")).join("");
}

/** Milliseconds to wait before attempt n: grows to four seconds, with jitter so that a crowd does not return at once. */
export const backoff = (attempt: number): number => 20 + Math.random() * Math.min(4000, 100 * 2 ** attempt);

export const wait = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));
