/** Downloads a person's data as a ZIP file. */

import { useSignal } from "@preact/signals";
import type { NewAccessExport } from "../../api/index.ts";
import { me } from "../../staff/me.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { base, Problem } from "../../transport/index.ts";
import { Button, DownloadIcon } from "../../ui/index.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { Preview, usePreview } from "./Preview.tsx";
import { privacyErrorText, saveFile } from "./requests.ts";
import { PERSON_KINDS, type Subject, SubjectPicker, subjectOf } from "./Subject.tsx";

/** The server aborts the response if it fails midway, and then nothing is saved. */
async function download(body: NewAccessExport): Promise<void> {
  const headers = { Authorization: `Bearer ${me.peek()?.token ?? ""}`, "Content-Type": "application/json" };
  const interrupted = () => Promise.reject(t("export.interrupted"));
  const request = { method: "POST", headers, body: JSON.stringify(body) };
  const response = await fetch(new URL("v1/admin/access-exports", base), request).catch(interrupted);
  if (!response.ok) throw new Problem(response.status, await response.json().catch(() => null));
  saveFile(await response.blob().catch(interrupted), `access-export-${body.contact_id ?? body.session}.zip`);
}

export function AccessExport() {
  const subject = subjectOf(PERSON_KINDS);
  return (
    <>
      <h2>{t("export.title")}</h2>
      <p class="soft">{t("export.intro")}</p>
      <SubjectPicker kinds={PERSON_KINDS} />
      {subject && <Request key={JSON.stringify(subject)} subject={subject} />}
    </>
  );
}

function Request({ subject }: { subject: Subject }) {
  const preview = usePreview(subject);
  const internal = useSignal(false);
  const { busy, error, run } = useAction(privacyErrorText);
  return (
    <>
      <Preview preview={preview} />
      {preview.resource.data.value && (
        <>
          <label class="row">
            <input type="checkbox" checked={internal.value} onChange={() => (internal.value = !internal.value)} />
            {t("export.internal")}
          </label>
          <div class="row">
            <Button
              primary
              icon={DownloadIcon}
              aria-disabled={busy.value}
              onClick={() => void run(() => download({ ...subject, exclude: preview.exclude, internal: internal.value }))}
            >
              {t("export.go")}
            </Button>
            <span class="soft" role="status">
              {busy.value && t("export.running")}
            </span>
          </div>
          <ErrorLine text={error.value} />
        </>
      )}
    </>
  );
}
