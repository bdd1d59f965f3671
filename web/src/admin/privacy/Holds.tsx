/** Lists, places and releases legal holds. */

import { useSignal } from "@preact/signals";
import type { LegalHold } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { callStaff } from "../../staff/me.ts";
import { ErrorLine, FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Problem } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { authorText } from "../change/Versions.tsx";
import { Notice } from "../parts/Notice.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { dateTime, ReadError, ReferenceField, SubjectLabel, Table } from "./parts.tsx";
import { privacyErrorText, useIdempotencyKey } from "./requests.ts";
import { chooseSubject, PERSON_KINDS, type Subject, SubjectPicker, subjectOf } from "./Subject.tsx";

const KINDS = [...PERSON_KINDS, "service" as const];
/** The most rows in the table. A filter finds the others. */
const ROWS_MAX = 200;

export function Holds() {
  const subject = subjectOf(KINDS);
  const list = useResource(() => callStaff("GET /v1/admin/holds", {}), "");
  const erasingIds = useSignal<string[]>([]);
  const releasing = useSignal<LegalHold | null>(null);
  const onPlaced = (alreadyErasing: string[]) => {
    erasingIds.value = alreadyErasing;
    chooseSubject();
    void list.load();
  };
  const holds = list.data.value?.holds;
  const filter = useSignal("");
  const wanted = filter.value.trim().toLowerCase();
  const matching = (holds ?? []).filter((hold) =>
    [hold.reference, hold.session, hold.contact_id, hold.service].some((text) => text?.toLowerCase().includes(wanted)),
  );
  return (
    <>
      <h2>{t("holds.title")}</h2>
      <p class="soft">{t("holds.intro")}</p>
      <SubjectPicker kinds={KINDS} />
      {subject && <PlaceHoldForm key={JSON.stringify(subject)} subject={subject} onPlaced={onPlaced} />}
      {erasingIds.value.length > 0 && <Notice kind="error">{t("holds.tooLate", { ids: erasingIds.value.join(", ") })}</Notice>}
      <h2 class="privacy-heading">{t("holds.active")}</h2>
      <ReadError problem={list.problem.value} />
      {holds?.length === 0 && <p class="soft">{t("holds.none")}</p>}
      {holds && (holds.length > ROWS_MAX || filter.value) && (
        <Field
          type="search"
          label={t("holds.filter")}
          hint={t("holds.shown", { shown: Math.min(matching.length, ROWS_MAX), total: holds.length })}
          value={filter.value}
          onInput={({ currentTarget }) => (filter.value = currentTarget.value)}
        />
      )}
      {matching.length > 0 && (
        <Table label={t("holds.active")} columns={[t("reference"), t("subject"), t("holds.placed"), t("holds.action")]}>
          {matching.slice(0, ROWS_MAX).map((hold) => (
            <tr key={hold.id}>
              <td dir="auto">{hold.reference}</td>
              <td>
                <SubjectLabel of={hold} />
              </td>
              <td>
                {dateTime(hold.placed_at)}
                <p class="soft small-text">{authorText(hold.placed_by)}</p>
              </td>
              <td>
                <Button small onClick={() => (releasing.value = hold)}>
                  {t("holds.release")}
                </Button>
              </td>
            </tr>
          ))}
        </Table>
      )}
      {releasing.value && (
        <ReleaseDialog
          hold={releasing.value}
          onClose={() => {
            releasing.value = null;
            void list.load();
          }}
        />
      )}
    </>
  );
}

function PlaceHoldForm({ subject, onPlaced }: { subject: Subject; onPlaced: (alreadyErasing: string[]) => void }) {
  const reference = useSignal("");
  const { busy, error, run } = useAction(privacyErrorText);
  const header = useIdempotencyKey(reference.value);
  const place = async () => {
    const body = { ...subject, reference: reference.value.trim() };
    onPlaced((await callStaff("POST /v1/admin/holds", { header, body })).already_erasing);
  };
  return (
    <form
      class="privacy-form"
      onSubmit={(event) => {
        event.preventDefault();
        void run(place);
      }}
    >
      <div class="admin-toolbar">
        <div class="grow">
          <ReferenceField value={reference.value} onInput={(text) => (reference.value = text)} />
        </div>
        <Button type="submit" primary disabled={busy.value}>
          {t("holds.place")}
        </Button>
      </div>
      <ErrorLine text={error.value} />
    </form>
  );
}

function ReleaseDialog({ hold: { id, reference }, onClose }: { hold: LegalHold; onClose: () => void }) {
  const { busy, error, run } = useAction(privacyErrorText);
  const release = async () => {
    await callStaff("DELETE /v1/admin/holds/{hold}", { path: { hold: id } }).catch((problem) => {
      // Another admin, or an attempt whose response was lost, has released it.
      if (!(problem instanceof Problem && problem.status === 404)) throw problem;
    });
    onClose();
  };
  return (
    <FormDialog
      title={t("holds.releaseTitle", { reference: isolate(reference) })}
      action={t("holds.releaseGo")}
      disabled={busy.value}
      error={error.value}
      onSubmit={() => void run(release)}
      onClose={onClose}
    >
      <p>{t("holds.releaseHint")}</p>
    </FormDialog>
  );
}
