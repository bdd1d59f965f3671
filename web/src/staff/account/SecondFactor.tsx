/** The dialog in which users manage their own second factor. */

import { useSignal } from "@preact/signals";
import type { SecondFactorSecret, StaffAccount } from "../../api/index.ts";
import { tStaff } from "../../i18n/staff.ts";
import { Button, Field } from "../../ui/index.tsx";
import { callStaff, me } from "../me.ts";
import { FormDialog } from "../parts/FormDialog.tsx";
import { problemText, useAction, useResource } from "../requests.ts";
import type { Credentials } from "../steps.ts";
import { createSecret, Enroll } from "./Enroll.tsx";
import { accountErrorText, t } from "./i18n.ts";
import { CodeField, RecoveryCodes, textOf } from "./parts.tsx";

type Task = "add" | "replace" | "renew" | "remove";

export function SecondFactorDialog({ onClose }: { onClose: () => void }) {
  const chosen = useSignal<Task | null>(null);
  const back = () => (chosen.value = null);
  const { value: task } = chosen;
  if (!task) return <Overview onChoose={(next) => (chosen.value = next)} onClose={onClose} />;
  if (task === "add" || task === "replace") return <AddApp replaces={task === "replace"} onClose={back} />;
  return <ConfirmWithCode task={task} onClose={back} />;
}

function tasksOf({ password, second_factor, second_factor_required }: StaffAccount): Task[] {
  if (password === "none") return [];
  if (!second_factor) return ["add"];
  return second_factor_required ? ["renew", "replace"] : ["renew", "replace", "remove"];
}

function statusOf({ password, second_factor, recovery_codes }: StaffAccount): string {
  if (password === "none") return t("factor.provider");
  return second_factor ? t("factor.on", { count: recovery_codes }) : t("factor.off");
}

function Overview({ onChoose, onClose }: { onChoose: (task: Task) => void; onClose: () => void }) {
  const { data, problem } = useResource(() => callStaff("GET /v1/agents/me/account", {}), "");
  const { value: account } = data;
  return (
    <FormDialog
      key={!account}
      title={t("factor.title")}
      error={problem.value ? problemText(problem.value) : ""}
      onClose={onClose}
    >
      <p role="status">{account && statusOf(account)}</p>
      {account && (
        <div class="factor-tasks">
          {tasksOf(account).map((task) => (
            <Button key={task} primary={task === "add"} onClick={() => onChoose(task)}>
              {t(`factor.${task}`)}
            </Button>
          ))}
        </div>
      )}
    </FormDialog>
  );
}

function AddApp({ replaces, onClose }: { replaces: boolean; onClose: () => void }) {
  const { busy, error, run } = useAction((problem) =>
    problem.code === "sign_in_failed" ? tStaff("password.wrong") : accountErrorText(problem),
  );
  const started = useSignal<{ credentials: Credentials; secret: SecondFactorSecret } | null>(null);
  const start = async (password: string) => {
    const credentials = { agent: me.peek()?.agent ?? "", password };
    started.value = { credentials, secret: await createSecret(credentials) };
  };
  if (started.value)
    return <Enroll Form={FormDialog} {...started.value} replaces={replaces} onDone={onClose} onClose={onClose} />;
  return (
    <FormDialog
      title={t("enroll.title")}
      action={t("continue")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void run(() => start(textOf(fields, "password")))}
      onClose={onClose}
    >
      <p>{t("enroll.password")}</p>
      <Field label={tStaff("password.current")} name="password" type="password" autocomplete="current-password" required />
    </FormDialog>
  );
}

function ConfirmWithCode({ task, onClose }: { task: "renew" | "remove"; onClose: () => void }) {
  const { busy, error, run } = useAction(accountErrorText);
  const codes = useSignal<string[] | null>(null);
  const submit = async (body: { code: string }) => {
    if (task === "remove") return callStaff("POST /v1/agents/me/second-factor/remove", { body }).then(onClose);
    codes.value = (await callStaff("POST /v1/agents/me/second-factor/recovery-codes", { body })).recovery_codes;
  };
  if (codes.value) return <RecoveryCodes Form={FormDialog} codes={codes.value} onDone={onClose} />;
  return (
    <FormDialog
      title={t("factor.title")}
      action={t(`factor.${task}`)}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void run(() => submit({ code: textOf(fields, "code") }))}
      onClose={onClose}
    >
      <p>
        {t(`factor.${task}Explain`)} {t("code.enter")}
      </p>
      <CodeField />
    </FormDialog>
  );
}
