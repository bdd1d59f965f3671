/** HTTP requests to the API, and their errors. */

import { backoff, base, wait } from "./base.ts";
import { clock } from "./clock.ts";

/** The fields of a refusal that pages use; all of them are in docs/reference/errors.md. */
export interface ProblemDetails {
  code?: string;
  status?: number;
  title?: string;
  detail?: string;
  field?: string;
  limit?: number;
  retry_ms?: number;
}

/** Whether the outcome is unknown or the request was throttled, so that the same write may be retried. */
export const isRetryable = (status: number): boolean => status === 0 || status === 429 || status >= 500;

/** An error response, or the lack of a response (`status` 0). */
export class Problem extends Error {
  readonly status: number;
  readonly code: string;
  readonly details: ProblemDetails;
  readonly retryAfterMs: number;

  constructor(status: number, refusal?: ProblemDetails | null, retryAfter?: string | null) {
    const message = refusal?.detail || refusal?.title;
    super(message || (status ? `the server returned HTTP ${status}` : "the server cannot be reached"));
    this.status = status;
    this.details = refusal ?? {};
    this.code = refusal?.code ?? "";
    this.retryAfterMs = Number(retryAfter) > 0 ? Number(retryAfter) * 1000 : 0;
  }

  get retryable(): boolean {
    return isRetryable(this.status);
  }
}

export interface RequestOptions {
  token?: string;
  body?: unknown;
  headers?: Record<string, string>;
  timeoutMs?: number;
}

/** Sends one request, and throws a `Problem` unless it succeeds. */
export async function call<T>(method: string, path: string, request: RequestOptions = {}): Promise<T> {
  const { token, body, headers = {}, timeoutMs = 10_000 } = request;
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
      signal: AbortSignal.timeout(timeoutMs),
    });
    text = await response.text();
  } catch {
    throw new Problem(0);
  }
  clock.sync(response.headers.get("Date"));
  const data = parse(text);
  if (response.ok) return data as T;
  throw new Problem(response.status, data as ProblemDetails | null, response.headers.get("Retry-After"));
}

/** A proxy's error page is not JSON. */
function parse(text: string): unknown {
  try {
    return text ? JSON.parse(text) : null;
  } catch {
    return null;
  }
}

/** Retries until success or a permanent error. The request must be idempotent. */
export async function withRetry<T>(request: () => Promise<T>, onRetry: (problem: Problem) => void = () => {}): Promise<T> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await request();
    } catch (problem) {
      if (!(problem instanceof Problem) || !problem.retryable) throw problem;
      onRetry(problem);
      await wait(Math.max(problem.retryAfterMs, backoff(attempt)));
    }
  }
}
