/** The sign-in page: a button for each identity provider, and the password form. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Ways } from "../api/index.ts";
import { staffErrorText } from "../i18n/staff/errors.ts";
import { tStaff } from "../i18n/staff.ts";
import { Problem, withRetry } from "../transport/index.ts";
import { Button, Field, LogoIcon } from "../ui/index.tsx";
import { AccountStep } from "./account/deferred.ts";
import { browserStore, SIGN_OUT_UNCONFIRMED, signedOutBy, signIn } from "./me.ts";
import { beginSso, type Failure, fetchMethods, finishSso, takeFailure } from "./sso/flow.ts";
import { tSso } from "./sso/i18n.ts";
import { isSsoCallback, signInStep } from "./steps.ts";

import "./frame.css";
import "./sso/sso.css";

interface SignInError {
  text: string;
  detail?: string | undefined;
}

const describe = (failure: Failure | null): SignInError | null =>
  failure && { text: tSso(failure.reason), detail: failure.detail };

export function SignIn() {
  const step = signInStep.value;
  return (
    <main class="sign-in">
      <div class="methods">
        <LogoIcon class="mark" />
        {!step && <h1>{tStaff("signIn.title")}</h1>}
        {step ? <AccountStep step={step} /> : <Step />}
      </div>
    </main>
  );
}

function Step() {
  const { value: isFinishing } = useSignal(isSsoCallback());
  useEffect(() => {
    if (isFinishing) void finishSso();
  }, [isFinishing]);
  return isFinishing ? <p role="status">{tSso("finishing")}</p> : <MethodChoice />;
}

function MethodChoice() {
  // The last known methods are shown at once, so that the page does not jump when the response arrives.
  const methods = useSignal(browserStore.get<Ways>("methods"));
  const error = useSignal<SignInError | null>(null);
  useEffect(() => {
    error.value = describe(takeFailure());
    withRetry(fetchMethods).then(
      (current) => {
        browserStore.set("methods", current);
        methods.value = current;
      },
      // A node that cannot list providers has only passwords.
      () => (methods.value = null),
    );
  }, [methods, error]);
  const providers = methods.value?.providers ?? [];
  const signOutCode = signedOutBy.value;
  const ended =
    signOutCode && (signOutCode === SIGN_OUT_UNCONFIRMED ? tSso("unconfirmed") : staffErrorText({ code: signOutCode }));
  const forgot = async () => {
    const current = await fetchMethods().catch(() => methods.peek());
    signInStep.value = { kind: "forgot", byEmail: !!current?.password_reset };
  };
  const form = <PasswordForm onForgot={forgot} isMain={providers.length === 0} onError={(text) => (error.value = { text })} />;
  const isForAdmins = methods.value?.passwords === "admins";
  return (
    <>
      <p class="trouble" role="alert">
        {error.value?.text ?? ended}
        {error.value?.detail && <small dir="auto">{error.value.detail}</small>}
      </p>
      {providers.map(({ provider, title }, at) => (
        <Button key={provider} primary={at === 0} onClick={async () => (error.value = describe(await beginSso(provider)))}>
          {tSso("continue", { title })}
        </Button>
      ))}
      {providers.length > 0 && !isForAdmins && <p class="or soft">{tSso("or")}</p>}
      {isForAdmins ? (
        <details>
          <summary class="soft">{tSso("admins")}</summary>
          {form}
        </details>
      ) : (
        form
      )}
    </>
  );
}

interface PasswordFormProps {
  isMain: boolean;
  onForgot: () => void;
  onError: (text: string) => void;
}

function PasswordForm({ isMain, onForgot, onError }: PasswordFormProps) {
  const isBusy = useSignal(false);
  const submit = async (form: HTMLFormElement) => {
    const fields = new FormData(form);
    const text = (name: string) => String(fields.get(name) ?? "");
    isBusy.value = true;
    try {
      await signIn(text("agent").trim(), text("password"));
    } catch (problem) {
      const isUnreachable = !(problem instanceof Problem) || problem.status === 0;
      onError(isUnreachable ? tStaff("signIn.silent") : staffErrorText(problem.details));
      isBusy.value = false;
    }
  };
  return (
    <form
      id="sign-in"
      onSubmit={(sent) => {
        sent.preventDefault();
        void submit(sent.currentTarget);
      }}
    >
      <Field
        label={tStaff("signIn.name")}
        id="agent"
        name="agent"
        autocomplete="username"
        autocapitalize="none"
        spellcheck={false}
        required
        autofocus={isMain}
      />
      <Field
        label={tStaff("signIn.password")}
        id="password"
        name="password"
        type="password"
        autocomplete="current-password"
        required
      />
      <Button type="submit" primary={isMain} disabled={isBusy.value}>
        {tStaff("signIn.go")}
      </Button>
      <Button bare onClick={onForgot}>
        {tStaff("signIn.forgot")}
      </Button>
    </form>
  );
}
