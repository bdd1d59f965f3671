/** The actions beside the thread: a form for each, and its latest result. */

import { useSignal } from "@preact/signals";
import type { TargetedSubmitEvent } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { ArgumentFields, argumentsIn } from "../../actions/ArgumentFields.tsx";
import { t } from "../../actions/i18n.ts";
import { outcomeText } from "../../actions/lines.ts";
import { parametersOf } from "../../actions/parameters.ts";
import { Result } from "../../actions/RunDetails.tsx";
import { type Run, runsOf } from "../../actions/runs.ts";
import type { ActionChoice } from "../../api/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { retryStaff } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import { explain, useAvailable } from "./requests.ts";

export function ActionPanel({ one }: { one: Conversation }) {
  const actions = useAvailable(one.session);
  const runs = runsOf(one.model.events.value);
  if (actions.length === 0) return null;
  return (
    <section aria-label={t("actions")}>
      <h2>{t("actions")}</h2>
      {actions.map((action) => (
        <Item
          key={action.name}
          session={one.session}
          action={action}
          latest={runs.findLast(({ proposed }) => proposed.action === action.name)}
        />
      ))}
    </section>
  );
}

interface ItemProps {
  session: string;
  action: ActionChoice;
}

function Item({ session, action, latest }: ItemProps & { latest: Run | undefined }) {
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
      {isOpen.value && <Form session={session} action={action} onClose={close} />}
      <p role="status" class="soft small-text">
        {latest &&
          `${dayAndTime((ended ?? latest.proposed).at)} · ${ended && ended.outcome === stage ? outcomeText(ended) : t(`stage.${latest.stage}`)}`}
      </p>
      {latest && <Result run={latest} />}
    </div>
  );
}

function Form({ session, action, onClose }: ItemProps & { onClose: () => void }) {
  const parameters = parametersOf(action.parameters);
  const invalid = useSignal<string[]>([]);
  const { busy, error, run } = useAction(explain);
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    form.current?.querySelector<HTMLElement>(".field")?.focus();
    form.current?.scrollIntoView({ block: "nearest" });
  }, []);
  const submit = async (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const typed = argumentsIn(event.currentTarget, parameters);
    invalid.value = typed.invalid;
    if (typed.invalid.length > 0) return;
    // Retries keep the id, so a lost response cannot run the action twice.
    const body = { id: uid(), action: action.name, arguments: typed.args };
    if (await run(() => retryStaff("POST /v1/sessions/{session}/actions", { path: { session }, body }))) onClose();
  };
  const isRead = action.effect === "read";
  return (
    <form ref={form} class="action-form" onSubmit={(event) => void submit(event)}>
      <p class="soft">{action.description}</p>
      <ArgumentFields parameters={parameters} invalid={invalid.value} />
      {!isRead && <p>{t("run.warning")}</p>}
      <ErrorLine text={error.value} />
      <div class="row">
        <Button type="submit" aria-disabled={busy.value}>
          {t(isRead ? "run.read" : "run.write")}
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
