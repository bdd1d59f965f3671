/** A shared file: an inline picture, or a download card. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { FileNoticeEvent } from "../../api/index.ts";
import { fullTime, isolate, size, t, time } from "../../i18n/index.ts";
import { Avatar, Button, DownloadIcon, EyeOffIcon, FileIcon, MoreIcon } from "../../ui/index.tsx";
import type { ConversationView } from "../model.ts";
import { Author } from "../timeline/Author.tsx";
import { Receipt } from "../timeline/Message.tsx";

/** The types that the server allows inline. */
const INLINE_TYPES = ["image/png", "image/jpeg", "image/gif", "image/webp"];

interface SharedFileProps {
  event: FileNoticeEvent;
  model: ConversationView;
  /** Whether it has been deleted. */
  isGone: boolean;
  /** The label of an internal message; null if the customer sees it. */
  whisper: string | null;
  /** Name and role of the sender, on staff pages. */
  author: string | undefined;
  /** Staff may delete anyone's file. */
  isStaff: boolean;
  /** Shown below the file's name, such as a player. */
  children?: ComponentChildren;
}

export function SharedFile({ event, model, isGone, whisper, author, isStaff, children }: SharedFileProps) {
  const { name, bytes, mime, seq, by, at } = event;
  const isMine = model.isMine(by);
  const failed = useSignal(false);
  const open = () =>
    model.files?.link(seq, true).then(
      ({ url }) => {
        failed.value = false;
        location.assign(`${url}?download=1`);
      },
      () => (failed.value = true),
    );
  const isPicture = INLINE_TYPES.includes(mime) && !!model.files && !failed.value;
  return (
    <div
      class={`message shared last ${whisper ? "whisper" : isMine ? "mine" : `theirs ${model.party(by)?.role ?? ""}`}`}
      data-seq={seq}
      data-id={event.id}
    >
      {whisper && <EyeOffIcon />}
      {!whisper && !isMine && <Avatar name={model.party(by)?.nick ?? ""} highlighted />}
      <div class={`what ${isPicture && !isGone ? "picture" : "file"}`}>
        {whisper ? <b>{whisper}</b> : <Author label={author} by={by} model={model} />}
        {isGone ? (
          <p class="soft">{t("file.gone", { file: isolate(name) })}</p>
        ) : isPicture ? (
          <Picture seq={seq} name={name} model={model} onError={() => (failed.value = true)} />
        ) : (
          <button type="button" class="open" onClick={open} disabled={!model.files}>
            <FileIcon size="large" />
            <span class="cut" dir="auto">
              {name}
            </span>
            <span class="soft">{size(bytes)}</span>
            {model.files && <DownloadIcon />}
            {model.files && <span class="unseen">{t("file.save")}</span>}
          </button>
        )}
        {children}
        {failed.value && !isGone && <p class="trouble">{t("file.trouble")}</p>}
      </div>
      <span class="at">
        {isMine && !whisper && !isGone && <Receipt seq={seq} model={model} />}
        <time dateTime={at} title={fullTime(at)}>
          {time(at)}
        </time>
        {!isGone && model.files?.through === "" && (isMine || isStaff) && <Options seq={seq} name={name} model={model} />}
      </span>
    </div>
  );
}

function Picture({ seq, name, model, onError }: { seq: number; name: string; model: ConversationView; onError: () => void }) {
  const url = useSignal("");
  const tries = useSignal(0);
  const load = (isFresh: boolean) => model.files?.link(seq, isFresh).then((link) => (url.value = link.url), onError);
  useEffect(() => void load(false), [seq]);
  // Links expire, so every click fetches a new one. The tab opens first: browsers allow that only during the
  // click.
  const open = (click: MouseEvent) => {
    if (click.button > 1) return;
    click.preventDefault();
    const tab = window.open("about:blank");
    if (tab) tab.opener = null;
    model.files?.link(seq, true).then(
      (link) => (tab ? tab.location.replace(link.url) : location.assign(`${link.url}?download=1`)),
      () => {
        tab?.close();
        onError();
      },
    );
  };
  // The context menu and dragging use the address in the page. If this fails, the picture stays as it is.
  const refresh = () =>
    model.files?.link(seq).then(
      (link) => (url.value = link.url),
      () => {},
    );
  return (
    <a
      href={url.value || undefined}
      target="_blank"
      rel="noopener noreferrer"
      onClick={open}
      onAuxClick={open}
      onPointerEnter={refresh}
      onFocus={refresh}
      aria-label={t("file.open", { file: isolate(name) })}
    >
      <img
        src={url.value || undefined}
        alt={name}
        onLoad={() => (tries.value = 0)}
        onError={() => {
          // The link may have expired.
          if (!url.value) return;
          tries.value += 1;
          if (tries.value > 1) onError();
          else void load(true);
        }}
      />
    </a>
  );
}

/** The file's menu. Deletion is permanent, so it is behind it; a cross-origin frame cannot open a confirmation dialog. */
function Options({ seq, name, model }: { seq: number; name: string; model: ConversationView }) {
  const isOpen = useSignal(false);
  const close = () => (isOpen.value = false);
  return (
    <>
      <Button
        bare
        small
        iconLabel={t("file.options", { file: isolate(name) })}
        icon={MoreIcon}
        aria-expanded={isOpen.value}
        onClick={() => (isOpen.value = !isOpen.value)}
      />
      {isOpen.value && (
        <Button small class="delete" onClick={() => model.files?.remove(seq).catch(close)}>
          {t("file.sure")}
        </Button>
      )}
    </>
  );
}
