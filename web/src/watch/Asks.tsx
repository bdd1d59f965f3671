/** The dialogs in which a supervisor transfers or closes a monitored conversation. */

import { useSignal } from "@preact/signals";
import { isolate } from "../i18n/index.ts";
import { Routing } from "../routing/Routing.tsx";
import { choices, queueTitle } from "../staff/choices.ts";
import { colleagueLabel, useColleagues } from "../staff/colleagues.tsx";
import { type Choice, Combobox, exactMatch } from "../staff/parts/Combobox.tsx";
import { Dialog } from "../staff/parts/Dialog.tsx";
import { Button, Field } from "../ui/index.tsx";
import { tWatch } from "./i18n.ts";
import type { DialogRequest, SupervisorState } from "./state.ts";

export function Dialogs({ supervisor }: { supervisor: SupervisorState }) {
  const request = supervisor.dialog.value;
  if (!request) return null;
  if (request.kind === "routing") return <Routing {...request} onClose={() => (supervisor.dialog.value = null)} />;
  return request.kind === "hand" ? (
    <TransferDialog key={request.session} request={request} supervisor={supervisor} />
  ) : (
    <CloseDialog request={request} supervisor={supervisor} />
  );
}

/**
 * Returns the queues and colleagues in one list. Each value starts with "queue" or "agent", because a queue
 * and an agent can have the same name.
 */
function targets(): Choice[] {
  const queues = choices.value?.queues ?? [];
  const agents = choices.value?.agents ?? [];
  return [
    ...queues.map(({ queue }) => ({ value: `queue ${queue}`, label: queueTitle(queue), group: tWatch("hand.queue") })),
    ...agents.map((one) => ({
      value: `agent ${one.agent}`,
      label: colleagueLabel(one),
      hint: one.queues.map(queueTitle).join(", "),
      group: tWatch("hand.colleague"),
    })),
  ];
}

interface DialogProps {
  request: DialogRequest;
  supervisor: SupervisorState;
}

function TransferDialog({ request: { session, name }, supervisor }: DialogProps) {
  const text = useSignal("");
  const error = useSignal("");
  const emptyText = useColleagues(() => [text.value.trim()]);
  const all = targets();
  const close = () => (supervisor.dialog.value = null);
  const submit = (form: HTMLFormElement) => {
    const fields = new FormData(form);
    const typed = String(fields.get("target") ?? "").trim();
    const choice = exactMatch(all, typed);
    if (!choice) {
      error.value = tWatch("hand.unknown", { name: isolate(typed) });
      return;
    }
    const [kind = "", id = ""] = choice.value.split(/ (.*)/s);
    close();
    void supervisor.transfer(
      session,
      kind === "agent" ? { agent: id } : { queue: id },
      choice.label,
      String(fields.get("word") ?? "").trim(),
    );
  };
  const title = tWatch("hand.title", { name: isolate(name) });
  return (
    <Dialog label={title} class="ask" onClose={close}>
      <form
        onSubmit={(sent) => {
          sent.preventDefault();
          submit(sent.currentTarget);
        }}
      >
        <h2>{title}</h2>
        <Combobox
          name="target"
          label={tWatch("hand.to")}
          emptyText={emptyText}
          choices={all}
          text={text.value}
          onText={(next) => {
            text.value = next;
            error.value = "";
          }}
          error={error.value}
        />
        <Field label={tWatch("hand.note")} name="word" lines={2} />
        <div class="row">
          <Button type="submit" primary>
            {tWatch("hand.go")}
          </Button>
          <Button onClick={close}>{tWatch("dialog.cancel")}</Button>
        </div>
      </form>
    </Dialog>
  );
}

function CloseDialog({ request, supervisor }: DialogProps) {
  const close = () => (supervisor.dialog.value = null);
  const title = tWatch("close.title", { name: isolate(request.name) });
  return (
    <Dialog label={title} class="ask" onClose={close}>
      <form
        onSubmit={(sent) => {
          sent.preventDefault();
          close();
          void supervisor.close(request);
        }}
      >
        <h2>{title}</h2>
        <p>{tWatch("close.what")}</p>
        <div class="row">
          <Button type="submit" primary>
            {tWatch("act.close")}
          </Button>
          <Button onClick={close}>{tWatch("dialog.cancel")}</Button>
        </div>
      </form>
    </Dialog>
  );
}
