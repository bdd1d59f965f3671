/** The API's base URL, and small helpers for requests. */

const scriptUrl = import.meta.url;

/**
 * The API is beside the folder of this script, whatever prefix a proxy adds. `npm run dev` serves the pages
 * itself, and proxies /public/ and /staff/ to a running node.
 */
export const base: URL = import.meta.env.DEV
  ? new URL(location.pathname.startsWith("/chat") ? "/public/" : "/staff/", location.href)
  : new URL("..", scriptUrl);

/** 128 random bits in hexadecimal. Unlike `crypto.randomUUID`, it also works over plain HTTP. */
export function uid(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, "0")).join("");
}

/** Milliseconds before a retry: up to four seconds, with jitter so that clients do not all return at once. */
export const backoff = (attempt: number): number => 20 + Math.random() * Math.min(4000, 100 * 2 ** attempt);

export const wait = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));
