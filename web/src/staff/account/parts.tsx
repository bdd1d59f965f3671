/** What the account forms share. */

import { useLayoutEffect, useRef } from "preact/hooks";
import { Button, DownloadIcon, Field } from "../../ui/index.tsx";
import { ErrorLine, type FormDialogProps } from "../parts/FormDialog.tsx";
import { t } from "./i18n.ts";

export const textOf = (fields: FormData, name: string): string => String(fields.get(name) ?? "");

/** A step of the sign-in page, with the properties of a form dialog. */
export function PageForm({ title, action, disabled, error, isFinal, onSubmit, onClose, children }: FormDialogProps) {
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    form.current?.querySelector<HTMLElement>("input:not([hidden]), .button")?.focus({ preventScroll: true });
  }, [title, action]);
  return (
    <form
      ref={form}
      id="sign-in"
      onSubmit={(event) => {
        event.preventDefault();
        if (!disabled) onSubmit?.(new FormData(event.currentTarget));
      }}
    >
      <h1>{title}</h1>
      {children}
      <ErrorLine text={error} />
      {action && (
        <Button type="submit" primary disabled={disabled}>
          {action}
        </Button>
      )}
      {!isFinal && (
        <Button bare={!!action} onClick={onClose}>
          {t("back")}
        </Button>
      )}
    </form>
  );
}

/** Takes a code from the app or a recovery code, so it has no numeric keyboard. */
export const CodeField = ({ name = "code", label = t("code.label") }: { name?: string; label?: string }) => (
  <Field
    label={label}
    name={name}
    autocomplete="one-time-code"
    autocapitalize="none"
    spellcheck={false}
    maxLength={64}
    required
  />
);

interface RecoveryCodesProps {
  Form: typeof PageForm;
  codes: string[];
  onDone: () => void;
}

export function RecoveryCodes({ Form, codes, onDone }: RecoveryCodesProps) {
  const href = `data:text/plain;charset=utf-8,${encodeURIComponent(`${codes.join("\r\n")}\r\n`)}`;
  const download = () => Object.assign(document.createElement("a"), { href, download: "holdfast-recovery-codes.txt" }).click();
  return (
    <Form title={t("recovery.title")} action={t("recovery.saved")} isFinal onSubmit={onDone} onClose={onDone}>
      <p>{t("recovery.explain")}</p>
      <ul class="recovery-codes">
        {codes.map((code) => (
          <li key={code}>{code}</li>
        ))}
      </ul>
      <Button icon={DownloadIcon} onClick={download}>
        {t("recovery.download")}
      </Button>
    </Form>
  );
}
