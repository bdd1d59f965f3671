/** Adding an authenticator app: the QR code, its first code, and the recovery codes. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { encode } from "uqr";
import type { SecondFactorEnabled, SecondFactorSecret, SignedIn } from "../../api/index.ts";
import { Field } from "../../ui/index.tsx";
import { callStaff, deviceName, me, replaceToken } from "../me.ts";
import { useAction } from "../requests.ts";
import type { Credentials } from "../steps.ts";
import { accountErrorText, t } from "./i18n.ts";
import { CodeField, type PageForm, RecoveryCodes, textOf } from "./parts.tsx";

export const createSecret = (credentials: Credentials) =>
  callStaff("POST /v1/sign-in/second-factor/secret", { body: { ...credentials, device: deviceName() } });

interface EnrollProps {
  Form: typeof PageForm;
  credentials: Credentials;
  /** Requested if absent. */
  secret?: SecondFactorSecret;
  /** Whether the account already has an app. */
  replaces?: boolean;
  onDone: (signedIn: SignedIn) => void;
  onClose: () => void;
}

export function Enroll({ Form, credentials, secret: given, replaces, onDone, onClose }: EnrollProps) {
  const { busy, error, run } = useAction(accountErrorText);
  const secret = useSignal(given);
  const enabled = useSignal<SecondFactorEnabled | null>(null);
  useEffect(() => {
    if (!given) void run(async () => (secret.value = await createSecret(credentials)));
  }, []);
  const enable = async (fields: FormData) => {
    const codes = { code: textOf(fields, "code"), current_code: textOf(fields, "current") || null };
    const body = { ...credentials, ...codes, secret: secret.peek()?.secret ?? "", device: deviceName() };
    const request = callStaff("POST /v1/sign-in/second-factor/enable", { body });
    if (me.peek()) await replaceToken(request.then(({ signed_in }) => signed_in));
    enabled.value = await request;
  };
  const { value: result } = enabled;
  if (result) return <RecoveryCodes Form={Form} codes={result.recovery_codes} onDone={() => onDone(result.signed_in)} />;
  return (
    <Form
      title={t("enroll.title")}
      action={secret.value && t("code.verify")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void run(() => enable(fields))}
      onClose={onClose}
    >
      <p>
        {!me.value && t("factor.required")} {t("enroll.scan")}
      </p>
      {secret.value && (
        <>
          <QrCode text={secret.value.uri} />
          <p class="soft">
            {t("enroll.manual")} <code class="setup-key">{secret.value.secret.replace(/.{4}(?!$)/g, "$& ")}</code>
          </p>
          <Field label={t("enroll.code")} name="code" inputMode="numeric" autocomplete="one-time-code" maxLength={8} required />
          {replaces && <CodeField name="current" label={t("enroll.current")} />}
        </>
      )}
    </Form>
  );
}

/** Black on white in both color schemes, because some scanners read nothing else. */
function QrCode({ text }: { text: string }) {
  const { data, size } = encode(text, { border: 4 });
  const modules = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")));
  return (
    <svg class="qr-code" viewBox={`0 0 ${size} ${size}`} shape-rendering="crispEdges" role="img" aria-label={t("enroll.qr")}>
      <rect width={size} height={size} fill="#fff" />
      <path d={modules.join("")} fill="#000" />
    </svg>
  );
}
