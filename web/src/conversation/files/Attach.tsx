/** The button that chooses files. Beside it, files can be pasted or dropped anywhere in the conversation. */

import { useEffect, useRef } from "preact/hooks";
import { say } from "../../i18n/index.ts";
import { Button, ClipIcon } from "../../ui/index.tsx";
import type { Talk } from "../model.ts";

export function Attach({ talk, audience = "all", low = false }: { talk: Talk; audience?: string; low?: boolean }) {
  const { files } = talk;
  const input = useRef<HTMLInputElement>(null);
  const isAllowed = !!files?.limits.value?.allowed;
  const to = useRef(audience);
  to.current = audience;
  useEffect(() => void files?.ask(), [files]);
  useEffect(() => {
    const place = input.current?.closest<HTMLElement>("section");
    if (!files || !place || !isAllowed) return;
    return receive(place, (list) => files.add(list, to.current));
  }, [files, isAllowed]);
  if (!files || !isAllowed) return null;
  return (
    <>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        accept={files.limits.value?.types.join(",")}
        onChange={({ currentTarget }) => {
          files.add(currentTarget.files ?? [], audience);
          // The same file can be chosen again.
          currentTarget.value = "";
        }}
      />
      <Button bare low={low} class="attach" only={say("file.send")} icon={ClipIcon} onClick={() => input.current?.click()} />
    </>
  );
}

const filesOf = (data: DataTransfer | null): File[] => [...(data?.files ?? [])];

/** Takes what is pasted or dropped into a place. Text goes its own way. */
function receive(place: HTMLElement, take: (files: File[]) => void): () => void {
  const ends = new AbortController();
  const listen = <Kind extends keyof HTMLElementEventMap>(kind: Kind, heard: (event: HTMLElementEventMap[Kind]) => void) =>
    place.addEventListener(kind, heard, { signal: ends.signal });
  const over = (isOver: boolean) => place.classList.toggle("drops", isOver);
  listen("paste", (event) => {
    const files = filesOf(event.clipboardData);
    // Office programs paste a picture of the text beside the text.
    if (!files.length || event.clipboardData?.types.includes("text/plain")) return;
    event.preventDefault();
    take(files);
  });
  listen("dragover", (event) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    over(true);
  });
  listen("dragleave", (event) => {
    if (!place.contains(event.relatedTarget as Node | null)) over(false);
  });
  listen("drop", (event) => {
    over(false);
    const files = filesOf(event.dataTransfer);
    if (!files.length) return;
    event.preventDefault();
    take(files);
  });
  return () => {
    over(false);
    ends.abort();
  };
}
