/** Files on their way, with how much has left, and those that were refused, with the reason. */

import { isolate, refused, say, size } from "../../i18n/index.ts";
import { Button, CloseIcon, FileIcon } from "../../ui/index.tsx";
import type { Talk } from "../model.ts";
import type { Sending } from "./files.ts";

/** Refusals that the same file would meet again. */
const FOR_GOOD = [410, 413, 415, 422];

export function Sendings({ talk }: { talk: Talk }) {
  const { files } = talk;
  if (!files?.sending.value.length) return null;
  return (
    <div class="pending files" role="group" aria-label={say("file.pending")}>
      {files.sending.value.map((one) => (
        <One key={one.id} one={one} talk={talk} />
      ))}
    </div>
  );
}

function One({ one: { id, file, sent, audience, refusal }, talk }: { one: Sending; talk: Talk }) {
  const name = isolate(file.name);
  const drop = () => talk.files?.drop(id);
  return (
    <div class={`message mine last ${refusal ? "refused" : "sending"} ${audience === "all" ? "" : "hushed"}`}>
      <div class="what file">
        <FileIcon size="large" />
        <span class="cut grow" dir="auto">
          {file.name}
        </span>
        {!refusal && <Button bare low class="drop" only={say("file.cancel", { file: name })} icon={CloseIcon} onClick={drop} />}
        {!refusal && <progress max={file.size || 1} value={sent} aria-label={say("file.progress", { file: name })} />}
      </div>
      {refusal ? (
        <div class="why" role="alert">
          <p>{refused(refusal)}</p>
          {!FOR_GOOD.includes(refusal.status ?? 0) && <Button onClick={() => talk.files?.again(id)}>{say("file.again")}</Button>}
          <Button bare onClick={drop}>
            {say("talk.throwAway")}
          </Button>
        </div>
      ) : (
        <span class="at">{file.size > 0 && say("file.sent", { sent: size(sent), all: size(file.size) })}</span>
      )}
    </div>
  );
}
