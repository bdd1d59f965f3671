/** The actions beside the thread: a form for each, and its latest result. */

import { useSignal } from "@preact/signals";
import type { TargetedSubmitEvent } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { ArgumentFields, argumentsIn } from "../../actions/ArgumentFields.tsx";
import { t } from "../../actions/i18n.ts";
import { outcomeText } from "../../actions/lines.ts";
import { type Json, parametersOf } from "../../actions/parameters.ts";
import { Arguments, Result } from "../../actions/RunDetails.tsx";
import { type Run, runsOf } from "../../actions/runs.ts";
import { Values } from "../../actions/Values.tsx";
import type { ActionChoice } from "../../api/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { retryStaff } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import { Lookup, loadsByItself } from "./Lookup.tsx";
import { actionErrorText, useActions } from "./requests.ts";

export function ActionPanel({ conversation }: { conversation: Conversation }) {
  const actions = useActions(conversation.session);
  const runs = runsOf(conversation.model.events.value);
  const forms = actions.filter((action) => !loadsByItself(action));
  return (
    <>
      {actions.filter(loadsByItself).map((action) => (
        <Lookup key={action.name} conversation={conversation} action={action} runs={runs} />
      ))}
      {forms.length > 0 && (
        <section aria-label={t("actions")}>
          <h2>{t("actions")}</h2>
          {forms.map((action) => (
            <Item
              key={action.name}
              session={conversation.session}
              action={action}
              runs={runs.filter(({ proposed }) => proposed.action === action.name)}
            />
          ))}
        </section>
      )}
    </>
  );
}

interface ItemProps {
  session: string;
  action: ActionChoice;
  /** Of this action, oldest first. */
  runs: Run[];
}

function Item({ session, action, runs }: ItemProps) {
  const latest = runs.at(-1);
  const isOpen = useSignal(false);
  const item = useRef<HTMLDivElement>(null);
  const close = () => {
    if (item.current?.contains(document.activeElement)) item.current.querySelector("button")?.focus();
    isOpen.value = false;
  };
  const { ended, stage } = latest ?? {};
  return (
    <div ref={item} class="action-item">
      <Button small aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
        <span class="cut">{displayTitle(action.name, action.title)}</span>
      </Button>
      {isOpen.value && <Form session={session} action={action} runs={runs} onClose={close} />}
      <p role="status" class="soft small-text">
        {latest &&
          `${dayAndTime((ended ?? latest.proposed).at)} · ${ended && ended.outcome === stage ? outcomeText(ended) : t(`stage.${latest.stage}`)}`}
      </p>
      {latest && <Result run={latest} />}
    </div>
  );
}

function Form({ session, action, runs, onClose }: ItemProps & { onClose: () => void }) {
  const parameters = parametersOf(action.parameters);
  const invalid = useSignal<string[]>([]);
  /** A write is sent only after its arguments were shown as they were read. */
  const shown = useSignal<Json | null>(null);
  const isRead = action.effect === "read";
  const { busy, error, run } = useAction(actionErrorText);
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => form.current?.querySelector<HTMLElement>(".field")?.focus(), []);
  useLayoutEffect(() => void form.current?.scrollIntoView({ block: "nearest" }), [shown.value]);
  const submit = async (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const typed = argumentsIn(event.currentTarget, parameters);
    invalid.value = typed.invalid;
    if (typed.invalid.length > 0) return;
    if (!isRead && !shown.value) {
      shown.value = typed.args;
      return;
    }
    // Retries keep the id, so a lost response cannot run the action twice.
    const body = { id: uid(), action: action.name, arguments: typed.args };
    if (await run(() => retryStaff("POST /v1/sessions/{session}/actions", { path: { session }, body }))) onClose();
  };
  const done = runs.filter(({ stage }) => stage === "ok" || stage === "happened");
  return (
    <form ref={form} class="action-form" onSubmit={(event) => void submit(event)} onInput={() => (shown.value = null)}>
      <p class="soft">{action.description}</p>
      <ArgumentFields parameters={parameters} invalid={invalid.value} />
      <div role="status">
        {shown.value && done.length > 0 && (
          <div class="action-details action-repeat">
            <b>{t("run.repeat")}</b>
            {done.map((earlier) => (
              <Arguments key={earlier.proposed.seq} run={earlier} schema={action.parameters} />
            ))}
          </div>
        )}
        {shown.value && (
          <div class="action-details">
            <b>{t("run.warning")}</b>
            <Values value={shown.value} labels={new Map(parameters.map(({ name, label }) => [name, label]))} />
          </div>
        )}
      </div>
      <ErrorLine text={error.value} />
      <div class="row">
        <Button type="submit" aria-disabled={busy.value} onClick={(click) => click.detail > 1 && click.preventDefault()}>
          {t(isRead ? "run.read" : shown.value ? "run.write" : "run.review")}
        </Button>
        {busy.value ? (
          <span class="soft">{t("run.sending")}</span>
        ) : (
          <Button bare onClick={onClose}>
            {t("cancel")}
          </Button>
        )}
      </div>
    </form>
  );
}
