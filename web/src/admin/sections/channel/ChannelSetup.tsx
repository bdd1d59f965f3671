/** A channel's page: the steps from its account to a received test message, and its hours and bot. */

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { updateQuery, urlQuery } from "../../../staff/address.ts";
import { Button } from "../../../ui/index.tsx";
import { useDraft } from "../../model/draft.ts";
import type { StoredEntry } from "../../model/edits.ts";
import type { Values } from "../../model/values.ts";
import { Notice } from "../../parts/Notice.tsx";
import { Account } from "./Account.tsx";
import { Connect } from "./Connect.tsx";
import { tChannel as t } from "./i18n.ts";
import { providerOf } from "./providers.ts";
import { Service } from "./Service.tsx";
import { Templates } from "./Templates.tsx";
import { TestMessage } from "./TestMessage.tsx";

import "./channel.css";

const STEPS = ["account", "connect", "templates", "test", "service"] as const;

interface ChannelSetupProps {
  stored: StoredEntry;
  values: Values;
  /** Its health, and the errors that belong to no field. */
  status: ComponentChildren;
}

export default function ChannelSetup({ stored, values, status }: ChannelSetupProps) {
  const isEdited = useDraft().find(stored) !== undefined;
  const content = useRef<HTMLElement>(null);
  const [provider, isNew] = [providerOf(values["kind"]), !stored.base];
  const steps = STEPS.filter((one) => one !== "templates" || provider === "whatsapp");
  const step = (!isNew && steps.find((one) => one === urlQuery.value["step"])) || "account";
  const next = steps[steps.indexOf(step) + 1];
  // A new channel continues with this step as soon as it is applied.
  useEffect(() => {
    if (isNew) updateQuery({ step: "connect" });
  }, [isNew, urlQuery.value["step"]]);
  const open = (one: string) => {
    updateQuery({ step: one }, { step: true });
    content.current?.focus();
  };
  return (
    <>
      <ol class="channel-steps" aria-label={t("steps")}>
        {steps.map((one, index) => (
          <li key={one}>
            <button type="button" aria-current={one === step && "step"} disabled={isNew && index > 0} onClick={() => open(one)}>
              <span aria-hidden="true">{index + 1}</span>
              {t(`step.${one}`)}
            </button>
          </li>
        ))}
      </ol>
      <section class="channel-step" aria-label={t(`step.${step}`)} tabIndex={-1} ref={content}>
        {step === "account" && status}
        {step === "account" && <Account stored={stored} values={values} provider={provider} />}
        {isEdited && (step === "connect" || step === "test") && <Notice>{t("unapplied")}</Notice>}
        {step === "connect" && <Connect name={stored.name} provider={provider} onEdit={() => open("account")} />}
        {step === "templates" && <Templates stored={stored} values={values} />}
        {step === "test" && <TestMessage name={stored.name} isEmail={provider === "email"} />}
        {step === "service" && <Service channel={stored.name} name={String(values["service"])} />}
        {isNew ? (
          <p class="soft">{t("applyFirst")}</p>
        ) : (
          next && (
            <Button primary={!isEdited} onClick={() => open(next)}>
              {t("next", { step: t(`step.${next}`) })}
            </Button>
          )
        )}
      </section>
    </>
  );
}
