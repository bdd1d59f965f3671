/** What turns a text box into the email editor: the toolbar, the preview, files, the signature and the quote. */

import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { ChannelCapabilities } from "../../api/index.ts";
import { fallbackOf } from "../../channels/index.ts";
import { Attach, type ConversationView, Held, loadMarkdown, Text } from "../../conversation/index.ts";
import { type DraftFile, readFile } from "../../staff/draftFiles.ts";
import { callStaff } from "../../staff/me.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button, EditIcon, EyeIcon, Field, SlashIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { typedIn } from "../responses/finder.ts";
import { type Draft, PICTURE } from "./draft.ts";
import { tEmail } from "./i18n.ts";
import { readSettings, settings } from "./send.ts";

import "./email.css";

const TEXT_ONLY = { quick_replies: null, list: null, time: null, files: [] } as unknown as ChannelCapabilities;

/** Replaces the selection as typing would, so that the browser can undo it. */
function replace(box: HTMLTextAreaElement, text: string): void {
  box.focus();
  // Setting the selection ends an undo step. Otherwise the browser would undo the typing around it too.
  const endStep = () => box.setSelectionRange(box.selectionStart, box.selectionEnd);
  endStep();
  document.execCommand("insertText", false, text);
  endStep();
}

/** Markdown ignores marks beside a space, so they go inside the selection's spaces. */
const wrap = (open: string, close: string, caret?: number) => (box: HTMLTextAreaElement) => {
  const [, before = "", inner = "", after = ""] =
    /^(\s*)(.*?)(\s*)$/s.exec(box.value.slice(box.selectionStart, box.selectionEnd)) ?? [];
  replace(box, before + open + inner + close + after);
  const at = box.selectionEnd - after.length - (inner ? (caret ?? 0) : close.length);
  box.setSelectionRange(at, at);
};

const list = (mark: (index: number) => string) => (box: HTMLTextAreaElement) => {
  box.selectionStart = box.value.slice(0, box.selectionStart).lastIndexOf("\n") + 1;
  const lines = box.value.slice(box.selectionStart, box.selectionEnd).split("\n");
  replace(box, lines.map((line, at) => `${mark(at)} ${line}`).join("\n"));
};

/** The name, the icon's path and the action of each button. */
const FORMATS = [
  ["bold", "M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5", wrap("**", "**")],
  ["italic", "M7 3h5M4 13h5M9.5 3l-3 10", wrap("*", "*")],
  ["link", "M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5", wrap("[", "](https://)", 1)],
  ["bullets", "M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0", list(() => "-")],
  ["numbers", "M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3", list((at) => `${at + 1}.`)],
] as const;

interface ToolsProps {
  draft: Draft;
  channel: string;
  /** The conversation, if it is open. It has the limits for files. */
  model?: ConversationView;
  /** Whether the email answers a conversation, which it can quote. */
  isReply?: boolean;
  isSending: boolean;
  /** Called when a file is removed, which may be the one that was rejected. */
  onRemove?: () => void;
}

