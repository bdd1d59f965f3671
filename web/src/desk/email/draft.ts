/**
 * The draft of a reply, a note or a new message: everything that Send submits. Only the agent changes it. That of an
 * email is kept until the email has left, so that undo can return it.
 */

import { batch, type Signal } from "@preact/signals";
import { addressesIn, isAddress, REPLY_CC } from "../../channels/email.ts";
import { draft } from "../../conversation/index.ts";
import { type DraftFile, filesIn, keepFile, listing, sweepFiles } from "../../staff/draftFiles.ts";
import type { Step } from "../../staff/macros/steps.ts";
import { type Store, uid } from "../../transport/index.ts";
import { beside, withChoices } from "../responses/choices.ts";

/** A picture in the text. The number counts the draft's files from 1. */
const PICTURE = /!\[([^\]\n]*)\]\(file:(\d+)\)/g;

/** What the agent has changed from its default. */
interface Options {
  channel?: string;
  /** By channel. */
  to?: Record<string, string>;
  subject?: string;
  nick?: string;
  cc?: string[];
  /** The conversation's Cc when the draft began. A later email of the customer changes only the suggestions. */
  firstCc?: string[] | undefined;
  bcc?: string[];
  /** What stands in the address fields, and is no chip yet. */
  typedCc?: string | undefined;
  typedBcc?: string | undefined;
  quote?: boolean;
  signature?: boolean;
  /** The messages of a forward, as `SESSION SEQ`. */
  included?: string[];
}

/** The steps of a macro, and the text that they came with. */
interface Macro {
  steps: Step[];
  text: string;
  /** Set once that text was deleted. Only all of it brings the steps back. */
  isDeleted?: boolean;
  /** The steps that take it back, as of Send. */
  undo?: Step[] | undefined;
}

/** A macro's steps stay while the draft has this share of its text. */
const KEPT_SHARE = 1 / 3;

const lettersOf = (text: string): string => text.replace(/[^\p{L}\p{N}]/gu, "");

function isIn({ text, isDeleted }: Macro, written: string): boolean {
  const [own, all] = [lettersOf(text), lettersOf(written)];
  const found = own.match(/.{1,5}/gu)?.filter((piece) => all.includes(piece)) ?? [];
  return found.join("").length >= own.length * (isDeleted ? 1 : KEPT_SHARE);
}

export const union = (one: string[] = [], other: string[] = []): string[] => [
  ...new Map([...one, ...other].map((address) => [address.toLowerCase(), address])).values(),
];

const renumbered = (text: string, number: (old: number) => number): string =>
  text.replace(PICTURE, (_, name, old) => (number(Number(old)) ? `![${name}](file:${number(Number(old))})` : ""));

export class Draft {
  readonly scope: string;
  readonly text: Signal<string>;
  /** The file and the structured content of a standard response. */
  readonly file: Signal<string>;
  readonly content: Signal<string>;
  /** The choices that the agent offers, one per line. */
  readonly choices: Signal<string>;
  /** The `seq` of the message that it answers. */
  readonly quote: Signal<string>;
  /** The idempotency key of the last Send, followed by what it sent. */
  private readonly attempt: Signal<string>;
  private readonly listed: Signal<string>;
  private readonly chosen: Signal<string>;
  private readonly armed: Signal<string>;
  /** In the order of `parts`. A note has only text and files. */
  private readonly all: Signal<string>[];

  constructor(store: Store, scope: string, audience = "all") {
    const part = (name: string) => draft(store, `${scope}.${name}`);
    this.scope = scope;
    this.text = part(audience);
    this.listed = part(`files.${audience}`);
    this.file = part("file");
    this.content = part("content");
    this.chosen = part("email");
    this.attempt = part("attempt");
    this.choices = part("choices");
    this.quote = part("quote");
    this.armed = part("steps");
    const ofReply = [this.file, this.chosen, this.content, this.choices, this.quote, this.armed];
    this.all = [this.text, this.listed, ...(audience === "all" ? ofReply : [])];
  }

  get files(): DraftFile[] {
    return filesIn(this.listed.value);
  }

  get options(): Options {
    return JSON.parse(this.chosen.value || "{}");
  }

  get parts(): string[] {
    return this.all.map(({ value }) => value);
  }

  get isEmpty(): boolean {
    return !this.text.value.trim() && !this.file.value && this.files.length === this.deleted.length;
  }

