/** Uploads with their progress, and rejected ones with the reason. */

import { errorText, isolate, size, t } from "../../i18n/index.ts";
import { Button, CloseIcon, FileIcon } from "../../ui/index.tsx";
import type { ConversationView } from "../model.ts";
import type { Upload } from "./files.ts";

/** Statuses for which a retry is pointless. */
const PERMANENT_ERROR_STATUSES = [410, 413, 415, 422];

interface UploadsProps {
  model: ConversationView;
  /** Staff pages pass `staffErrorText`. */
  explain?: typeof errorText | undefined;
}

export function Uploads({ model, explain }: UploadsProps) {
  const { files } = model;
  if (!files?.uploads.value.length) return null;
  return (
    <div class="pending files" role="group" aria-label={t("file.pending")}>
      {files.uploads.value.map((upload) => (
        <UploadRow key={upload.id} upload={upload} model={model} explain={explain} />
      ))}
    </div>
  );
}

function UploadRow({
  upload: { id, file, sentBytes: sent, audience, error },
  model,
  explain = errorText,
}: UploadsProps & { upload: Upload }) {
  const name = isolate(file.name);
  const drop = () => model.files?.cancel(id);
  return (
    <div class={`message mine last ${error ? "refused" : "sending"} ${audience === "all" ? "" : "hushed"}`}>
      <div class="what file">
        <FileIcon size="large" />
        <span class="cut grow" dir="auto">
          {file.name}
        </span>
        {!error && (
          <Button bare small class="drop" iconLabel={t("file.cancel", { file: name })} icon={CloseIcon} onClick={drop} />
        )}
        {!error && <progress max={file.size || 1} value={sent} aria-label={t("file.progress", { file: name })} />}
      </div>
      {error ? (
        <div class="why" role="alert">
          <p>{explain(error)}</p>
          {!PERMANENT_ERROR_STATUSES.includes(error.status ?? 0) && (
            <Button onClick={() => model.files?.retry(id)}>{t("file.again")}</Button>
          )}
          <Button bare onClick={drop}>
            {t("talk.throwAway")}
          </Button>
        </div>
      ) : (
        <span class="at">{file.size > 0 && t("file.sent", { sent: size(sent), all: size(file.size) })}</span>
      )}
    </div>
  );
}
