/** Changing one's own password: the dialog of the staff menu, and the form that follows a temporary password. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { ProblemDetails } from "../../api/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { tStaff } from "../../i18n/staff.ts";
import { Button, Field } from "../../ui/index.tsx";
import { changePassword, me, type TemporarySignIn, temporarySignIn } from "../me.ts";
import { useAction } from "../requests.ts";
import { ErrorLine, FormDialog } from "./FormDialog.tsx";

/** The server's minimum, in characters. */
const MIN_LENGTH = 8;

function explain(problem: ProblemDetails): string {
  if (problem.code === "wrong_password") return tStaff("password.wrong");
  return problem.code === "no_password" ? tStaff("password.none") : staffErrorText(problem);
}

function usePasswordChange() {
  const { busy, error, run } = useAction(explain);
  const submit = async (fields: FormData, current: string, token: string): Promise<boolean> => {
    const next = String(fields.get("new") ?? "");
    if ([...next].length < MIN_LENGTH) error.value = tStaff("password.short", { length: MIN_LENGTH });
    else if (next !== fields.get("again")) error.value = tStaff("password.differs");
    else if (next === current) error.value = tStaff("password.same");
    else return run(() => changePassword(token, current, next));
    return false;
  };
  return { busy, error, submit };
}

/** Password managers store the new password under the name in the hidden field. */
const NewPasswordFields = ({ agent }: { agent: string }) => (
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

export function TemporaryPasswordForm({ signIn: { agent, token, password } }: { signIn: TemporarySignIn }) {
  const { busy, error, submit } = usePasswordChange();
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector<HTMLInputElement>("[name=new]")?.focus(), []);
  return (
    <form
      ref={form}
      id="sign-in"
      onSubmit={(event) => {
        event.preventDefault();
        void submit(new FormData(event.currentTarget), password, token);
      }}
    >
      <p>{tStaff("password.temporary")}</p>
      <NewPasswordFields agent={agent} />
      <ErrorLine text={error.value} />
      <Button type="submit" primary disabled={busy.value}>
        {tStaff("password.save")}
      </Button>
      <Button onClick={() => (temporarySignIn.value = null)}>{tStaff("form.cancel")}</Button>
    </form>
  );
}
