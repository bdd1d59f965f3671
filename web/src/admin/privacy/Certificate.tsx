/** A certificate of erasure for reading and printing. */

import type { Erasure, ErasureCertificate } from "../../api/index.ts";
import { serverLanguage, serverText } from "../../i18n/server/index.ts";
import { tStaff } from "../../i18n/staff.ts";
import { Dialog } from "../../staff/parts/Dialog.tsx";
import { Button, DownloadIcon } from "../../ui/index.tsx";
import { authorText } from "../change/Versions.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { dateTime, periodText } from "./parts.tsx";
import { saveFile } from "./requests.ts";

/** The signed payload, as `crates/privacy/src/certificate.rs` defines it. */
type Statement = Pick<
  Erasure,
  "reference" | "requested_by" | "requested_at" | "status" | "contact_id" | "session" | "contact_held"
> &
  Record<"conversations" | "events" | "files" | "held_conversations" | "excluded_conversations", number> &
  Record<"integrations" | "search_pending" | "remains", string[]> & {
    request: string;
    issued_at: string;
    residual_period?: string;
  };

function statementOf(jws: string): Statement {
  const payload = atob((jws.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
  return JSON.parse(new TextDecoder().decode(Uint8Array.from(payload, (byte) => byte.charCodeAt(0))));
}

function factsOf(statement: Statement) {
  const { conversations, events, files, session, contact_id, held_conversations: held, residual_period } = statement;
  const kept = [held > 0 && t("erasure.heldCount", { count: held }), statement.contact_held && t("erasure.contactHeld")];
  const facts = [
    ["reference", statement.reference],
    ["status", t(`erasure.${statement.status}`)],
    [session ? "kind.session" : "kind.contact", session ?? contact_id],
    ["certificate.request", statement.request],
    ["erasure.requested", `${dateTime(statement.requested_at)} · ${authorText(statement.requested_by)}`],
    ["certificate.issued", dateTime(statement.issued_at)],
    ["certificate.erased", t("certificate.counts", { conversations, events, files })],
    ["certificate.held", kept.filter(Boolean).join(", ")],
    ["certificate.excluded", statement.excluded_conversations],
    ["certificate.integrations", statement.integrations.join(", ")],
    ["certificate.search", statement.search_pending.join(", ")],
    ["certificate.residual", residual_period && periodText(residual_period)],
  ] as const;
  return facts.filter(([, value]) => value);
}

export function Certificate({ signed, onClose }: { signed: ErasureCertificate; onClose: () => void }) {
  const statement = statementOf(signed.certificate);
  return (
    <Dialog label={t("certificate.title")} class="form-dialog privacy-certificate" onClose={onClose}>
      <form>
        <h2>{t("certificate.title")}</h2>
        <dl>
          {factsOf(statement).map(([label, value]) => (
            <div key={label}>
              <dt class="soft">{t(label)}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        <h3>{t("certificate.remains")}</h3>
        <ul class="admin-words">
          {statement.remains.map((text) => (
            <li key={text} lang={serverLanguage(text)}>
              {serverText(text).replace("in search_pending", "above")}
            </li>
          ))}
        </ul>
        <p class="soft">{t("certificate.proof")}</p>
        <div class="row wrap actions">
          <Button onClick={onClose}>{tStaff("form.close")}</Button>
          <Button
            icon={DownloadIcon}
            onClick={() => saveFile(JSON.stringify(signed, null, 2), `erasure-${statement.request}.json`)}
          >
            {t("certificate.download")}
          </Button>
          <Button primary onClick={() => print()}>
            {t("certificate.print")}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
