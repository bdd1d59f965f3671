/** Requests an erasure after a preview and a typed confirmation. */

import { useSignal } from "@preact/signals";
import { callStaff } from "../../staff/me.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Problem } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { entryName } from "../model/words.ts";
import { Notice } from "../parts/Notice.tsx";
import { ErasureList } from "./ErasureList.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { Preview, usePreview } from "./Preview.tsx";
import { ReferenceField } from "./parts.tsx";
import { privacyErrorText, useIdempotencyKey } from "./requests.ts";
import { chooseSubject, PERSON_KINDS, type Subject, SubjectPicker, subjectOf } from "./Subject.tsx";

export function Erasure() {
  const subject = subjectOf(PERSON_KINDS);
  const accepted = useSignal(0);
  const onAccepted = () => {
    accepted.value += 1;
    chooseSubject();
  };
  return (
    <>
      <h2>{t("erasure.title")}</h2>
      <p class="soft">{t("erasure.intro")}</p>
      <SubjectPicker kinds={PERSON_KINDS} />
      {subject && <Request key={JSON.stringify(subject)} subject={subject} onAccepted={onAccepted} />}
      <ErasureList key={accepted.value} />
    </>
  );
}

interface RequestProps {
  subject: Subject;
  onAccepted: () => void;
}

function Request({ subject, onAccepted }: RequestProps) {
  const preview = usePreview(subject);
  const isConfirming = useSignal(false);
  const { value } = preview.resource.data;
  const isHeld = value?.contact_held || value?.conversations.some(({ held }) => held);
  const mailboxes = value?.mailboxes?.map((name) => entryName({ section: "channel", name })).join(", ");
  return (
    <>
      <Preview preview={preview} />
      {preview.excludesForward && <Notice kind="warning">{t("erasure.forwardExcluded")}</Notice>}
      {mailboxes && <p>{t("erasure.mailboxes", { names: mailboxes })}</p>}
      {isHeld && <Notice kind="warning">{t("erasure.held")}</Notice>}
      {value && (
        <div>
          <Button primary disabled={preview.count === 0 && "session" in subject} onClick={() => (isConfirming.value = true)}>
            {t("erasure.start")}
          </Button>
        </div>
      )}
      {isConfirming.value && (
        <Confirmation subject={subject} preview={preview} onAccepted={onAccepted} onClose={() => (isConfirming.value = false)} />
      )}
    </>
  );
}

function Confirmation({
  subject,
  preview: { resource, exclude, count },
  onAccepted,
  onClose,
}: RequestProps & { preview: ReturnType<typeof usePreview>; onClose: () => void }) {
  const [reference, typed] = [useSignal(""), useSignal("")];
  const { busy, error, run } = useAction(privacyErrorText);
  const header = useIdempotencyKey(reference.value, count);
  const erase = async () => {
    const body = { ...subject, exclude, reference: reference.value.trim(), confirmed_count: count };
    await callStaff("POST /v1/admin/erasures", { header, body, timeoutMs: 60_000 }).catch((problem) => {
      if (problem instanceof Problem && problem.code === "erasure_changed") void resource.load();
      throw problem;
    });
    onAccepted();
  };
  return (
    <FormDialog
      title={t("erasure.confirm")}
      action={t("erasure.go")}
      disabled={busy.value || typed.value.trim() !== String(count)}
      error={error.value}
      onSubmit={() => void run(erase)}
      onClose={onClose}
    >
      <p>{t("session" in subject ? "erasure.conversations" : "erasure.contact", { count })}</p>
      {"session" in subject && <p>{t("erasure.oneSubject")}</p>}
      <ReferenceField value={reference.value} onInput={(text) => (reference.value = text)} />
      <Field
        label={t("erasure.type", { count: String(count) })}
        inputMode="numeric"
        autocomplete="off"
        onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
      />
    </FormDialog>
  );
}
