/** The attach button. Files can also be pasted or dropped anywhere in the conversation. */

import { useEffect, useRef } from "preact/hooks";
import { t } from "../../i18n/index.ts";
import { Button, ClipIcon } from "../../ui/index.tsx";
import type { ConversationView } from "../model.ts";

export function Attach({ model, audience = "all", low = false }: { model: ConversationView; audience?: string; low?: boolean }) {
  const { files } = model;
  const input = useRef<HTMLInputElement>(null);
  const isAllowed = !!files?.limits.value?.allowed;
  const to = useRef(audience);
  to.current = audience;
  useEffect(() => void files?.loadLimits(), [files]);
  useEffect(() => {
    const target = input.current?.closest<HTMLElement>("section");
    if (!files || !target || !isAllowed) return;
    return receive(target, (list) => files.add(list, to.current));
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
          // Allows choosing the same file again.
          currentTarget.value = "";
        }}
      />
      <Button bare small={low} class="attach" iconLabel={t("file.send")} icon={ClipIcon} onClick={() => input.current?.click()} />
    </>
  );
}

const filesOf = (data: DataTransfer | null): File[] => [...(data?.files ?? [])];

/** Handles pasted and dropped files, and leaves text to the browser. */
function receive(target: HTMLElement, onFiles: (files: File[]) => void): () => void {
  const abort = new AbortController();
  const listen = <Kind extends keyof HTMLElementEventMap>(kind: Kind, listener: (event: HTMLElementEventMap[Kind]) => void) =>
    target.addEventListener(kind, listener, { signal: abort.signal });
  const over = (isOver: boolean) => target.classList.toggle("drops", isOver);
  listen("paste", (event) => {
    const files = filesOf(event.clipboardData);
    // Office programs paste a picture of the text along with the text.
    if (!files.length || event.clipboardData?.types.includes("text/plain")) return;
    event.preventDefault();
    onFiles(files);
  });
  listen("dragover", (event) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    over(true);
  });
  listen("dragleave", (event) => {
    if (!target.contains(event.relatedTarget as Node | null)) over(false);
  });
  listen("drop", (event) => {
    over(false);
    const files = filesOf(event.dataTransfer);
    if (!files.length) return;
    event.preventDefault();
    onFiles(files);
  });
  return () => {
    over(false);
    abort.abort();
  };
}
