/** A file that somebody has sent: a picture in its place, anything else as a card that saves it. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { fullTime, isolate, say, size, time } from "../../i18n/index.ts";
import type { EventOf } from "../../transport/index.ts";
import { Button, CloseIcon, DownloadIcon, Face, FileIcon, HushIcon } from "../../ui/index.tsx";
import type { Talk } from "../model.ts";
import { Author } from "../timeline/Author.tsx";

/** What the server lets a page show in place. */
const SHOWN = ["image/png", "image/jpeg", "image/gif", "image/webp"];

interface SharedFileProps {
  event: EventOf<"notice">;
  talk: Talk;
  /** Whether it was deleted since. */
  isGone: boolean;
  /** "Kim to colleagues", for what not everybody sees. */
  whisper: string | null;
  /** Name and role of the sender, on staff pages. */
  author: string | undefined;
  /** Whether the reader may have anybody's file deleted. */
  isStaff: boolean;
}

export function SharedFile({ event, talk, isGone, whisper, author, isStaff }: SharedFileProps) {
  const { name = "", bytes = 0, mime = "", seq, by, at } = event;
  const isMine = talk.isMine(by);
  const trouble = useSignal(false);
  const open = () =>
    talk.files?.link(seq, true).then(
      ({ url }) => {
        trouble.value = false;
        location.assign(`${url}?download=1`);
      },
      () => (trouble.value = true),
    );
  const isPicture = SHOWN.includes(mime) && !!talk.files && !trouble.value;
  return (
    <div
      class={`message shared last ${whisper ? "whisper" : isMine ? "mine" : `theirs ${talk.party(by)?.role ?? ""}`}`}
      data-seq={seq}
      data-id={event.id}
    >
      {whisper && <HushIcon />}
      {!whisper && !isMine && <Face name={talk.party(by)?.nick ?? ""} ours />}
      <div class={`what ${isPicture && !isGone ? "picture" : "file"}`}>
        {whisper ? <b>{whisper}</b> : <Author label={author} by={by} talk={talk} />}
        {isGone ? (
          <p class="soft">{say("file.gone", { file: isolate(name) })}</p>
        ) : isPicture ? (
          <Picture seq={seq} name={name} talk={talk} onTrouble={() => (trouble.value = true)} />
        ) : (
          <button type="button" class="open" onClick={open} disabled={!talk.files}>
            <FileIcon size="large" />
            <span class="cut" dir="auto">
              {name}
            </span>
            <span class="soft">{size(bytes)}</span>
            {talk.files && <DownloadIcon />}
            {talk.files && <span class="unseen">{say("file.save")}</span>}
          </button>
        )}
        {trouble.value && !isGone && <p class="trouble">{say("file.trouble")}</p>}
      </div>
      <span class="at">
        {!isGone && talk.files?.through === "" && (isMine || isStaff) && <Remove seq={seq} name={name} talk={talk} />}
        <time dateTime={at} title={fullTime(at)}>
          {time(at)}
        </time>
      </span>
    </div>
  );
}

function Picture({ seq, name, talk, onTrouble }: { seq: number; name: string; talk: Talk; onTrouble: () => void }) {
  const url = useSignal("");
  const tries = useSignal(0);
  const ask = (isFresh: boolean) => talk.files?.link(seq, isFresh).then((link) => (url.value = link.url), onTrouble);
  useEffect(() => void ask(false), [seq]);
  // Links expire, so every click fetches a new one. The tab opens first: browsers allow that only during the click.
  const open = (click: MouseEvent) => {
    if (click.button > 1) return;
    click.preventDefault();
    const tab = window.open("about:blank");
    if (tab) tab.opener = null;
    talk.files?.link(seq, true).then(
      (link) => (tab ? tab.location.replace(link.url) : location.assign(`${link.url}?download=1`)),
      () => {
        tab?.close();
        onTrouble();
      },
    );
  };
  // The context menu and dragging use the address in the page. If this fails, the picture stays as it is.
  const refresh = () =>
    talk.files?.link(seq).then(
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
      aria-label={say("file.open", { file: isolate(name) })}
    >
      <img
        src={url.value || undefined}
        alt={name}
        onLoad={() => (tries.value = 0)}
        onError={() => {
          // The link may have ended since it was asked for.
          if (!url.value) return;
          tries.value += 1;
          if (tries.value > 1) onTrouble();
          else void ask(true);
        }}
      />
    </a>
  );
}

/** Nothing brings a file back, so it is asked twice; in a frame on another site a page has no dialogs. */
function Remove({ seq, name, talk }: { seq: number; name: string; talk: Talk }) {
  const isSure = useSignal(false);
  const remove = () => {
    if (isSure.value) void talk.files?.remove(seq).catch(() => (isSure.value = false));
    isSure.value = true;
  };
  return isSure.value ? (
    <Button low class="remove" onClick={remove} onBlur={() => (isSure.value = false)}>
      {say("file.sure")}
    </Button>
  ) : (
    <Button bare low class="remove" only={say("file.remove", { file: isolate(name) })} icon={CloseIcon} onClick={remove} />
  );
}
