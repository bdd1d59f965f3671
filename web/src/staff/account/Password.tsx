/** Changing one's own password: the dialog of the staff menu, and the form that follows a temporary password. */

import { useSignal } from "@preact/signals";
import type { ProblemDetails } from "../../api/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { tStaff } from "../../i18n/staff.ts";
import { Field } from "../../ui/index.tsx";
import { callStaff, cancelSignIn, me, replaceToken } from "../me.ts";
import { FormDialog } from "../parts/FormDialog.tsx";
import { useAction } from "../requests.ts";
import type { Credentials } from "../steps.ts";
import { PageForm, textOf } from "./parts.tsx";

/** The server's minimum, in characters. */
const MIN_LENGTH = 8;

function explain(problem: ProblemDetails): string {
  if (problem.code === "wrong_password") return tStaff("password.wrong");
  return problem.code === "no_password" ? tStaff("password.none") : staffErrorText(problem);
}

/** Empty if the entries of `NewPasswordFields` are acceptable. */
export function newPasswordError(fields: FormData): string {
  const next = textOf(fields, "new");
  if ([...next].length < MIN_LENGTH) return tStaff("password.short", { length: MIN_LENGTH });
  return next === fields.get("again") ? "" : tStaff("password.differs");
}

function usePasswordChange() {
  const { busy, error, run } = useAction(explain);
  const submit = async (fields: FormData, current: string, token: string): Promise<boolean> => {
    const body = { current, new: textOf(fields, "new") };
    error.value = newPasswordError(fields) || (body.new === current ? tStaff("password.same") : "");
    return !error.value && run(() => replaceToken(callStaff("POST /v1/agents/me/password", { token, body })));
  };
  return { busy, error, submit };
}

/** Password managers store the new password under the name in the hidden field. */
export const NewPasswordFields = ({ agent }: { agent: string }) => (
  <>
    <input hidden readOnly name="agent" autocomplete="username" value={agent} />
    <Field
      label={tStaff("password.new")}
      hint={tStaff("password.hint", { length: MIN_LENGTH })}
      name="new"
      type="password"
      autocomplete="new-password"
      required
    />
    <Field label={tStaff("password.again")} name="again" type="password" autocomplete="new-password" required />
  </>
);

export function PasswordDialog({ onClose }: { onClose: () => void }) {
  const { busy, error, submit } = usePasswordChange();
  const isDone = useSignal(false);
  const change = async (fields: FormData) => {
    if (await submit(fields, String(fields.get("current") ?? ""), me.peek()?.token ?? "")) isDone.value = true;
  };
  return (
    <FormDialog
      key={isDone.value}
      title={tStaff("password.change")}
      action={isDone.value ? undefined : tStaff("password.save")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void change(fields)}
      onClose={onClose}
    >
      {isDone.value ? (
        <p role="status">{tStaff("password.done")}</p>
      ) : (
        <>
          <Field label={tStaff("password.current")} name="current" type="password" autocomplete="current-password" required />
          <NewPasswordFields agent={me.value?.agent ?? ""} />
        </>
      )}
    </FormDialog>
  );
}

export function TemporaryPasswordForm({ credentials, token }: { credentials: Credentials; token: string }) {
  const { busy, error, submit } = usePasswordChange();
  return (
    <PageForm
      title={tStaff("password.choose")}
      action={tStaff("password.save")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void submit(fields, credentials.password, token)}
      onClose={cancelSignIn}
    >
      <p>{tStaff("password.temporary")}</p>
      <NewPasswordFields agent={credentials.agent} />
    </PageForm>
  );
}
