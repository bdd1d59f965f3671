/** Requests of the API, and what the server says instead of yes. */

import { backoff, base, wait } from "./base.ts";
import { clock } from "./clock.ts";

/** The fields of a refusal that pages use; all of them are in docs/reference/errors.md. */
export interface Refusal {
  code?: string;
  status?: number;
  title?: string;
  detail?: string;
  field?: string;
  limit?: number;
  retry_ms?: number;
}

/** Whether the outcome is unknown or the time was wrong, so that the same write may be repeated. */
export const isAgain = (status: number): boolean => status === 0 || status === 429 || status >= 500;

/** What the server said instead of yes, or that it said nothing (`status` 0). */
export class Problem extends Error {
  readonly status: number;
  readonly code: string;
  readonly refusal: Refusal;
  /** Milliseconds that the server asks us to wait. */
  readonly retry: number;

  constructor(status: number, refusal?: Refusal | null, retryAfter?: string | null) {
    const said = refusal?.detail || refusal?.title;
    super(said || (status ? `the server returned HTTP ${status}` : "the server cannot be reached"));
    this.status = status;
    this.refusal = refusal ?? {};
    this.code = refusal?.code ?? "";
    this.retry = Number(retryAfter) > 0 ? Number(retryAfter) * 1000 : 0;
  }

  /** Whether the same write may be repeated. */
  get again(): boolean {
    return isAgain(this.status);
  }
}

export interface Request {
  token?: string;
  body?: unknown;
  headers?: Record<string, string>;
  /** Milliseconds until the answer is given up. */
  limit?: number;
}

/** One request. Throws a `Problem` for everything but success. */
export async function call<T>(method: string, path: string, request: Request = {}): Promise<T> {
  const { token, body, headers = {}, limit = 10_000 } = request;
  let response: Response;
  let text: string;
  try {
    response = await fetch(new URL(path, base), {
      method,
      headers: {
        ...(body === undefined ? {} : { "Content-Type": "application/json" }),
        ...(token ? { Authorization: `Bearer ${token}` } : {}),
        ...headers,
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(limit),
    });
    text = await response.text();
  } catch {
    throw new Problem(0);
  }
  clock.note(response.headers.get("Date"));
  const data = parse(text);
  if (response.ok) return data as T;
  throw new Problem(response.status, data as Refusal | null, response.headers.get("Retry-After"));
}

/** An intermediary's error page is no JSON. */
function parse(text: string): unknown {
  try {
    return text ? JSON.parse(text) : null;
  } catch {
    return null;
  }
}

/** Repeats `ask` until it succeeds or is refused for good. Only for requests that carry an id or change nothing. */
export async function untilAnswered<T>(ask: () => Promise<T>, onWait: (problem: Problem) => void = () => {}): Promise<T> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await ask();
    } catch (problem) {
      if (!(problem instanceof Problem) || !problem.again) throw problem;
      onWait(problem);
      await wait(Math.max(problem.retry, backoff(attempt)));
    }
  }
}
