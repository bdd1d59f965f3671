/** The attach button. Files can also be pasted or dropped anywhere in the conversation. */

import { useEffect, useRef } from "preact/hooks";
import { t } from "../../i18n/index.ts";
import { Button, ClipIcon } from "../../ui/index.tsx";
import type { ConversationView } from "../model.ts";

interface AttachProps {
  /** Without a conversation, the server checks the files when they are sent. */
  model?: ConversationView | undefined;
  small?: boolean;
  onFiles: (files: File[], isPasted?: boolean) => void;
}

export function Attach({ model, small = false, onFiles }: AttachProps) {
  const files = model?.files;
  const input = useRef<HTMLInputElement>(null);
  const isAllowed = !model || !!files?.limits.value?.allowed;
  const add = useRef(onFiles);
  add.current = onFiles;
  useEffect(() => void files?.loadLimits(), [files]);
  useEffect(() => {
    const target = input.current?.closest<HTMLElement>("section, dialog");
    return target ? listenForFiles(target, add) : undefined;
  }, [files, isAllowed]);
  if (!isAllowed) return null;
  return (
    <>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        accept={files?.limits.value?.types.join(",")}
        onChange={({ currentTarget }) => {
          onFiles(filesOf(currentTarget));
          // Allows choosing the same file again.
          currentTarget.value = "";
        }}
      />
      <Button
        bare
        small={small}
        class="attach"
        iconLabel={t("file.send")}
        icon={ClipIcon}
        onClick={() => input.current?.click()}
      />
    </>
  );
}

const filesOf = (data: { files: FileList | null } | null): File[] => [...(data?.files ?? [])];

/** Handles pasted and dropped files, and leaves text to the browser. */
function listenForFiles(target: HTMLElement, onFiles: { current: AttachProps["onFiles"] }): () => void {
  const abort = new AbortController();
  const listen = <Kind extends keyof HTMLElementEventMap>(kind: Kind, listener: (event: HTMLElementEventMap[Kind]) => void) =>
    target.addEventListener(kind, listener, { signal: abort.signal });
  const over = (isOver: boolean) => target.classList.toggle("drops", isOver);
  listen("paste", (event) => {
    const files = filesOf(event.clipboardData);
    // Office programs paste a picture of the text along with the text.
    if (!files.length || event.clipboardData?.types.includes("text/plain")) return;
    event.preventDefault();
    onFiles.current(files, true);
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
    onFiles.current(files);
  });
  return () => {
    over(false);
    abort.abort();
  };
}
