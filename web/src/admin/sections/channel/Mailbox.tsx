/** The form of an email channel. A provider fills in its servers, and leaves only its credentials to enter. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useId, useRef } from "preact/hooks";
import { useResource } from "../../../staff/requests.ts";
import { EntryForm, findingsOf } from "../../form/EntryForm.tsx";
import { entryCount, readEntry } from "../../model/center.ts";
import { useDraft } from "../../model/draft.ts";
import type { StoredEntry } from "../../model/edits.ts";
import { deepEqual, type Value, type Values, withKey } from "../../model/values.ts";
import { tChannel as t } from "./i18n.ts";

const HOSTS = ["gmail", "microsoft", "other"] as const;
const OAUTH_KEYS = ["oauth_token_url", "oauth_client_id", "oauth_client_secret", "oauth_scope"];
const MAIL_KEYS = ["smtp", "from", "username", "password", "connections", ...OAUTH_KEYS];
const TOKEN_URL = /^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/;

const PRESETS: Record<(typeof HOSTS)[number], { values: Values; askedKeys: string[] }> = {
  gmail: {
    values: {
      imap: "imaps://imap.gmail.com",
      smtp: "smtp://smtp.gmail.com:587?tls=required",
      authentication_server: "mx.google.com",
    },
    askedKeys: ["from", "password"],
  },
  microsoft: {
    values: {
      imap: "imaps://outlook.office365.com",
      smtp: "smtp://smtp.office365.com:587?tls=required",
      microsoft_authentication: true,
      connections: 1,
    },
    askedKeys: ["from", "oauth_client_id", "oauth_client_secret"],
  },
  other: { values: {}, askedKeys: ["imap", "smtp", "from", "username", "password", "authentication_server"] },
};

function Row({ label, help, children }: { label: string; help: string; children: (input: { id: string }) => ComponentChildren }) {
  const id = useId();
  const input = { id, "aria-describedby": `${id}-notes` };
  return (
    <div class="admin-field">
      <div class="name">
        <label for={id}>{label}</label>
      </div>
      <div>
        <div class="control">{children(input)}</div>
        <div id={`${id}-notes`} class="admin-notes">
          <p class="soft">{help}</p>
        </div>
      </div>
    </div>
  );
}

export function Mailbox({ stored, values, keys }: { stored: StoredEntry; values: Values; keys: string[] }) {
  const draft = useDraft();
  // The page cannot read a stored SMTP server, so the other values of a preset identify it.
  const matches = (preset: Values) =>
    Object.keys(preset).every((key) => ["smtp", "connections"].includes(key) || preset[key] === values[key]);
  const host = HOSTS.find((one) => matches(PRESETS[one].values)) ?? "other";
  const choose = (next: (typeof HOSTS)[number] = "other") => {
    const obsolete = [
      ...Object.keys(PRESETS[host].values),
      ...OAUTH_KEYS,
      "oauth_refresh_token",
      "password",
      "authentication_server",
      "microsoft_authentication",
    ];
    draft.put(stored, { ...obsolete.reduce((rest, key) => withKey(rest, key, undefined), values), ...PRESETS[next].values });
  };
  const setTenant = (id: string) =>
    draft.put(
      stored,
      withKey(values, "oauth_token_url", id ? `https://login.microsoftonline.com/${id}/oauth2/v2.0/token` : undefined),
    );
  const { askedKeys } = PRESETS[host];
  const unused = stored.base ? [] : [...PRESETS.other.askedKeys, "microsoft_authentication"];
  const isNeeded = (key: string) =>
    findingsOf(draft, stored).errors.some((error) => error.key === key) || (key in values && !(key in PRESETS[host].values));
  const rest = keys.filter((key) => !askedKeys.includes(key) && (!unused.includes(key) || isNeeded(key)));
  return (
    <>
      <div class="admin-fields">
        <Row label={t("mailbox.provider")} help={t(`mailbox.${host}.help`)}>
          {(input) => (
            <select
              {...input}
              class="field"
              value={host}
              onChange={({ currentTarget }) => choose(HOSTS[currentTarget.selectedIndex])}
            >
              {HOSTS.map((one) => (
                <option key={one} value={one}>
                  {t(`mailbox.${one}`)}
                </option>
              ))}
            </select>
          )}
        </Row>
        {host === "microsoft" && (
          <Row label={t("mailbox.tenant")} help={t("mailbox.tenant.help")}>
            {(input) => (
              <input
                {...input}
                class="field"
                autocomplete="off"
                value={TOKEN_URL.exec(String(values["oauth_token_url"]))?.[1] ?? ""}
                onInput={({ currentTarget }) => setTenant(currentTarget.value.replace(/[^\w.-]/g, ""))}
              />
            )}
          </Row>
        )}
      </div>
      <EntryForm stored={stored} only={askedKeys} />
      {!stored.base && entryCount("mail") === 0 && <CopyToMailToggle version={stored.version} values={values} />}
      {stored.base && entryCount("mail") > 0 && <CopyPasswordToggle base={stored.base} password={values["password"]} />}
      <EntryForm stored={stored} only={rest} />
    </>
  );
}

/** Keeps a copy of a new mailbox's login in `[mail]`, which has no refresh token. */
function CopyToMailToggle({ version, values }: { version: number; values: Values }) {
  const draft = useDraft();
  const entry = { section: "mail", name: "", version };
  const copy = values["oauth_refresh_token"]
    ? undefined
    : MAIL_KEYS.reduce<Values>((all, key) => withKey(all, key, values[key]), {});
  const isOn = useSignal(copy !== undefined && deepEqual(draft.find(entry)?.values, copy));
  useEffect(() => {
    if (isOn.value) draft.put(entry, copy);
  }, [JSON.stringify(copy)]);
  const toggle = (checked: boolean) => {
    isOn.value = checked;
    draft.put(entry, checked ? copy : undefined);
  };
  if (!copy) return null;
  return (
    <div class="admin-fields">
      <Row label={t("mailbox.share")} help={t("mailbox.share.help")}>
        {(input) => (
          <input
            {...input}
            type="checkbox"
            class="toggle"
            checked={isOn.value}
            onChange={({ currentTarget }) => toggle(currentTarget.checked)}
          />
        )}
      </Row>
    </div>
  );
}

/** Offers a mailbox's new password to `[mail]`, if that has the same login. The page cannot compare the servers. */
function CopyPasswordToggle({ base, password }: { base: Values; password: Value | undefined }) {
  const draft = useDraft();
  const mail = useResource(() => readEntry({ section: "mail", name: "" }), "mail").data.value;
  const isSameLogin = mail?.base?.["password"] && ["from", "username"].every((key) => mail.base?.[key] === base[key]);
  const isOffered = !!isSameLogin && !!password && password !== base["password"];
  const isOn = useSignal(true);
  const hasCopied = useRef(false);
  useEffect(() => {
    const copies = isOffered && isOn.value;
    if (mail && (copies || hasCopied.current))
      draft.put(mail, withKey(draft.find(mail)?.values ?? mail.base, "password", copies ? password : mail.base?.["password"]));
    hasCopied.current = copies;
  }, [isOffered, isOn.value, password]);
  if (!isOffered) return null;
  return (
    <div class="admin-fields">
      <Row label={t("mailbox.samePassword")} help={t("mailbox.samePassword.help")}>
        {(input) => (
          <input {...input} type="checkbox" class="toggle" checked={isOn.value} onChange={() => (isOn.value = !isOn.value)} />
        )}
      </Row>
    </div>
  );
}
