/** Controls for the mail settings that the file writes as a URL, a timestamp or a template. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { Button } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { isSecretPlaceholder, type Value } from "../model/values.ts";
import type { ControlProps } from "./context.ts";
import { ENCRYPTIONS, PORTS, readServer, type Server, writeServer } from "./mailServer.ts";

export function ServerInput({ path, value, label, input, onChange }: ControlProps) {
  const protocol = path[0] === "imap" ? "imap" : "smtp";
  const typed = useSignal<{ server: Server; value: Value | undefined } | null>(null);
  const url = String(value ?? "");
  if (isSecretPlaceholder(value)) {
    const address = url.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/, "");
    return (
      <div class="row">
        <input {...input} class="field stored" readOnly value={address || t("secret.stored")} />
        <Button aria-label={t("secret.replaceLabel", { label })} onClick={() => onChange(undefined)}>
          {t("secret.replace")}
        </Button>
      </div>
    );
  }
  const stored: Server = readServer(protocol, url) ?? { host: url, port: "", encryption: "starttls" };
  const server = typed.value && typed.value.value === value ? typed.value.server : stored;
  const set = (change: Partial<Server>) => {
    const next = { ...server, ...change };
    typed.value = { server: next, value: writeServer(protocol, next) };
    onChange(typed.value.value);
  };
  // A well-known port implies its encryption, but never switches it off.
  const setPort = (port: string) =>
    set({ port, encryption: (["tls", "starttls"] as const).find((one) => PORTS[protocol][one] === port) ?? server.encryption });
  return (
    <div class="admin-rows">
      <input
        {...input}
        class="field"
        autocomplete="off"
        spellcheck={false}
        placeholder={`${protocol}.example.com`}
        value={server.host}
        onInput={({ currentTarget }) => set({ host: currentTarget.value })}
      />
      {server.host !== value && (
        <div class="row wrap">
          <span aria-hidden="true">{t("mail.port")}</span>
          <input
            class="field short"
            inputMode="numeric"
            aria-label={`${label}: ${t("mail.port")}`}
            placeholder={PORTS[protocol][server.encryption]}
            value={server.port}
            onInput={({ currentTarget }) => setPort(currentTarget.value.replace(/\D/g, ""))}
          />
          <select
            class="field fit"
            aria-label={`${label}: ${t("mail.encryption")}`}
            value={server.encryption}
            onChange={({ currentTarget }) => set({ encryption: ENCRYPTIONS[currentTarget.selectedIndex] ?? "tls" })}
          >
            {ENCRYPTIONS.map((one) => (
              <option key={one} value={one}>
                {t(`mail.${one}`)}
              </option>
            ))}
          </select>
        </div>
      )}
    </div>
  );
}

/** In the browser's time zone. */
export function DateTimeInput({ value, input, onChange }: ControlProps) {
  const at = new Date(String(value));
  const local = new Date(at.getTime() - at.getTimezoneOffset() * 60_000);
  return (
    <input
      {...input}
      type="datetime-local"
      class="field fit"
      max="9999-12-31T00:00"
      value={local.toJSON()?.slice(0, 16) ?? ""}
      onInput={({ currentTarget }) => onChange(new Date(currentTarget.value).toJSON()?.replace(".000", ""))}
    />
  );
}

export function SignatureInput({ value, input, onChange }: ControlProps) {
  const field = useRef<HTMLTextAreaElement>(null);
  const mark = `[${t("mail.agent")}]`;
  const save = () => onChange(field.current?.value.replaceAll(mark, "{{ agent }}") || undefined);
  const insert = () => {
    field.current?.setRangeText(mark, field.current.selectionStart, field.current.selectionEnd, "end");
    field.current?.focus();
    save();
  };
  return (
    <div class="admin-rows">
      <textarea
        {...input}
        ref={field}
        class="field"
        dir="auto"
        rows={4}
        value={String(value ?? "").replace(/\{\{( agent |agent)\}\}/g, mark)}
        onInput={save}
      />
      <Button small onClick={insert}>
        {t("mail.agent")}
      </Button>
    </div>
  );
}
