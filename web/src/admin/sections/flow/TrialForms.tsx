/** The controls of the trial chat: its circumstances, and what the customer, the agent and external systems do. */

import type { FlowTrial, FlowTrialAction, FlowTrialScript } from "../../../api/index.ts";
import { CUSTOMER_LANGUAGES, language, languageName } from "../../../i18n/index.ts";
import { Button, Field, SendIcon } from "../../../ui/index.tsx";
import type { Catalog } from "../../model/catalog.ts";
import { tFlow as t } from "./i18n.ts";
import { resultText, shortKey } from "./words.ts";

export type Script = Omit<FlowTrialScript, "actions">;

/** Passes a form's non-empty fields to `use`. */
const submitHandler = (use: (fields: Record<string, string>, form: HTMLFormElement) => void) => (submit: SubmitEvent) => {
  submit.preventDefault();
  const form = submit.currentTarget as HTMLFormElement;
  const fields = [...new FormData(form)].map(([name, value]) => [name, String(value).trim()]);
  use(Object.fromEntries(fields.filter(([, value]) => value)), form);
};

/** A weekday's noon, when most services are open. */
function defaultTime(): string {
  const day = new Date();
  while (day.getUTCDay() % 6 === 0) day.setUTCDate(day.getUTCDate() + 1);
  return `${day.toISOString().slice(0, 10)}T12:00`;
}

export function TrialSetup({ catalog, onStart }: { catalog: Catalog; onStart: (script: Script) => void }) {
  const services = catalog("service").map(({ name, title }) => ({ value: name, label: title }));
  const languages = [...new Set([language.value.slice(0, 2), ...CUSTOMER_LANGUAGES])];
  if (services.length === 0) return <p class="soft">{t("needs.service")}</p>;
  const start = ({ service, unstaffed, signedIn, ...begin }: Record<string, string>) =>
    onStart({ service, unstaffed: Boolean(unstaffed), begin: signedIn ? { ...begin, identity: "trial" } : begin });
  return (
    <form class="admin-rows" onSubmit={submitHandler(start)}>
      <p class="soft">{t("trial.help")}</p>
      <Button type="submit">{t("trial.start")}</Button>
      <details>
        <summary>{t("trial.circumstances")}</summary>
        <div class="admin-rows">
          {services.length > 1 && (
            <Field name="service" label={t("trial.service")} choices={services} emptyLabel={t("trial.anyService")} />
          )}
          <Field name="at" type="datetime-local" label={t("trial.at")} defaultValue={defaultTime()} />
          <Field name="customer" label={t("var.nick")} defaultValue="Maria" />
          <Field name="contact.email" label={t("var.contact.email")} />
          <Field
            name="customer.language"
            label={t("trial.language")}
            choices={languages.map((value) => ({ value, label: languageName(value) }))}
          />
          {(["signedIn", "unstaffed"] as const).map((name) => (
            <label key={name} class="admin-check">
              <input type="checkbox" name={name} />
              {t(`trial.${name}`)}
            </label>
          ))}
        </div>
      </details>
    </form>
  );
}

export function TrialActions({
  trial: { entries, possible, expected_values },
  onAct,
}: {
  trial: FlowTrial;
  onAct: (action: FlowTrialAction) => void;
}) {
  const canSay = possible.includes("say");
  const question = entries.findLast(({ kind, choices }) => choices.length > 0 || kind !== "message");
  const send = (action: (fields: Record<string, string>) => FlowTrialAction | undefined) =>
    submitHandler((fields, form) => {
      const made = action(fields);
      if (made) onAct(made);
      form.reset();
    });
  const results = ["solved", "agent", "failed"].map((value) => ({ value, label: resultText({}, value) }));
  return (
    <>
      <div class="row wrap flow-answers">
        {canSay &&
          question?.choices.map((text) => (
            <Button key={text} small onClick={() => onAct({ kind: "say", text })}>
              {text}
            </Button>
          ))}
      </div>
      {possible.includes("bot") && (
        <form class="admin-rows" onSubmit={send(({ text, result }) => ({ kind: "bot", text, result }))}>
          <Field name="text" label={t("trial.botText")} autocomplete="off" />
          <Field name="result" label={t("trial.botResult")} choices={results} emptyLabel={t("trial.botContinues")} />
          <Button type="submit" small>
            {t("trial.bot")}
          </Button>
        </form>
      )}
      {possible.includes("respond") && (
        <form class="admin-rows" onSubmit={send((values) => ({ kind: "respond", values }))}>
          {expected_values.map((key) => (
            <Field key={key} name={key} label={shortKey(key)} autocomplete="off" />
          ))}
          <Button type="submit" small>
            {t("trial.respond")}
          </Button>
        </form>
      )}
      <form class="row flow-composer" onSubmit={send(({ text }) => (text && canSay ? { kind: "say", text } : undefined))}>
        <input
          name="text"
          class="field"
          dir="auto"
          autocomplete="off"
          maxLength={2000}
          readOnly={!canSay}
          aria-label={t("trial.write")}
          placeholder={t(canSay ? "trial.write" : "trial.closed")}
        />
        <Button type="submit" icon={SendIcon} iconLabel={t("trial.send")} aria-disabled={!canSay} />
      </form>
      <div class="row wrap">
        {(["accept", "end", "reject", "wait"] as const)
          .filter((kind) => possible.includes(kind))
          .map((kind) => (
            <Button key={kind} small onClick={() => onAct({ kind })}>
              {t(`trial.${kind}`)}
            </Button>
          ))}
      </div>
    </>
  );
}
