/** HTTP requests to the API, and their errors. */

import type { Call, ErrorCode, ProblemDetails } from "../../src/api/index.ts";
import { backoff, type RandomSource, uid, wait } from "./base.ts";
import { Clock } from "./clock.ts";

/** Whether the outcome is unknown or the request was throttled, so that the same write may be retried. */
export const isRetryable = (status: number): boolean => status === 0 || status === 429 || status >= 500;

/** An error response, or the lack of a response (`status` 0). */
export class Problem extends Error {
  readonly status: number;
  readonly code: ErrorCode | undefined;
  readonly details: ProblemDetails;
  readonly retryAfterMs: number;

  constructor(status: number, details?: ProblemDetails | null, retryAfter?: string | null) {
    const message = details?.detail || details?.title;
    super(message || (status ? `the server returned HTTP ${status}` : "the server cannot be reached"));
    this.status = status;
    this.details = details ?? {};
    this.code = details?.code;
    this.retryAfterMs = Number(retryAfter) > 0 ? Number(retryAfter) * 1000 : 0;
  }

  get retryable(): boolean {
    return isRetryable(this.status);
  }
}

type Values = Record<string, string | number | boolean | null | undefined>;

export interface UploadOptions {
  /** Receives the number of bytes sent, where the platform has `XMLHttpRequest`. */
  onProgress?: (sent: number) => void;
  /** Called before each retry. It may throw to give up. */
  onRetry?: (problem: Problem) => void;
  /** Cancels the upload. */
  signal?: AbortSignal;
}

/** An upload is retried after this time without progress. */
const UPLOAD_TIMEOUT_MS = 600_000;

export interface RequestOptions extends Omit<UploadOptions, "onRetry"> {
  token?: string;
  /** Fills the `{placeholders}` of the route. */
  path?: Values;
  /** Absent and empty values are omitted. */
  query?: Values;
  header?: Record<string, string>;
  body?: unknown;
  /** Sent as it is, in place of `body`. */
  file?: Blob;
  timeoutMs?: number;
  /** Completes the request even if the page is left. */
  keepalive?: boolean;
}

/** Spaces become `%20`, because the server reads a plus as a plus in most parameters. */
function pathOf(template: string, { path = {}, query = {} }: RequestOptions): string {
  const given = Object.entries(query).filter(([, value]) => (value ?? "") !== "");
  const search = given.map((pair) => pair.map((part) => encodeURIComponent(part ?? "")).join("=")).join("&");
  return template.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(path[name] ?? "")) + (search && `?${search}`);
}

export interface NetworkOptions {
  /** The public listener, or several nodes of one installation, which are tried in turn. */
  urls: readonly string[];
  /** These three default to the globals of the same name. */
  fetch?: typeof fetch;
  WebSocket?: new (url: string, protocols: string[]) => object;
  crypto?: RandomSource;
  /** Whether the customer cannot see the conversation now. They are then notified of its messages, although it is connected. */
  isBackground?: () => boolean;
}

/** What the requests and sockets of one client share. */
export class Network {
  readonly options: NetworkOptions;
  readonly clock = new Clock();
  /** Selects the URL. It grows when one fails. */
  turn = 0;
  /** Whether the app is in the foreground. Until it is set, the page's visibility counts. */
  isActive: boolean | undefined;

  constructor(options: NetworkOptions) {
    this.options = options;
  }

  readonly uid = (): string => uid(this.options.crypto);

  /** Joins strings, because React Native's `URL` is incomplete. */
  url(path: string): string {
    const { urls } = this.options;
    return urls[this.turn % urls.length]?.replace(/\/$/, "") + path;
  }

  /** Sends one request, and throws a `Problem` unless it succeeds. Prefer the typed `call` and `callStaff`. */
  readonly request = async (route: string, options: RequestOptions = {}): Promise<unknown> => {
    const { turn } = this;
    const { token, body, header, keepalive, signal, onProgress, timeoutMs = 10_000 } = options;
    const [method, template = ""] = route.split(" ");
    let response: Reply | undefined;
    let text: string;
    // `AbortSignal.timeout` needs Safari 16.
    const timeout = new AbortController();
    const abort = () => timeout.abort();
    let timer = setTimeout(abort, timeoutMs);
    const progress = (sent: number) => {
      clearTimeout(timer);
      timer = setTimeout(abort, timeoutMs);
      onProgress?.(sent);
    };
    const send = this.options.fetch ?? (onProgress && globalThis.XMLHttpRequest ? withProgress(progress) : fetch);
    signal?.addEventListener("abort", abort);
    try {
      response = await send(this.url(pathOf(template, options)), {
        method,
        headers: {
          ...(body === undefined ? {} : { "Content-Type": "application/json" }),
          ...(token ? { Authorization: `Bearer ${token}` } : {}),
          ...header,
        },
        body: options.file ?? JSON.stringify(body),
        signal: timeout.signal,
        keepalive,
      });
      text = await response.text();
    } catch {
      throw new Problem(0);
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
      if (turn === this.turn && !(response && response.status < 500)) this.turn += 1;
    }
    this.clock.sync(response.headers.get("Date"));
    const data = parse(text);
    if (response.ok) return data;
    throw new Problem(response.status, data as ProblemDetails | null, response.headers.get("Retry-After"));
  };

  /** Calls a route of the public listener. */
  readonly call = this.request as Call<"public">;

  /** Retries under one id. `options` is evaluated for each attempt, because tokens are renewed. */
  upload(route: string, options: () => RequestOptions, { onRetry, ...more }: UploadOptions): Promise<unknown> {
    const fixed = { ...more, header: { "Content-Type": "application/octet-stream" }, timeoutMs: UPLOAD_TIMEOUT_MS };
    const query = { id: this.uid(), ...options().query };
    return withRetry(
      () => (more.signal?.aborted ? cancel() : this.request(route, { ...options(), ...fixed, query })),
      (problem) => {
        if (problem.code === "no_file_store") throw problem;
        onRetry?.(problem);
      },
    );
  }
}

export function cancel(): never {
  throw Object.assign(new Error("Holdfast: canceled"), { name: "AbortError" });
}

type Reply = Pick<Response, "ok" | "status" | "text"> & { headers: Pick<Headers, "get"> };

/** A replacement for `fetch`, which reports no upload progress. */
const withProgress = (onProgress: (sent: number) => void) => (url: string, init: RequestInit) =>
  new Promise<Reply>((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open(init.method ?? "", url);
    for (const header of Object.entries(init.headers ?? {})) request.setRequestHeader(...header);
    init.signal?.addEventListener("abort", () => request.abort());
    request.upload.onprogress = ({ loaded }) => onProgress(loaded);
    request.onerror = request.onabort = reject;
    request.onload = () => {
      const { status, responseText } = request;
      resolve({
        status,
        ok: status < 300,
        text: async () => responseText,
        headers: { get: (name) => request.getResponseHeader(name) },
      });
    };
    request.send(init.body as Blob);
  });

/** A proxy's error page is not JSON. */
function parse(text: string): unknown {
  try {
    return text ? JSON.parse(text) : null;
  } catch {
    return null;
  }
}

/** Retries until success or a permanent error. The request must be idempotent. */
export async function withRetry<T>(send: () => Promise<T>, onRetry: (problem: Problem) => void = () => {}): Promise<T> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await send();
    } catch (problem) {
      if (!(problem instanceof Problem) || !problem.retryable) throw problem;
      onRetry(problem);
      await wait(Math.max(problem.retryAfterMs, backoff(attempt)));
    }
  }
}
