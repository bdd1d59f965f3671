/** A file that is still at the provider, and the player of a recording. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { AttachmentFailure, EventOf } from "../../api/index.ts";
import type { ConversationView } from "../../conversation/index.ts";
import { size } from "../../i18n/index.ts";
import { FileIcon } from "../../ui/index.tsx";
import en from "../i18n/en.ts";
import { tChannel } from "../i18n.ts";

export function PendingFile({
  event,
  failure,
}: {
  event: EventOf<"attachment_pending">;
  failure: AttachmentFailure | undefined;
}) {
  const reason = failure && (`file.failed.${failure}` in en ? failure : "unavailable");
  return (
    <>
      <p class="row">
        <FileIcon size="large" />
        <span class="cut" dir="auto">
          {event.name || tChannel("file.unnamed")}
        </span>
        {event.bytes !== undefined && <span class="soft">{size(event.bytes)}</span>}
      </p>
      <p class={`small-text ${reason ? "trouble" : "soft"}`}>{tChannel(reason ? `file.failed.${reason}` : "file.pending")}</p>
    </>
  );
}

/** Renders nothing unless the server reports the file as playable. */
export function Player({ model, seq, name }: { model: ConversationView; seq: number; name: string }) {
  const url = useSignal("");
  const isUnplayable = useSignal(false);
  /** Where playback stopped, while a new link is being tried. */
  const interrupted = useRef<{ time: number; wasPlaying: boolean } | null>(null);
  const load = (isFresh: boolean) =>
    model.files?.link(seq, isFresh).then(
      // The fragment makes the browser load again even if the link is the same.
      (link) => (url.value = link.playable ? `${link.url}${isFresh ? `#${Date.now()}` : ""}` : ""),
      () => (url.value = ""),
    );
  useEffect(() => void load(false), [seq]);
  if (isUnplayable.value) return <p class="small-text soft">{tChannel("file.unplayable")}</p>;
  if (!url.value) return null;
  return (
    // biome-ignore lint/a11y/useMediaCaption: a customer's recording has no captions.
    <audio
      controls
      preload="metadata"
      src={url.value}
      aria-label={name}
      onError={({ currentTarget }) => {
        // Links expire, so only a failure with a new link means that the browser lacks the codec.
        isUnplayable.value = interrupted.current !== null;
        interrupted.current = { time: currentTarget.currentTime, wasPlaying: !currentTarget.paused };
        if (!isUnplayable.value) void load(true);
      }}
      onLoadedData={({ currentTarget }) => {
        const resume = interrupted.current;
        interrupted.current = null;
        if (resume) currentTarget.currentTime = resume.time;
        if (resume?.wasPlaying) currentTarget.play().catch(() => {});
      }}
    />
  );
}
