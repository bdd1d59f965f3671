/** The files of a draft, which wait for Send. */

import { isolate, size, t } from "../../i18n/index.ts";
import { Button, CloseIcon } from "../../ui/index.tsx";

export function HeldFiles({
  files,
  onRemove,
}: {
  files: readonly { name: string; size: number }[];
  onRemove: (at: number) => void;
}) {
  return (
    <div class="held" aria-live="polite">
      {files.map((file, at) => (
        <span key={at} class="chip">
          <bdi class="cut">{file.name}</bdi>
          {size(file.size)}
          <Button
            bare
            small
            icon={CloseIcon}
            iconLabel={t("file.cancel", { file: isolate(file.name) })}
            onClick={() => onRemove(at)}
          />
        </span>
      ))}
    </div>
  );
}
