/** The text of an email as its recipient will see it, with its files, the toolbar, the signature and the quote. */

import { effect, signal, useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ChannelCapabilities } from "../../api/index.ts";
import { isAddress } from "../../channels/email.ts";
import { fallbackOf } from "../../channels/index.ts";
import { Attach, type ConversationView, HeldFiles, Text } from "../../conversation/index.ts";
import { safeHref } from "../../conversation/text/links.ts";
import { tStaff } from "../../i18n/staff.ts";
import { choices } from "../../staff/choices.ts";
import { readFile } from "../../staff/draftFiles.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useResource } from "../../staff/requests.ts";
import { Button, SlashIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { slashQuery } from "../responses/finder.ts";
import type { Draft } from "./draft.ts";
import { tEmail } from "./i18n.ts";
import type { Editor } from "./rich/editor.ts";
import { OptionToggle, Signature } from "./Signature.tsx";
import { emailSettings, readSettings } from "./send.ts";

import "./email.css";

const TEXT_ONLY = { quick_replies: null, list: null, time: null, files: [] } as unknown as ChannelCapabilities;

/** The path of each button's icon. */
const FORMATS = [
  ["strong", "M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10H9a2.5 2.5 0 0 0 0-5"],
  ["em", "M7 3h5M4 13h5M9.5 3l-3 10"],
  ["link", "M6.5 5h-2a3 3 0 0 0 0 6h2M9.5 5h2a3 3 0 0 1 0 6h-2M5.5 8h5"],
  ["bullets", "M6 4h8M6 8h8M6 12h8M2.5 4h0M2.5 8h0M2.5 12h0"],
  ["numbers", "M7.5 4.5H14M7.5 11.5H14M2.3 3l1.2-.7v4.2M2 10c1-1.2 3-.3 2 1.2L2.2 13.5h2.3"],
] as const;

const library = signal<typeof Editor | "failed" | null>(null);
const loadLibrary = () =>
  import("./rich/editor.ts").then(
    ({ Editor }) => (library.value = Editor),
    () => (library.value = "failed"),
  );
// Only a team with a mailbox downloads it, and before the first email is opened.
effect(() => void (choices.value?.channels.some(({ kind }) => kind === "email") && !library.peek() && loadLibrary()));

interface EmailBoxProps {
  draft: Draft;
  channel: string;
  id: string;
  label: string;
  hint: string;
  /** The conversation, if it is open. It has the limits for files. */
  model?: ConversationView;
  /** Whether the email answers a conversation, which it can quote. */
  isReply?: boolean;
  isSending: boolean;
  /** Asked once the editor has loaded. */
  takesFocus?: () => boolean;
  /** The ids of a suggestion list that the editor's keys control, and of its active row. */
  list?: { id: string; row: string } | undefined;
  onKey: (key: KeyboardEvent) => void;
  onInput?: (text: string) => void;
  /** Called when a file is removed, which may be the one that was rejected. */
  onRemove?: () => void;
}

/** The page's content security policy allows `data:`, but not `blob:`. */
async function loadPicture({ files }: Draft, id: string, picture: HTMLImageElement): Promise<void> {
  const [file, reader] = [files.find((file) => file.id === id), new FileReader()];
  picture.alt = file?.name ?? "";
  reader.onload = () => (picture.src = String(reader.result));
  const bytes = file && (await readFile(file));
  if (bytes) reader.readAsDataURL(bytes);
}

/** Keeps an editor and the draft's text equal. The draft gets what the editor shows, even of a text that it was given. */
function useEditor(props: EmailBoxProps) {
  const { draft, id, label, hint, list, isSending } = props;
  const [host, latest, editor] = [useRef<HTMLDivElement>(null), useRef(props), useRef<Editor | null>(null)];
  latest.current = props;
  const changes = useSignal(0);
  const { value: Library } = library;
  useLayoutEffect(() => {
    if (!Library) void loadLibrary();
    if (typeof Library !== "function" || !host.current) return;
    const created = new Library(host.current.appendChild(document.createElement("div")), draft.text.peek(), {
      files: () => draft.files,
      onChange(markdown, isTyped) {
        draft.text.value = markdown;
        changes.value = changes.peek() + 1;
        if (isTyped) latest.current.onInput?.(markdown);
      },
      onKey: (key) => latest.current.onKey(key),
      loadPicture: (file, picture) => void loadPicture(draft, file, picture),
    });
    editor.current = created;
    draft.text.value = created.markdown;
    const unsubscribe = draft.text.subscribe((text) => text !== created.markdown && created.show(text));
    if (props.takesFocus?.()) created.view.focus();
    return () => {
      unsubscribe();
      created.view.destroy();
      created.view.dom.remove();
    };
  }, [Library, draft.text]);
  useLayoutEffect(() => {
    const attributes = {
      ...{ id, class: "text", dir: "auto", tabindex: "0", role: "textbox", "aria-multiline": "true", "aria-label": label },
      ...(!draft.text.value && { "aria-placeholder": hint }),
      ...(isSending && { "aria-readonly": "true" }),
      ...(list && { "aria-autocomplete": "list", "aria-controls": list.id, "aria-activedescendant": list.row }),
    };
    editor.current?.view.setProps({ attributes, editable: () => !isSending });
  });
  // The toolbar follows the selection.
  changes.value;
  draft.text.value;
  return { host, editor };
}

/** Belongs in a `.composer`. */
export function EmailBox(props: EmailBoxProps) {
  const { draft, channel, model, isReply, isSending, onRemove } = props;
  const { host, editor } = useEditor(props);
  const focus = () => editor.current?.view.focus();
  const isLinking = useSignal(false);
  useResource(async () => channel && readSettings(channel), channel);
  // An email has no buttons, so a standard response's choices and cards become text that can be edited.
  useLayoutEffect(() => {
    const { text, content } = draft;
    if (content.value) text.value = fallbackOf(text.value, JSON.parse(content.value), TEXT_ONLY)?.text ?? text.value;
    content.value = "";
  }, [draft.content.value]);
  const { whole, signature = "" } = emailSettings.value[channel] ?? {};
  const { files: listed, deletedPictures: deleted } = draft;
  const held = listed.map((file, at) => ({ ...file, at })).filter(({ at }) => !deleted.includes(at));
  const remove = (position: number) => {
    const file = held[position];
    if (isSending || !file) return;
    draft.removeFile(file.at);
    onRemove?.();
    focus();
  };
  const add = (files: File[], isPasted?: boolean) => {
    if (isSending) return;
    const added = draft.addFiles(files, ({ type }) => !!isPasted && !!whole && /^image\/(png|jpeg|gif|webp)$/.test(type));
    focus();
    for (const { id, isInline } of added) if (isInline) editor.current?.insertPicture(id);
  };
  const toggleLink = () => (isLinking.value = !isLinking.value);
  const link = (href: string | null) => {
    isLinking.value = false;
    if (href === null) focus();
    else editor.current?.setLink(href);
  };
  return (
    <>
      <div ref={host} class="email-text-box" />
      <ErrorLine text={library.value === "failed" ? tStaff("part.failed") : ""} />
      {whole && signature && draft.text.value && draft.options.signature !== false && (
        <div class="email-signed">
          <Text text={signature} markdown />
        </div>
      )}
      <HeldFiles files={held} onRemove={remove} />
      {isLinking.value && <LinkField href={editor.current?.link ?? ""} onDone={link} />}
      <fieldset class="row email-tools" aria-label={tEmail("tools")} disabled={isSending}>
        {FORMATS.map(([name, path]) => (
          <Button
            key={name}
            bare
            small
            iconLabel={tEmail(name)}
            aria-pressed={name === "link" ? isLinking.value || !!editor.current?.link : !!editor.current?.has(name)}
            onClick={() => (name === "link" ? toggleLink() : editor.current?.toggle(name))}
          >
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
              <path d={path} />
            </svg>
          </Button>
        ))}
        <Attach model={model} onFiles={add} small />
        <Button
          bare
          small
          icon={SlashIcon}
          iconLabel={tDesk("responses.open")}
          onClick={() => {
            if (slashQuery(draft.text.value) === null) draft.text.value += draft.text.value ? "\n/" : "/";
            focus();
          }}
        />
        <span class="grow" />
        {whole && isReply && <OptionToggle draft={draft} name="quote" />}
        {whole && <Signature draft={draft} channel={channel} signature={signature} />}
      </fieldset>
    </>
  );
}

/** `onDone` gets an empty address to remove the link, and null to leave it. */
function LinkField({ href, onDone }: { href: string; onDone: (href: string | null) => void }) {
  const field = useRef<HTMLInputElement>(null);
  const error = useSignal("");
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  const apply = () => {
    const typed = field.current?.value.trim() ?? "";
    const scheme = /^[a-z]+:(?!\d)/i.test(typed) ? "" : isAddress(typed) ? "mailto:" : "https://";
    const address = typed && /^\S+\.\S+$/.test(typed) ? safeHref(scheme + typed) : null;
    if (typed && !address) error.value = tEmail("badLink");
    else onDone(address ?? "");
  };
  return (
    <div class="row email-link">
      <input
        ref={field}
        class="field grow"
        dir="ltr"
        inputMode="url"
        aria-label={tEmail("address")}
        placeholder={tEmail("address")}
        defaultValue={href}
        onKeyDown={(key) => {
          if (key.isComposing || (key.key !== "Enter" && key.key !== "Escape")) return;
          key.preventDefault();
          if (key.key === "Enter") apply();
          else onDone(null);
        }}
      />
      <Button small onClick={apply}>
        {tEmail("apply")}
      </Button>
      <ErrorLine text={error.value} />
    </div>
  );
}
