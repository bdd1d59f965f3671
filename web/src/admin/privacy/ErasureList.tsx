/** The erasure requests with their progress and certificates. */

import { useSignal } from "@preact/signals";
import type { Erasure, ErasureCertificate } from "../../api/index.ts";
import { callStaff } from "../../staff/me.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button, DownloadIcon } from "../../ui/index.tsx";
import { authorText } from "../change/Versions.tsx";
import { Certificate } from "./Certificate.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { dateTime, ReadError, SubjectLabel, Table } from "./parts.tsx";
import { privacyErrorText, saveFile, usePolling } from "./requests.ts";

const saveKey = async () => saveFile((await callStaff("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");

export function ErasureList() {
  const cursors = useSignal<string[]>([]);
  const cursor = cursors.value.at(-1) ?? "";
  const page = useResource(() => callStaff("GET /v1/admin/erasures", { query: { cursor } }), cursor);
  const { erasures, cursor: older } = page.data.value ?? {};
  // A partial request resumes when its holds are released.
  usePolling(page, erasures?.some(({ status }) => status !== "complete") ?? false);
  const { error, run } = useAction(privacyErrorText);
  const shown = useSignal<ErasureCertificate | null>(null);
  const show = async (erasure: string) => {
    shown.value = await callStaff("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure } });
  };
  const columns = [t("reference"), t("subject"), t("erasure.requested"), t("status"), t("erasure.certificate")];
  return (
    <>
      <div class="row privacy-heading">
        <h2 class="grow">{t("erasure.requests")}</h2>
        <Button small icon={DownloadIcon} onClick={() => void run(saveKey)}>
          {t("erasure.key")}
        </Button>
      </div>
      {shown.value && <Certificate signed={shown.value} onClose={() => (shown.value = null)} />}
      <ReadError problem={page.problem.value} />
      <ErrorLine text={error.value} />
      {erasures?.length === 0 && <p class="soft">{t("erasure.none")}</p>}
      {!!erasures?.length && (
        <Table label={t("erasure.requests")} columns={columns}>
          {erasures.map((erasure) => (
            <tr key={erasure.id}>
              <td dir="auto">{erasure.reference}</td>
              <td>
                <SubjectLabel of={erasure} />
              </td>
              <td>
                {dateTime(erasure.requested_at)}
                <p class="soft small-text">{authorText(erasure.requested_by)}</p>
              </td>
              <td>
                <Progress erasure={erasure} />
              </td>
              <td>
                {erasure.certificates > 0 && (
                  <Button small onClick={() => void run(() => show(erasure.id))}>
                    {t("erasure.certificate")}
                  </Button>
                )}
              </td>
            </tr>
          ))}
        </Table>
      )}
      {(cursor || older) && (
        <div class="row">
          <Button small disabled={!cursor} onClick={() => (cursors.value = cursors.value.slice(0, -1))}>
            {t("erasure.newer")}
          </Button>
          <Button small disabled={!older} onClick={() => (cursors.value = [...cursors.value, older ?? ""])}>
            {t("erasure.older")}
          </Button>
        </div>
      )}
    </>
  );
}

function Progress({ erasure: { status, erased, conversations, held, contact_held, last_error } }: { erasure: Erasure }) {
  const details = [
    t("erasure.progress", { erased, count: conversations }),
    held > 0 && t("erasure.heldCount", { count: held }),
    contact_held && t("erasure.contactHeld"),
  ];
  return (
    <>
      <b role="status">{t(`erasure.${status}`)}</b>
      <p class="soft small-text">{details.filter(Boolean).join(", ")}</p>
      {last_error && <p class="error-line small-text">{t("erasure.retrying", { error: last_error })}</p>}
    </>
  );
}
