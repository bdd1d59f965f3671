/**
 * The draft of a reply, a note or a new message: everything that Send submits. Only the agent changes it. That of an
 * email is kept until the email has left, so that undo can return it.
 */

import { batch, type Signal } from "@preact/signals";
import { addressesIn, isAddress, REPLY_CC } from "../../channels/email.ts";
import { draft } from "../../conversation/index.ts";
import { type DraftFile, keepFile, parseFiles, serializeFiles, sweepFiles } from "../../staff/draftFiles.ts";
import type { Step } from "../../staff/macros/steps.ts";
import { type Store, uid } from "../../transport/index.ts";
import { buildContent, withChoices } from "../responses/choices.ts";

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
const KEPT_SHARE_MIN = 1 / 3;

const lettersOf = (text: string): string => text.replace(/[^\p{L}\p{N}]/gu, "");

function hasMacroText({ text, isDeleted }: Macro, written: string): boolean {
  const [own, all] = [lettersOf(text), lettersOf(written)];
  const found = own.match(/.{1,5}/gu)?.filter((piece) => all.includes(piece)) ?? [];
  return found.join("").length >= own.length * (isDeleted ? 1 : KEPT_SHARE_MIN);
}

export const unionAddresses = (one: string[] = [], other: string[] = []): string[] => [
  ...new Map([...one, ...other].map((address) => [address.toLowerCase(), address])).values(),
];

