/** The attach button. Files can also be pasted or dropped anywhere in the conversation. */

import { useEffect, useRef } from "preact/hooks";
import { t } from "../../i18n/index.ts";
import { Button, ClipIcon } from "../../ui/index.tsx";
import type { ConversationView } from "../model.ts";
import type { Guard } from "./files.ts";

interface AttachProps {
  model: ConversationView;
  audience?: string;
  low?: boolean;
  /** Called before the file chooser covers the conversation. */
  guard?: () => Guard;
}

export function Attach({ model, audience = "all", low = false, guard }: AttachProps) {
  const { files } = model;
  const input = useRef<HTMLInputElement>(null);
  const isAllowed = !!files?.limits.value?.allowed;
  const chooserGuard = useRef<Guard>(undefined);
  const add = useRef<(list: File[]) => void>(undefined);
  add.current = (list) => files?.add(list, audience, guard?.());
  useEffect(() => void files?.loadLimits(), [files]);
  useEffect(() => {
    const target = input.current?.closest<HTMLElement>("section");
    if (!files || !target || !isAllowed) return;
    return receive(target, (list) => add.current?.(list));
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
        onClick={() => (chooserGuard.current = guard?.())}
        onChange={({ currentTarget }) => {
          files.add(currentTarget.files ?? [], audience, chooserGuard.current);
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
