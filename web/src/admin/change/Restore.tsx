/** Previews and applies a rollback, the undoing of one version, or the return of overwritten console changes. */

import { useSignal } from "@preact/signals";
import { callStaff, retryStaff } from "../../staff/index.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, isReadOnly, noteVersion, noteVersionIfStale, TIMEOUT_MS } from "../model/center.ts";
import { errorText } from "../model/words.ts";
import { navigate } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { Consequences } from "./Consequences.tsx";
import { Diff } from "./Diff.tsx";
import { NoteField } from "./Panel.tsx";
import { ChangeList } from "./Words.tsx";

export function Restore({
  kind,
  version: initial,
  onClose,
}: {
  kind: "rollback" | "undo" | "reapply";
  version: number;
  onClose: () => void;
}) {
  // Neither a newer version nor a retry may change what the admin chose.
  const version = useSignal(initial).peek();
  const route = `POST /v1/admin/config/${kind}` as const;
  const base = activeVersion.value;
  const request = { header: { "If-Match": String(base) }, timeoutMs: TIMEOUT_MS };
  const preview = useResource(
    () => noteVersionIfStale(callStaff(route, { ...request, query: { dry_run: true }, body: { version } })),
    String(base),
  );
  const note = useSignal("");
  const { busy, error, run } = useAction(errorText);
  const outcome = preview.data.value;
  const apply = async () => {
    const header = { ...request.header, "Idempotency-Key": uid() };
    const body = { version, note: note.value.trim() || undefined };
    const applied = await noteVersionIfStale(retryStaff(route, { ...request, header, body }));
    noteVersion(applied.version);
    onClose();
    navigate({ page: "versions", version: String(applied.version) });
  };
  return (
    <FormDialog
      title={t(`restore.${kind}`, { version })}
      action={isReadOnly.value ? undefined : t("change.apply")}
      disabled={busy.value || !outcome || outcome.errors.length > 0 || outcome.version === base}
      error={error.value}
      onSubmit={() => void run(apply)}
      onClose={onClose}
    >
      {kind !== "reapply" && <p class="soft">{t(`restore.explain.${kind}`)}</p>}
      <Loaded resource={preview}>
        {(data) => (
          <>
            {data.version === base && !data.errors.length && <p>{t("change.same", { version: base })}</p>}
            <ChangeList changes={data.changes} count={data.change_count} />
            <Diff diff={data.diff} />
            <Consequences outcome={data} />
          </>
        )}
      </Loaded>
      {isReadOnly.value ? <Notice>{t("readOnly")}</Notice> : <NoteField note={note} />}
    </FormDialog>
  );
}
