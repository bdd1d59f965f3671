/** Creates a tag, which supervisors and admins may do. */

import { useSignal } from "@preact/signals";
import type { ProblemDetails } from "../../api/index.ts";
import { serverText } from "../../i18n/server/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { tStaff as t } from "../../i18n/staff.ts";
import { Field } from "../../ui/index.tsx";
import { loadChoices } from "../choices.ts";
import { retryStaff } from "../me.ts";
import { useAction } from "../requests.ts";
import { FormDialog } from "./FormDialog.tsx";

export interface NewTagProps {
  title: string;
  onCreated: (tag: string) => void;
  onClose: () => void;
}

const explain = (problem: ProblemDetails) =>
  problem.field && problem.detail ? serverText(problem.detail) : staffErrorText(problem);

export function NewTag({ title, onCreated, onClose }: NewTagProps) {
  const priority = useSignal("");
  const { busy, error, run } = useAction(explain);
  const create = async () => {
    const { tag } = await retryStaff("POST /v1/tags", { body: { title, priority: Number(priority.value) } });
    await loadChoices();
    onCreated(tag);
    onClose();
  };
  return (
    <FormDialog
      title={t("tags.create", { tag: title })}
      action={t("tags.save")}
      disabled={busy.value}
      error={error.value}
      onSubmit={() => void run(create)}
      onClose={onClose}
    >
      <Field
        label={t("tags.priority")}
        type="number"
        min={0}
        max={1000}
        placeholder="0"
        value={priority.value}
        onInput={({ currentTarget }) => (priority.value = currentTarget.value)}
      />
      <p class="soft">{t("tags.priority.about")}</p>
    </FormDialog>
  );
}
