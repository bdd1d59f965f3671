/** Write-only controls. The page never has a stored secret, only the server's placeholder for it. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button, EyeIcon, EyeOffIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { useDraft } from "../model/draft.ts";
import { entryOf } from "../model/schema.ts";
import { asList, isFileReference, isSecretPlaceholder } from "../model/values.ts";
import { errorText } from "../model/words.ts";
import type { ControlProps } from "./context.ts";

/** A signing secret of Standard Webhooks. */
const newSigningSecret = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;

export function SecretInput({ schema, path, value, base, label, required, input, onChange }: ControlProps) {
  const box = useRef<HTMLDivElement>(null);
  const isReplacing = useSignal(false);
  const isRevealed = useSignal(false);
  useLayoutEffect(() => {
    if (isReplacing.value) box.current?.querySelector<HTMLElement>(".field")?.focus();
  }, [isReplacing.value]);
  if (isSecretPlaceholder(value) && !isReplacing.value) {
    const origin = String(value).replace(/^\(hidden[^)]*\)\s*/, "");
    return (
      <div class="row">
        <input {...input} class="field stored" readOnly value={origin ? `${origin}/…` : t("secret.stored")} />
        <Button aria-label={t("secret.replaceLabel", { label })} onClick={() => (isReplacing.value = true)}>
          {t("secret.replace")}
        </Button>
        {!required && (
          <Button bare aria-label={t("form.removeLabel", { label })} onClick={() => onChange(undefined)}>
            {t("form.remove")}
          </Button>
        )}
      </div>
    );
  }
  const description = schema.description ?? "";
  const isMultiline = /\bPEM\b|JSON key|\.p8/.test(description);
  const isPlain = isMultiline || isFileReference(value) || ["url", "upstream"].includes(path.at(-1) ?? "");
  const shared = {
    ...input,
    class: "field",
    spellcheck: false,
    value: isSecretPlaceholder(value) ? "" : String(value ?? ""),
    placeholder: isSecretPlaceholder(value) ? t("secret.unchanged") : "",
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) =>
      onChange(currentTarget.value || (isReplacing.value ? base : undefined)),
  };
  const generate = () => {
    isRevealed.value = true;
    onChange(newSigningSecret());
  };
  return (
    <div class="row" ref={box}>
      {isMultiline ? (
        <textarea rows={3} {...shared} />
      ) : isPlain || isRevealed.value ? (
        <input autocomplete="off" {...shared} />
      ) : (
        <input type="password" autocomplete="new-password" {...shared} />
      )}
      {!isPlain && (
        <Button
          bare
          icon={isRevealed.value ? EyeOffIcon : EyeIcon}
          iconLabel={t(isRevealed.value ? "secret.hide" : "secret.show")}
          onClick={() => (isRevealed.value = !isRevealed.value)}
        />
      )}
      {description.includes("whsec_") && <Button onClick={generate}>{t("secret.generate")}</Button>}
    </div>
  );
}

/** The current secret, followed by the previous one during a rotation. */
export function SecretList(props: ControlProps) {
  const { schema, value, base, label, input, onChange } = props;
  const secrets = asList(value);
  const stored = asList(base);
  const rows = secrets.length > 0 ? secrets : [""];
  return (
    <div class="admin-rows">
      {rows.map((secret, index) => (
        <SecretInput
          {...props}
          key={rows.length - index}
          schema={{ ...entryOf(schema), description: schema.description }}
          value={secret}
          base={stored[index - (rows.length - stored.length)]}
          required={props.required && rows.length === 1}
          label={index === 0 ? label : t("secret.previous", { label })}
          input={index === 0 ? input : { "aria-label": t("secret.previous", { label }) }}
          onChange={(next) => {
            const all = next === undefined ? rows.toSpliced(index, 1) : rows.with(index, next);
            onChange(all.length > 1 || Array.isArray(base) ? all : all[0]);
          }}
        />
      ))}
      {stored.length === 1 && secrets.length === 1 && (
        <Button small onClick={() => onChange(["", ...stored])}>
          {t("secret.rotate")}
        </Button>
      )}
    </div>
  );
}

/** Only the key's hash is configured. The change panel shows the key after it is applied. */
export function ApiKey({ value, onChange }: ControlProps) {
  const draft = useDraft();
  const { busy, error, run } = useAction(errorText);
  const state = value === undefined ? "key.none" : isSecretPlaceholder(value) ? "key.stored" : "key.new";
  return (
    <div class="admin-rows">
      <p role="status">{t(state)}</p>
      <Button disabled={busy.value} onClick={() => void run(async () => onChange(await draft.generateKey()))}>
        {t("key.generate")}
      </Button>
      <ErrorLine text={error.value} />
    </div>
  );
}
