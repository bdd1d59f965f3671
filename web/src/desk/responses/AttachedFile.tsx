/** Shows a standard response's attachment in the composer until the message is sent. */

import type { Signal } from "@preact/signals";
import { Button, CloseIcon, FileIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";

/** Parses a draft's attachment from its stored form, a JSON array. */
export const parseAttachment = (draft: string): [response: string, name: string] => JSON.parse(draft);

export function FileName({ name }: { name: string }) {
  return (
    <p class="row grow">
      <FileIcon />
      <span class="cut" dir="auto">
        {name}
      </span>
    </p>
  );
}

export function AttachedFile({ file }: { file: Signal<string> }) {
  if (!file.value) return null;
  return (
    <div class="row attached">
      <FileName name={parseAttachment(file.value)[1]} />
      <Button bare small iconLabel={tDesk("responses.noFile")} icon={CloseIcon} onClick={() => (file.value = "")} />
    </div>
  );
}
