/** The files of one conversation: sequential uploads, and download links. */

import { signal } from "@preact/signals";
import { type Problem, type UploadOptions, uid } from "../../../client/src/index.ts";
import type { Call, FileLimits, Link, ProblemDetails } from "../../api/index.ts";
import { base } from "../../transport/base.ts";

/** Staff only: the server rejects the file if a colleague has replied since `after`. */
export type ReplyGuard = { after: number } | undefined;

export interface Upload {
  id: string;
  file: File;
  audience: string;
  /** The standard response that the file belongs to. The server already has its bytes. */
  response?: string;
  guard?: ReplyGuard;
  /** Its file in the browser's storage. */
  kept?: string;
  sentBytes: number;
  error?: ProblemDetails;
}

/** Automatic retries while the server responds with an error. */
const MAX_RETRIES = 4;
/** The server accepts a link for five minutes. */
const LINK_REUSE_MS = 240_000;

export interface FileTransport {
  /** Both listeners have the file routes; only staff may pass `through`. */
  call: Call<"staff">;
  token: () => string;
  upload: (upload: Upload, name: string, options: UploadOptions) => Promise<unknown>;
}

export class Files {
  readonly uploads = signal<readonly Upload[]>([]);
  /** Null until loaded. */
  readonly limits = signal<FileLimits | null>(null);
  /**
   * The current conversation that gives read access to these files; empty if the reader has direct access.
   */
  readonly through: string;
  private readonly session: string;
  private readonly transport: FileTransport;
  private readonly links = new Map<number, { link: Promise<Link>; until: number }>();
  private current: { id: string; request: AbortController } | null = null;

  constructor(session: string, transport: FileTransport, through = "") {
    this.through = through;
    this.session = session;
    this.transport = transport;
  }

  async loadLimits(): Promise<void> {
    if (this.limits.value) return;
    const options = { token: this.transport.token(), path: { session: this.session } };
    this.limits.value = await this.transport.call("GET /v1/sessions/{session}/files", options).catch(() => null);
  }

  add(files: Iterable<File>): void {
    this.enqueue([...files].map((file) => ({ id: uid(), file, audience: "all", sentBytes: 0 })));
  }

  enqueue(uploads: Upload[]): void {
    this.uploads.value = [...this.uploads.value, ...uploads.map((upload) => ({ ...this.checkSize(upload.file), ...upload }))];
    void this.run();
  }

  /** Rejects a file locally, so that the user need not wait for the upload to fail. */
  checkSize({ size }: { size: number }): { error?: ProblemDetails } {
    const limit = this.limits.value?.largest ?? Number.POSITIVE_INFINITY;
    return size > limit ? { error: { code: "file_too_large", status: 413, limit } } : {};
  }

  /** Cancels an upload or dismisses a rejected one. */
  cancel(id: string): void {
    if (this.current?.id === id) this.current.request.abort();
    this.uploads.value = this.uploads.value.filter((upload) => upload.id !== id);
  }

  retry(id: string): void {
    // The server rejected the old id, so this is a new upload. The user has seen any colleague's reply by now.
    this.update(id, ({ error: _, guard: __, ...upload }) => ({ ...upload, id: uid(), sentBytes: 0 }));
    void this.run();
  }

  /** A short-lived download link, cached for all components that show the file. */
  link(seq: number, isFresh = false): Promise<Link> {
    const cached = this.links.get(seq);
    // The wall clock, because timers stop while the device sleeps.
    if (cached && !isFresh && Date.now() < cached.until) return cached.link;
    const options = { token: this.transport.token(), path: { session: this.session, seq }, query: { through: this.through } };
    const pending = this.transport.call("GET /v1/sessions/{session}/files/{seq}", options).then((link) => ({
      ...link,
      url: new URL(link.url.slice(1), base).href,
    }));
    pending.catch(() => this.links.delete(seq));
    this.links.set(seq, { link: pending, until: Date.now() + LINK_REUSE_MS });
    return pending;
  }

  remove(seq: number): Promise<unknown> {
    return this.transport.call("DELETE /v1/sessions/{session}/files/{seq}", {
      token: this.transport.token(),
      path: { session: this.session, seq },
    });
  }

  private update(id: string, change: (upload: Upload) => Upload): void {
    this.uploads.value = this.uploads.value.map((upload) => (upload.id === id ? change(upload) : upload));
  }

  private async run(): Promise<void> {
    const next = this.uploads.value.find((upload) => !upload.error);
    if (this.current || !next) return;
    const [{ id, file }, request] = [next, new AbortController()];
    let retries = 0;
    const onProgress = (sent: number) => this.update(id, (upload) => ({ ...upload, sentBytes: sent }));
    // Offline, it retries indefinitely. If the server keeps failing, the user decides.
    const onRetry = (problem: Problem) => {
      if (retries++ >= MAX_RETRIES && problem.status) throw problem;
      onProgress(0);
    };
    this.current = { id, request };
    await this.transport.upload(next, file.name || "file", { signal: request.signal, onProgress, onRetry }).then(
      () => this.cancel(id),
      ({ details, status }: Problem) => this.update(id, (upload) => ({ ...upload, error: { ...details, status } })),
    );
    this.current = null;
    void this.run();
  }
}
