/** The draft of an email. It is kept until the email has left, so that undo can return it. */

import type { Signal } from "@preact/signals";
import { viewOf } from "../../channels/timeline/view.ts";
import { draft } from "../../conversation/index.ts";
import { type DraftFile, filesIn, keepFile, listing, sweepFiles } from "../../staff/draftFiles.ts";
import { type Store, uid } from "../../transport/index.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

/** A picture in the text. The number counts the draft's files from 1. */
export const PICTURE = /!\[([^\]\n]*)\]\(file:(\d+)\)/g;

/** What the agent has changed from its default. */
interface Options {
  channel?: string;
  /** By channel. */
  to?: Record<string, string>;
  subject?: string;
  cc?: string[];
  bcc?: string[];
  quote?: boolean;
  signature?: boolean;
  forward?: number[];
}

/** A sent email is the agent's first message after `after`. Undo returns it to the draft `scope`, by default the reply. */
interface Sent {
  after: number;
  scope?: string | undefined;
  parts: string[];
}

const renumbered = (text: string, number: (old: number) => number): string =>
  text.replace(PICTURE, (_, name, old) => (number(Number(old)) ? `![${name}](file:${number(Number(old))})` : ""));

export class Draft {
  readonly scope: string;
  readonly text: Signal<string>;
  /** The file and the structured content of a standard response. */
  readonly file: Signal<string>;
  readonly content: Signal<string>;
  /** The idempotency key of the last Send, followed by what it sent. */
  private readonly attempt: Signal<string>;
  private readonly listed: Signal<string>;
  private readonly chosen: Signal<string>;

  constructor(store: Store, scope: string, audience = "all") {
    const part = (name: string) => draft(store, `${scope}.${name}`);
    this.scope = scope;
    this.text = part(audience);
    this.listed = part(`files.${audience}`);
    this.file = part("file");
    this.content = part("content");
    this.chosen = part("email");
    this.attempt = part("attempt");
  }

  get files(): DraftFile[] {
    return filesIn(this.listed.value);
  }

  get options(): Options {
    return JSON.parse(this.chosen.value || "{}");
  }

  get parts(): string[] {
    return [this.text, this.listed, this.file, this.chosen].map(({ value }) => value);
  }

  /** The key of a Send whose outcome is unknown or negative, if the draft has not changed since. */
  keyOf(fields: unknown = null): string {
    const [key = "", sent] = this.attempt.value.split("\n");
    return sent === JSON.stringify([this.parts, fields]) ? key : "";
  }

  /** The key outlasts a reload, so that a retry makes no second email. */
  header(fields: unknown = null): { "Idempotency-Key": string } {
    const key = this.keyOf(fields) || uid();
    this.attempt.value = `${key}\n${JSON.stringify([this.parts, fields])}`;
    return { "Idempotency-Key": key };
  }

  change(options: Options): void {
    this.chosen.value = JSON.stringify({ ...this.options, ...options });
  }

  addFiles(files: File[], isInline?: (file: File) => boolean): void {
    const added = files.map((file) => ({ ...keepFile(file), ...(isInline?.(file) && { isInline: true }) }));
    this.listed.value = listing([...this.files, ...added]);
  }

  /** The indexes of the pasted pictures that the text no longer shows. They stay until Send, so that redo works. */
  get deleted(): number[] {
    const shown = [...this.text.value.matchAll(PICTURE)].map(([, , number]) => Number(number) - 1);
    return this.files.flatMap(({ isInline }, at) => (isInline && !shown.includes(at) ? at : []));
  }

  dropDeleted(): void {
    for (const at of this.deleted.reverse()) this.removeFile(at);
  }

  removeFile(index: number): void {
    this.listed.value = listing(this.files.filter((_, at) => at !== index));
    this.text.value = renumbered(this.text.value, (old) => (old === index + 1 ? 0 : old > index ? old - 1 : old));
    void sweepFiles();
  }

  takeFiles(): DraftFile[] {
    const { files } = this;
    this.listed.value = "";
    return files;
  }

  clear(): void {
    for (const part of [this.text, this.listed, this.file, this.chosen, this.attempt]) part.value = "";
  }

  /** Puts earlier `parts` above whatever has been written since. */
  restore([text = "", listed = "", file = "", chosen = ""]: string[]): void {
    const files = filesIn(listed);
    this.text.value = [text, renumbered(this.text.value, (old) => old + files.length)].filter(Boolean).join("\n");
    this.listed.value = listing([...files, ...this.files]);
    this.file.value ||= file;
    this.chosen.value ||= chosen;
  }
}

/** Empties the reply, which the server has stored at `seq`. */
export function replyStored(one: Conversation, seq: number): void {
  const reply = one.written("all");
  const { parts } = reply;
  reply.clear();
  one.trouble.value = "";
  keepUntilSent(one, { after: seq - 1, parts });
}

export function keepUntilSent(one: Conversation, sent: Sent): void {
  const kept = one.draft("sent");
  kept.value = JSON.stringify([...JSON.parse(kept.value || "[]"), sent]);
  settleSent(one);
}

/** Returns each canceled email to its draft, and forgets those that have left. */
export function settleSent(one: Conversation): void {
  const { model } = one;
  // The response to a Send was lost, for example in a reload.
  const key = one.draft("attempt").value && !one.isSending.value && one.written("all").keyOf();
  const stored = key && model.events.value.find(({ id }) => id === key);
  if (stored) replyStored(one, stored.seq);
  const kept = one.draft("sent");
  if (!kept.value) return;
  const { deliveries } = viewOf(model).value;
  const own = model.events.value.filter(
    ({ seq, by, by_staff }) => deliveries.has(seq) && (by_staff === one.agent || model.isMine(by)),
  );
  const waiting = (JSON.parse(kept.value) as Sent[]).filter(({ after, scope, parts }) => {
    const [first, ...later] = own.filter(({ seq }) => seq > after);
    const { status = "sending", reason } = deliveries.get(first?.seq ?? 0) ?? {};
    if (status !== "skipped" || reason !== "cancelled")
      return ["sending", "retrying"].includes(status) && !one.facts.value.isClosed;
    (scope ? new Draft(one.store, scope) : one.written("all")).restore(parts);
    one.to.value = "all";
    if (scope) one.trouble.value = tDesk("write.forwardUndone");
    // Without an envelope, each file of the email is canceled by itself.
    const files = first && "envelope" in first ? [] : later.slice(0, filesIn(parts[1] ?? "").length + (parts[2] ? 1 : 0));
    for (const { seq } of files) if (deliveries.get(seq)?.status === "sending") model.thread.post({ op: "retract", seq });
    return false;
  });
  const before = kept.value;
  kept.value = waiting.length ? JSON.stringify(waiting) : "";
  if (kept.value !== before) void sweepFiles();
}