  /** `data` is the userdata of the conversation that it answers. */
  cc(data: Readonly<Record<string, string>>): string[] {
    return this.options.cc ?? this.options.firstCc ?? addressesIn(data[REPLY_CC]).filter(isAddress);
  }

  /** The Cc and Bcc that Send submits. */
  copies(data: Readonly<Record<string, string>>): { cc: string[]; bcc: string[] } {
    const { bcc, typedCc, typedBcc } = this.options;
    return { cc: union(this.cc(data), addressesIn(typedCc)), bcc: union(bcc, addressesIn(typedBcc)) };
  }

  /** The fields of a chat message. */
  get message() {
    const [content, quote] = [beside(this.content.value, this.choices.value), Number(this.quote.value)];
    return {
      text: withChoices(this.text.value.trimEnd(), content),
      ...(content && { content }),
      ...(quote > 0 && { reply_to: quote }),
    };
  }

  /** The latest macro, even if its text is gone. */
  get macro(): Macro {
    return JSON.parse(this.armed.value || '{"steps":[],"text":""}');
  }

  /** The steps that Send takes. They come and go with their text. */
  get steps(): Step[] {
    const { macro } = this;
    return macro.steps.length && isIn(macro, this.text.value) ? macro.steps : [];
  }

  setMacro(macro: Macro): void {
    this.armed.value = macro.steps.length ? JSON.stringify(macro) : "";
  }

  /** Must follow each change of the text, so that another text that resembles the macro's does not get its steps. */
  followText(): void {
    this.setMacro({ ...this.macro, isDeleted: !this.steps.length });
  }

  /** The key of a Send whose outcome is unknown or negative, if the draft has not changed since. */
  keyOf(fields: unknown = null): string {
    const [key = "", sent] = this.attempt.value.split("\n");
    return sent === this.submitted(fields) ? key : "";
  }

  private submitted(fields: unknown): string {
    return JSON.stringify([this.parts.slice(0, 4), fields]);
  }

  /** The key outlasts a reload, so that a retry makes no second message. */
  header(fields: unknown = null): { "Idempotency-Key": string } {
    const key = this.keyOf(fields) || uid();
    this.attempt.value = `${key}\n${this.submitted(fields)}`;
    return { "Idempotency-Key": key };
  }

  change(options: Options): void {
    this.chosen.value = JSON.stringify({ ...this.options, ...options }).replace(/^{}$/, "");
  }

  addFiles(files: File[], isInline?: (file: File) => boolean): DraftFile[] {
    const added = files.map((file) => ({ ...keepFile(file), ...(isInline?.(file) && { isInline: true }) }));
    this.listed.value = listing([...this.files, ...added]);
    return added;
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
    batch(() => {
      this.listed.value = listing(this.files.filter((_, at) => at !== index));
      this.text.value = renumbered(this.text.value, (old) => (old === index + 1 ? 0 : old > index ? old - 1 : old));
    });
    void sweepFiles();
  }

  takeFiles(): DraftFile[] {
    const { files } = this;
    this.listed.value = "";
    return files;
  }

  clear(): void {
    batch(() => {
      for (const part of this.all) part.value = "";
      if (this.all.includes(this.chosen)) this.attempt.value = "";
    });
  }

  /** Moves the text and files of a later draft below its own. */
  append(later: Draft): void {
    batch(() => {
      this.text.value = [this.text.value, later.text.value].filter(Boolean).join("\n");
      this.listed.value = listing([...this.files, ...later.files]);
      later.clear();
    });
  }

  /** Puts earlier `parts` above whatever has been written since. */
  restore([text = "", listed = "", file = "", chosen = "", ...rest]: string[]): void {
    const [files, later] = [filesIn(listed), this.options];
    const earlier: Options = JSON.parse(chosen || "{}");
    const typed = (key: "typedCc" | "typedBcc") => ({
      [key]: [earlier[key], later[key]].filter(Boolean).join(", ") || undefined,
    });
    batch(() => {
      this.text.value = [text, renumbered(this.text.value, (old) => old + files.length)].filter(Boolean).join("\n");
      this.listed.value = listing([...files, ...this.files]);
      this.file.value ||= file;
      this.change({
        ...earlier,
        ...(later.cc && chosen && { cc: union(earlier.cc ?? earlier.firstCc, later.cc) }),
        ...(later.bcc && { bcc: union(earlier.bcc, later.bcc) }),
        ...typed("typedCc"),
        ...typed("typedBcc"),
      });
      for (const [at, part] of this.all.slice(4).entries()) part.value = rest[at] || part.value;
    });
  }
}
