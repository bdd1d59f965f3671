/** Checks a channel's account, registers it, and shows what to enter at the provider. */

import type { ComponentChildren } from "preact";
import type { ChannelWebhook } from "../../../api/index.ts";
import { callStaff } from "../../../staff/index.ts";
import { ErrorLine } from "../../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../../staff/requests.ts";
import { Button, CheckIcon, ClockIcon, WarningIcon } from "../../../ui/index.tsx";
import { activeVersion, TIMEOUT_MS } from "../../model/center.ts";
import { errorText } from "../../model/words.ts";
import { Copyable } from "../../parts/Copy.tsx";
import { Advice } from "./Advice.tsx";
import { tChannel as t } from "./i18n.ts";
import type { Provider } from "./providers.ts";

/** The providers at which Holdfast can register a channel. */
const REGISTRATION: Partial<Record<Provider, "meta" | "telegram">> = {
  whatsapp: "meta",
  messenger: "meta",
  instagram: "meta",
  telegram: "telegram",
};

export const checkChannel = (name: string, register = false) =>
  callStaff("POST /v1/admin/channels/{name}/check", { path: { name }, body: { register }, timeoutMs: TIMEOUT_MS });

export function CheckLine({ state, children }: { state: "passed" | "failed" | "pending"; children: ComponentChildren }) {
  const StateIcon = { passed: CheckIcon, failed: WarningIcon, pending: ClockIcon }[state];
  return (
    <div class={`channel-check is-${state}`}>
      <StateIcon />
      <div>
        <span class="unseen">{t(state)} </span>
        {children}
      </div>
    </div>
  );
}

export function Connect({ name, provider, onEdit }: { name: string; provider: Provider | undefined; onEdit: () => void }) {
  const { data, problem } = useResource(() => checkChannel(name), `${name} ${activeVersion.value}`);
  const { busy, error, run } = useAction(errorText);
  const [checked, registration] = [data.value, provider && REGISTRATION[provider]];
  const isChecking = busy.value || (!checked && !problem.value);
  const check = (register: boolean) => ({
    "aria-disabled": isChecking,
    onClick: () => isChecking || run(async () => (data.value = await checkChannel(name, register))),
  });
  return (
    <div class="channel-columns">
      <div>
        <h2>{t("check")}</h2>
        <div class="admin-rows" role="status">
          {checked?.findings.map(({ text, fix }) => (
            <CheckLine key={text} state={fix ? "failed" : "passed"}>
              <Advice text={text} />
              {fix && (
                <p class="soft">
                  <Advice text={fix} />
                </p>
              )}
            </CheckLine>
          ))}
          {isChecking && <CheckLine state="pending">{t("checking")}</CheckLine>}
        </div>
        <ErrorLine text={error.value || (!checked && problem.value ? errorText(problem.value.details) : "")} />
        <div class="row wrap">
          <Button {...check(false)}>{t("check.again")}</Button>
          {checked?.usable === false && <Button onClick={onEdit}>{t("check.edit")}</Button>}
        </div>
      </div>
      {checked?.webhook && (
        <div>
          <h2>{t("webhook")}</h2>
          {registration && (
            <div class="admin-rows">
              <Button {...check(true)}>{t("register")}</Button>
              <p class="soft">{t(`register.${registration}`)}</p>
            </div>
          )}
          {registration !== "telegram" && <Webhook {...checked.webhook} />}
        </div>
      )}
    </div>
  );
}

function Webhook({ url, verify_token, fields, instructions }: ChannelWebhook) {
  const values = [
    [t("webhook.url"), url],
    [t("webhook.token"), verify_token],
    [t("webhook.fields"), fields.join(", ")],
  ] as const;
  return (
    <>
      <p>
        <Advice text={instructions} />
      </p>
      {values.map(
        ([label, text]) =>
          text && (
            <div key={label} class="labelled">
              <span class="soft">{label}</span>
              <Copyable text={text} label={label} />
            </div>
          ),
      )}
    </>
  );
}
