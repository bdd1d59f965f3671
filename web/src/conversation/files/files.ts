/**
 * The files of one conversation: what is being sent, one after the other, and links to what was. A file travels under one id until it is
 * answered, so that a lost answer sends nobody a second copy.
 */

import { signal } from "@preact/signals";
import { backoff, base, call, isAgain, type Refusal, uid, wait } from "../../transport/index.ts";

export interface Limits {
  allowed: boolean;
  largest: number;
  types: string[];
}

/** A file on its way. */
export interface Sending {
  id: string;
  file: File;
  audience: string;
  /** The standard response whose file it is: the server has the bytes. */
  response?: string;
  /** Bytes that have left. */
  sent: number;
  refusal?: Refusal;
}

export interface Link {
  url: string;
  expires_at: string;
}

/** How often a file is sent again by itself to a server that answers. */
const TRIES = 4;
/** Milliseconds for which a link is reused. The server accepts it for five minutes. */
const LINK_REUSE = 240_000;

export class Files {
  readonly sending = signal<readonly Sending[]>([]);
  /** Unknown until the server has said it; nodes of an earlier release say nothing. */
  readonly limits = signal<Limits | null>(null);
  /** The current conversation that gives read access to these files; empty if the reader has direct access. */
  readonly through: string;
  private readonly path: string;
  private readonly token: () => string;
  private readonly links = new Map<number, { link: Promise<Link>; until: number }>();
  private now: { id: string; request: XMLHttpRequest } | null = null;
  private isBusy = false;

  constructor(session: string, token: () => string, through = "") {
    this.through = through;
    this.path = `v1/sessions/${session}/files`;
    this.token = token;
  }

  async ask(): Promise<void> {
    if (this.limits.value) return;
    this.limits.value = await call<Limits>("GET", this.path, { token: this.token() }).catch(() => null);
  }

  add(files: Iterable<File>, audience = "all"): void {
    const largest = this.limits.value?.largest ?? Number.POSITIVE_INFINITY;
    const more = [...files].map((file) => ({
      id: uid(),
      file,
      audience,
      sent: 0,
      // Nobody waits for gigabytes to learn that.
      ...(file.size > largest ? { refusal: { code: "file_too_large", status: 413, limit: largest } } : {}),
    }));
    this.sending.value = [...this.sending.value, ...more];
    void this.run();
  }

  addOfResponse(response: string, name: string): void {
    this.sending.value = [...this.sending.value, { id: uid(), file: new File([], name), audience: "all", response, sent: 0 }];
    void this.run();
  }

  /** Sends it no longer, or forgets that it was refused. */
  drop(id: string): void {
    if (this.now?.id === id) this.now.request.abort();
    this.sending.value = this.sending.value.filter((one) => one.id !== id);
  }

  again(id: string): void {
    // The server has said that it did not take the other.
    this.change(id, ({ refusal: _, ...one }) => ({ ...one, id: uid(), sent: 0 }));
    void this.run();
  }

  /** Where a file is, for a few minutes: asked for once for all who show it. */
  link(seq: number, isFresh = false): Promise<Link> {
    const known = this.links.get(seq);
    // The wall clock, because timers stop while the device sleeps.
    if (known && !isFresh && Date.now() < known.until) return known.link;
    const asked = call<Link>("GET", `${this.path}/${seq}${this.through && `?through=${this.through}`}`, {
      token: this.token(),
    }).then((link) => ({
      ...link,
      url: new URL(link.url.slice(1), base).href,
    }));
    asked.catch(() => this.links.delete(seq));
    this.links.set(seq, { link: asked, until: Date.now() + LINK_REUSE });
    return asked;
  }

  remove(seq: number): Promise<unknown> {
    return call("DELETE", `${this.path}/${seq}`, { token: this.token() });
  }

  private change(id: string, how: (one: Sending) => Sending): void {
    this.sending.value = this.sending.value.map((one) => (one.id === id ? how(one) : one));
  }

  private async run(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    for (let attempt = 0; ; ) {
      const next = this.sending.value.find((one) => !one.refusal);
      if (!next) break;
      const refusal = await this.post(next);
      // Without a line it waits; a server that says no each time is asked by its reader.
      const isOver = refusal?.code === "no_file_store" || (attempt >= TRIES && !!refusal?.status);
      if (refusal && isAgain(refusal.status ?? 0) && !isOver) {
        this.change(next.id, (one) => ({ ...one, sent: 0 }));
        await wait(Math.max(refusal.retry_ms ?? 0, backoff(attempt)));
        attempt += 1;
        continue;
      }
      attempt = 0;
      if (refusal) this.change(next.id, (one) => ({ ...one, refusal }));
      else this.drop(next.id);
    }
    this.isBusy = false;
  }

  /** What the server says against it. `fetch` does not tell how much has left. */
  private post({ id, file, audience, response }: Sending): Promise<Refusal | null> {
    return new Promise((done) => {
      const request = new XMLHttpRequest();
      const name = encodeURIComponent(file.name || "file");
      const to = response ? `response-files?response=${encodeURIComponent(response)}` : `files?audience=${audience}&name=${name}`;
      request.open("POST", new URL(`${to}&id=${id}`, new URL(this.path, base)));
      request.setRequestHeader("Authorization", `Bearer ${this.token()}`);
      request.setRequestHeader("Content-Type", "application/octet-stream");
      request.upload.onprogress = ({ loaded }) => this.change(id, (one) => ({ ...one, sent: loaded }));
      request.onloadend = () => {
        this.now = null;
        const { status, responseText } = request;
        done(status >= 200 && status < 300 ? null : { ...read(responseText), status });
      };
      this.now = { id, request };
      request.send(file);
    });
  }
}

function read(text: string): Refusal {
  try {
    return JSON.parse(text) as Refusal;
  } catch {
    return {};
  }
}
