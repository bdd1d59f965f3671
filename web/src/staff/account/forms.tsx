/** The account forms, which load on demand. */

import { cancelSignIn, finishSignIn, signIn } from "../me.ts";
import { useAction } from "../requests.ts";
import type { Credentials, SignInStep } from "../steps.ts";
import { Enroll } from "./Enroll.tsx";
import { accountErrorText, t } from "./i18n.ts";
import { AskAdmin, ForgotForm, LinkForm } from "./Links.tsx";
import { TemporaryPasswordForm } from "./Password.tsx";
import { CodeField, PageForm, textOf } from "./parts.tsx";

import "./account.css";

export { PasswordDialog } from "./Password.tsx";
export { SecondFactorDialog } from "./SecondFactor.tsx";

export function Step({ step }: { step: SignInStep }) {
  switch (step.kind) {
    case "forgot":
      return step.byEmail ? <ForgotForm /> : <AskAdmin />;
    case "link":
      return <LinkForm link={step.link} />;
    case "code":
      return <CodeForm credentials={step.credentials} />;
    case "temporary":
      return <TemporaryPasswordForm credentials={step.credentials} token={step.token} />;
    case "setup":
      return (
        <Enroll
          Form={PageForm}
          credentials={step.credentials}
          onDone={(signedIn) => finishSignIn(signedIn, step.credentials.password)}
          onClose={cancelSignIn}
        />
      );
  }
}

function CodeForm({ credentials: { agent, password } }: { credentials: Credentials }) {
  const { busy, error, run } = useAction(accountErrorText);
  return (
    <PageForm
      title={t("factor.title")}
      action={t("code.verify")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void run(() => signIn(agent, password, textOf(fields, "code")))}
      onClose={cancelSignIn}
    >
      <p>{t("code.enter")}</p>
      <CodeField />
      <p class="soft">{t("code.lost")}</p>
    </PageForm>
  );
}