/** Follows the text box, inside a `.composer`. */
export function Tools({ draft, channel, model, isReply, isSending, onRemove }: ToolsProps) {
  const bar = useRef<HTMLDivElement>(null);
  const box = () => bar.current?.parentElement?.querySelector(":scope > textarea") as HTMLTextAreaElement;
  const isPreviewing = useSignal(false);
  useResource(async () => channel && readSettings(channel), channel);
  useEffect(() => void loadMarkdown(), []);
  // An email has no buttons, so a standard response's choices and cards become text that can be edited.
  useLayoutEffect(() => {
    const { text, content } = draft;
    if (content.value) text.value = fallbackOf(text.value, JSON.parse(content.value), TEXT_ONLY)?.text ?? text.value;
    content.value = "";
  }, [draft.content.value]);
  const { whole, signature = "" } = settings.value[channel] ?? {};
  const { options } = draft;
  const { files: listed, deleted } = draft;
  const held = listed.map((file, at) => ({ ...file, at })).filter(({ at }) => !deleted.includes(at));
  const remove = (position: number) => {
    const file = held[position];
    if (isSending || !file) return;
    draft.removeFile(file.at);
    onRemove?.();
    box().focus();
  };
  const add = (files: File[], isPasted?: boolean) => {
    if (isSending) return;
    const first = draft.files.length + 1;
    const isInline = ({ type }: File) => !!isPasted && !!whole && /^image\/(png|jpeg|gif|webp)$/.test(type);
    draft.addFiles(files, isInline);
    box().focus();
    for (const [at, file] of files.entries()) {
      const isMidLine = /.$/.test(box().value.slice(0, box().selectionStart));
      if (isInline(file)) replace(box(), `${isMidLine ? "\n" : ""}![${file.name.replace(/[[\]\\]/g, "")}](file:${first + at})\n`);
    }
  };
  return (
    <>
      {isPreviewing.value && <Preview draft={draft} signature={options.signature === false ? "" : signature} />}
      <Held files={held} onRemove={remove} />
      <div ref={bar} class="row email-tools">
        {FORMATS.map(([name, path, apply]) => (
          <Button key={name} bare small iconLabel={tEmail(name)} onClick={() => apply(box())}>
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
              <path d={path} />
            </svg>
          </Button>
        ))}
        <Attach model={model} onFiles={add} low />
        <Button
          bare
          small
          icon={SlashIcon}
          iconLabel={tDesk("responses.open")}
          onClick={() => {
            if (typedIn(draft.text.value) === null) draft.text.value += draft.text.value ? "\n/" : "/";
            box().focus();
          }}
        />
        <Button
          bare
          small
          icon={EyeIcon}
          aria-pressed={isPreviewing.value}
          onClick={() => (isPreviewing.value = !isPreviewing.value)}
        >
          {tEmail("preview")}
        </Button>
        <span class="grow" />
        {whole && isReply && <Choice draft={draft} name="quote" />}
        {whole && <Signature draft={draft} signature={signature} />}
      </div>
    </>
  );
}

const Choice = ({ draft, name }: { draft: Draft; name: "quote" | "signature" }) => (
  <label>
    <input
      type="checkbox"
      checked={draft.options[name] !== false}
      onChange={({ currentTarget }) => draft.change({ [name]: currentTarget.checked })}
    />
    {tEmail(name)}
  </label>
);

function Signature({ draft, signature }: { draft: Draft; signature: string }) {
  const edited = useSignal<string | null>(null);
  const { busy, error, run } = useAction();
  const save = (signature: string | null) =>
    run(async () => {
      await callStaff("PUT /v1/agents/me/signature", { body: { signature } });
      await Promise.all(Object.keys(settings.value).map(readSettings));
      edited.value = null;
    });
  return (
    <>
      {signature && <Choice draft={draft} name="signature" />}
      <Button
        bare
        small
        icon={EditIcon}
        iconLabel={signature ? tEmail("editSignature") : undefined}
        aria-expanded={edited.value !== null}
        onClick={() => (edited.value = edited.value === null ? signature : null)}
      >
        {!signature && tEmail("signature")}
      </Button>
      {edited.value !== null && (
        <div class="email-signature">
          <Field
            label={tEmail("ownSignature")}
            lines={3}
            value={edited.value}
            onInput={({ currentTarget }) => (edited.value = currentTarget.value)}
          />
          <ErrorLine text={error.value} />
          <div class="row">
            <Button small disabled={busy.value} onClick={() => save(edited.value)}>
              {tEmail("saveSignature")}
            </Button>
            <Button bare small disabled={busy.value} onClick={() => save(null)}>
              {tEmail("defaultSignature")}
            </Button>
          </div>
        </div>
      )}
    </>
  );
}

function Preview({ draft, signature }: { draft: Draft; signature: string }) {
  // The text between the pictures, and the name and number of each picture.
  const pieces = draft.text.value.split(PICTURE);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard.
    <div class="email-preview" role="group" aria-label={tEmail("preview")} tabIndex={0}>
      {pieces.map((piece, at) => {
        if (at % 3 === 0) return <Text key={at} text={piece.trim()} markdown />;
        const file = at % 3 === 2 && draft.files[Number(piece) - 1];
        return file && <Picture key={at} file={file} />;
      })}
      {signature && <Text text={signature} markdown />}
    </div>
  );
}

/** The page's content security policy allows `data:`, but not `blob:`. */
function Picture({ file }: { file: DraftFile }) {
  const url = useSignal<string>();
  useEffect(() => {
    const reader = new FileReader();
    reader.onload = () => (url.value = String(reader.result));
    void readFile(file).then((bytes) => bytes && reader.readAsDataURL(bytes));
  }, [file.id]);
  return <img src={url.value} alt={file.name} />;
}