const renumberPictures = (text: string, number: (old: number) => number): string =>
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
  private readonly filesJson: Signal<string>;
  private readonly optionsJson: Signal<string>;
  private readonly macroJson: Signal<string>;
  /** In the order of `parts`. A note has only text and files. */
  private readonly partSignals: Signal<string>[];

  constructor(store: Store, scope: string, audience = "all") {
    const part = (name: string) => draft(store, `${scope}.${name}`);
    this.scope = scope;
    this.text = part(audience);
    this.filesJson = part(`files.${audience}`);
    this.file = part("file");
    this.content = part("content");
    this.optionsJson = part("email");
    this.attempt = part("attempt");
    this.choices = part("choices");
    this.quote = part("quote");
    this.macroJson = part("steps");
    const ofReply = [this.file, this.optionsJson, this.content, this.choices, this.quote, this.macroJson];
    this.partSignals = [this.text, this.filesJson, ...(audience === "all" ? ofReply : [])];
  }

  get files(): DraftFile[] {
    return parseFiles(this.filesJson.value);
  }

  get options(): Options {
    return JSON.parse(this.optionsJson.value || "{}");
  }

  get parts(): string[] {
    return this.partSignals.map(({ value }) => value);
  }

  get isEmpty(): boolean {
    return !this.text.value.trim() && !this.file.value && this.files.length === this.deletedPictures.length;
  }

  /** `data` is the userdata of the conversation that it answers. */
  cc(data: Readonly<Record<string, string>>): string[] {
    return this.options.cc ?? this.options.firstCc ?? addressesIn(data[REPLY_CC]).filter(isAddress);
  }

  /** The Cc and Bcc that Send submits. */
  copies(data: Readonly<Record<string, string>>): { cc: string[]; bcc: string[] } {
    const { bcc, typedCc, typedBcc } = this.options;
    return { cc: unionAddresses(this.cc(data), addressesIn(typedCc)), bcc: unionAddresses(bcc, addressesIn(typedBcc)) };
  }

  /** The fields of a chat message. */
  get message() {
    const [content, quote] = [buildContent(this.content.value, this.choices.value), Number(this.quote.value)];
    return {
      text: withChoices(this.text.value.trimEnd(), content),
      ...(content && { content }),
      ...(quote > 0 && { reply_to: quote }),
    };
  }

  /** The latest macro, even if its text is gone. */
  get macro(): Macro {
    return JSON.parse(this.macroJson.value || '{"steps":[],"text":""}');
  }

  /** The steps that Send takes. They come and go with their text. */
  get steps(): Step[] {
    const { macro } = this;
    return macro.steps.length && hasMacroText(macro, this.text.value) ? macro.steps : [];
  }

  setMacro(macro: Macro): void {
    this.macroJson.value = macro.steps.length ? JSON.stringify(macro) : "";
  }

  /** Must follow each change of the text, so that another text that resembles the macro's does not get its steps. */
  followText(): void {
    this.setMacro({ ...this.macro, isDeleted: !this.steps.length });
  }

  /** The key of a Send whose outcome is unknown or negative, if the draft has not changed since. */
  pendingKey(fields: unknown = null): string {
    const [key = "", sent] = this.attempt.value.split("\n");
    return sent === this.submitted(fields) ? key : "";
  }

  private submitted(fields: unknown): string {
    return JSON.stringify([this.parts.slice(0, 4), fields]);
  }

  /** The key outlasts a reload, so that a retry makes no second message. */
  idempotencyHeader(fields: unknown = null): { "Idempotency-Key": string } {
    const key = this.pendingKey(fields) || uid();
    this.attempt.value = `${key}\n${this.submitted(fields)}`;
    return { "Idempotency-Key": key };
  }

  change(options: Options): void {
    this.optionsJson.value = JSON.stringify({ ...this.options, ...options }).replace(/^{}$/, "");
  }

  addFiles(files: File[], isInline?: (file: File) => boolean): DraftFile[] {
    const added = files.map((file) => ({ ...keepFile(file), ...(isInline?.(file) && { isInline: true }) }));
    this.filesJson.value = serializeFiles([...this.files, ...added]);
    return added;
  }

  /** The indexes of the pasted pictures that the text no longer shows. They stay until Send, so that redo works. */
  get deletedPictures(): number[] {
    const shown = [...this.text.value.matchAll(PICTURE)].map(([, , number]) => Number(number) - 1);
    return this.files.flatMap(({ isInline }, at) => (isInline && !shown.includes(at) ? at : []));
  }

  dropDeleted(): void {
    for (const at of this.deletedPictures.reverse()) this.removeFile(at);
  }

  removeFile(index: number): void {
    batch(() => {
      this.filesJson.value = serializeFiles(this.files.filter((_, at) => at !== index));
      this.text.value = renumberPictures(this.text.value, (old) => (old === index + 1 ? 0 : old > index ? old - 1 : old));
    });
    void sweepFiles();
  }

  takeFiles(): DraftFile[] {
    const { files } = this;
    this.filesJson.value = "";
    return files;
  }

  clear(): void {
    batch(() => {
      for (const part of this.partSignals) part.value = "";
      if (this.partSignals.includes(this.optionsJson)) this.attempt.value = "";
    });
  }

  /** Moves the text and files of a later draft below its own. */
  append(later: Draft): void {
    batch(() => {
      this.text.value = [this.text.value, later.text.value].filter(Boolean).join("\n");
      this.filesJson.value = serializeFiles([...this.files, ...later.files]);
      later.clear();
    });
  }

  /** Puts earlier `parts` above whatever has been written since. */
  restore([text = "", listed = "", file = "", chosen = "", ...rest]: string[]): void {
    const [files, later] = [parseFiles(listed), this.options];
    const earlier: Options = JSON.parse(chosen || "{}");
    const typed = (key: "typedCc" | "typedBcc") => ({
      [key]: [earlier[key], later[key]].filter(Boolean).join(", ") || undefined,
    });
    batch(() => {
      this.text.value = [text, renumberPictures(this.text.value, (old) => old + files.length)].filter(Boolean).join("\n");
      this.filesJson.value = serializeFiles([...files, ...this.files]);
      this.file.value ||= file;
      this.change({
        ...earlier,
        ...(later.cc && chosen && { cc: unionAddresses(earlier.cc ?? earlier.firstCc, later.cc) }),
        ...(later.bcc && { bcc: unionAddresses(earlier.bcc, later.bcc) }),
        ...typed("typedCc"),
        ...typed("typedBcc"),
      });
      for (const [at, part] of this.partSignals.slice(4).entries()) part.value = rest[at] || part.value;
    });
  }
}
