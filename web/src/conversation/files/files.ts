/**
 * The files of one conversation: sequential uploads, and download links. An upload keeps its id across
 * retries, so a lost response creates no duplicate.
 */

import { signal } from "@preact/signals";
import type { Call, FileLimits, Link, ProblemDetails } from "../../api/index.ts";
import { backoff, base, isRetryable, request, uid, wait } from "../../transport/index.ts";

export interface Upload {
  id: string;
  file: File;
  audience: string;
  /** The standard response that the file belongs to. The server already has its bytes. */
  response?: string;
  /** Bytes uploaded. */
  sent: number;
  error?: ProblemDetails;
}

/** Automatic retries while the server responds with an error. */
const MAX_RETRIES = 4;
/** The server accepts a link for five minutes. */
const LINK_REUSE_MS = 240_000;

/** Both listeners have the file routes; only staff may pass `through`. */
const call = request as Call<"staff">;

export class Files {
  readonly uploads = signal<readonly Upload[]>([]);
  /** Null until loaded. Nodes of an earlier release do not report limits. */
  readonly limits = signal<FileLimits | null>(null);
  /**
   * The current conversation that gives read access to these files; empty if the reader has direct access.
   */
  readonly through: string;
  private readonly session: string;
  private readonly token: () => string;
  private readonly links = new Map<number, { link: Promise<Link>; until: number }>();
  private current: { id: string; request: XMLHttpRequest } | null = null;
  private isBusy = false;

  constructor(session: string, token: () => string, through = "") {
    this.through = through;
    this.session = session;
    this.token = token;
  }

  async loadLimits(): Promise<void> {
    if (this.limits.value) return;
    const options = { token: this.token(), path: { session: this.session } };
    this.limits.value = await call("GET /v1/sessions/{session}/files", options).catch(() => null);
  }

  add(files: Iterable<File>, audience = "all"): void {
    const largest = this.limits.value?.largest ?? Number.POSITIVE_INFINITY;
    const more = [...files].map((file) => ({
      id: uid(),
      file,
      audience,
      sent: 0,
      // Rejected locally, so that the user need not wait for the upload to fail.
      ...(file.size > largest ? { error: { code: "file_too_large" as const, status: 413, limit: largest } } : {}),
    }));
    this.uploads.value = [...this.uploads.value, ...more];
    void this.run();
  }

  addFromResponse(response: string, name: string): void {
    this.uploads.value = [...this.uploads.value, { id: uid(), file: new File([], name), audience: "all", response, sent: 0 }];
    void this.run();
  }

  /** Cancels an upload or dismisses a rejected one. */
  cancel(id: string): void {
    if (this.current?.id === id) this.current.request.abort();
    this.uploads.value = this.uploads.value.filter((upload) => upload.id !== id);
  }

  retry(id: string): void {
    // The server rejected the old id, so this is a new upload.
    this.update(id, ({ error: _, ...one }) => ({ ...one, id: uid(), sent: 0 }));
    void this.run();
  }

  /** A short-lived download link, cached for all components that show the file. */
  link(seq: number, isFresh = false): Promise<Link> {
    const cached = this.links.get(seq);
    // The wall clock, because timers stop while the device sleeps.
    if (cached && !isFresh && Date.now() < cached.until) return cached.link;
    const options = { token: this.token(), path: { session: this.session, seq }, query: { through: this.through } };
    const pending = call("GET /v1/sessions/{session}/files/{seq}", options).then((link) => ({
      ...link,
      url: new URL(link.url.slice(1), base).href,
    }));
    pending.catch(() => this.links.delete(seq));
    this.links.set(seq, { link: pending, until: Date.now() + LINK_REUSE_MS });
    return pending;
  }

  remove(seq: number): Promise<unknown> {
    return call("DELETE /v1/sessions/{session}/files/{seq}", { token: this.token(), path: { session: this.session, seq } });
  }

  private update(id: string, change: (upload: Upload) => Upload): void {
    this.uploads.value = this.uploads.value.map((upload) => (upload.id === id ? change(upload) : upload));
  }

  private async run(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    for (let attempt = 0; ; ) {
      const next = this.uploads.value.find((upload) => !upload.error);
      if (!next) break;
      const error = await this.post(next);
      // Offline, it retries indefinitely. If the server keeps failing, the user decides.
      const givesUp = error?.code === "no_file_store" || (attempt >= MAX_RETRIES && !!error?.status);
      if (error && isRetryable(error.status ?? 0) && !givesUp) {
        this.update(next.id, (upload) => ({ ...upload, sent: 0 }));
        await wait(Math.max(error.retry_ms ?? 0, backoff(attempt)));
        attempt += 1;
        continue;
      }
      attempt = 0;
      if (error) this.update(next.id, (upload) => ({ ...upload, error }));
      else this.cancel(next.id);
    }
    this.isBusy = false;
  }

  /** Resolves to the error, if any. Uses XMLHttpRequest because `fetch` reports no upload progress. */
  private post({ id, file, audience, response }: Upload): Promise<ProblemDetails | null> {
    return new Promise((done) => {
      const request = new XMLHttpRequest();
      const name = encodeURIComponent(file.name || "file");
      const to = response ? `response-files?response=${encodeURIComponent(response)}` : `files?audience=${audience}&name=${name}`;
      request.open("POST", new URL(`v1/sessions/${this.session}/${to}&id=${id}`, base));
      request.setRequestHeader("Authorization", `Bearer ${this.token()}`);
      request.setRequestHeader("Content-Type", "application/octet-stream");
      request.upload.onprogress = ({ loaded }) => this.update(id, (upload) => ({ ...upload, sent: loaded }));
      request.onloadend = () => {
        this.current = null;
        const { status, responseText } = request;
        done(status >= 200 && status < 300 ? null : { ...parseProblem(responseText), status });
      };
      this.current = { id, request };
      request.send(file);
    });
  }
}

function parseProblem(text: string): ProblemDetails {
  try {
    return JSON.parse(text) as ProblemDetails;
  } catch {
    return {};
  }
}
