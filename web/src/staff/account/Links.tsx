/** Requesting a password reset, and choosing a password with an invitation or a reset link. */

import { useSignal } from "@preact/signals";
import type { AccountLinkKey } from "../../api/index.ts";
import { tStaff } from "../../i18n/staff.ts";
import { isolate } from "../../i18n/translate.ts";
import { Problem, wait } from "../../transport/index.ts";
import { Field } from "../../ui/index.tsx";
import { pageLanguage } from "../language.ts";
import { callStaff, cancelSignIn, signIn } from "../me.ts";
import { useAction, useResource } from "../requests.ts";
import { sharedSignIn } from "../storage.ts";
import { accountErrorText, t } from "./i18n.ts";
import { NewPasswordFields, newPasswordError } from "./Password.tsx";
import { PageForm, textOf } from "./parts.tsx";

/** Other nodes learn a new password within a second. */
const SIGN_IN_RETRIES_MS = [300, 700, 1500, 3000];

export function ForgotForm() {
  const { busy, error, run } = useAction();
  const isSent = useSignal(false);
  const send = async (agent: string) => {
    await callStaff("POST /v1/sign-in/forgot-password", { body: { agent, language: pageLanguage() } });
    isSent.value = true;
  };
  return (
    <PageForm
      title={t(isSent.value ? "forgot.sentTitle" : "forgot.title")}
      action={isSent.value ? undefined : t("forgot.send")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void run(() => send(textOf(fields, "agent")))}
      onClose={cancelSignIn}
    >
      <p role="status">{t(isSent.value ? "forgot.sent" : "forgot.explain")}</p>
      {!isSent.value && (
        <Field
          label={tStaff("signIn.name")}
          name="agent"
          autocomplete="username"
          autocapitalize="none"
          spellcheck={false}
          required
        />
      )}
    </PageForm>
  );
}

export const AskAdmin = () => (
  <PageForm title={t("forgot.title")} onClose={cancelSignIn}>
    <p>{t("forgot.askAdmin")}</p>
  </PageForm>
);

const removeLinkFromAddress = () => history.replaceState(null, "", location.pathname);

async function signInWithNewPassword(agent: string, password: string): Promise<void> {
  for (const delay of SIGN_IN_RETRIES_MS) {
    try {
      return await signIn(agent, password);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      await wait(delay);
    }
  }
  cancelSignIn();
}

export function LinkForm({ link }: { link: AccountLinkKey }) {
  const { data, problem } = useResource(() => callStaff("POST /v1/sign-in/link", { body: link }), link.key);
  const { busy, error, run } = useAction(accountErrorText);
  const save = async (password: string) => {
    await callStaff("POST /v1/sign-in/link/password", { body: { link, new: password } });
    removeLinkFromAddress();
    await signInWithNewPassword(link.account, password);
  };
  const submit = (fields: FormData) => {
    error.value = newPasswordError(fields);
    if (!error.value) void run(() => save(textOf(fields, "new")));
  };
  const close = () => {
    removeLinkFromAddress();
    cancelSignIn();
  };
  const { value: owner } = data;
  if (!owner) {
    return (
      <PageForm title={problem.value ? t("link.invalidTitle") : tStaff("password.choose")} onClose={close}>
        <p role="status">{t(problem.value ? "link.invalid" : "link.checking")}</p>
      </PageForm>
    );
  }
  const other = sharedSignIn();
  return (
    <PageForm
      title={owner.invitation ? t("link.welcome", { name: isolate(owner.nick) }) : t("forgot.title")}
      action={tStaff("password.save")}
      disabled={busy.value}
      error={error.value}
      onSubmit={submit}
      onClose={close}
    >
      <p>{t("link.choose", { name: link.account })}</p>
      {other && other.agent !== link.account && <p class="soft">{t("link.replaces", { name: other.agent })}</p>}
      <NewPasswordFields agent={link.account} />
    </PageForm>
  );
}
