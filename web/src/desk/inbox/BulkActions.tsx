/** The buttons and dialogs of the bulk actions, and their results. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { availableTags, choices, resultName, serviceOf, tagTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { Choose, meant } from "../../staff/parts/Choose.tsx";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { Button, CheckIcon, CloseIcon, Field, WarningIcon } from "../../ui/index.tsx";
import { transferTargets, useAvailability } from "../collaboration/invitees.ts";
import { tDesk } from "../i18n.ts";
import { type Action, addTag, assign, type Bulk, close, take } from "./actions.ts";
import { tInbox as t } from "./i18n.ts";

interface ActionProps {
  entries: readonly InboxEntry[];
  onRun: (action: Action) => void;
}

type DialogProps = ActionProps & { onClose: () => void };

const DIALOGS = { assign: AssignDialog, tag: TagDialog, close: CloseDialog };

export function BulkActions({ entries, isBusy, onRun }: ActionProps & { isBusy: boolean }) {
  const open = useSignal<keyof typeof DIALOGS | null>(null);
  const Dialog = open.value && DIALOGS[open.value];
  const canClose = !isBusy && entries.some(({ status }) => status !== "closed");
  const canChange = !isBusy && entries.some(({ status }) => status !== "closed" && status !== "follow_up");
  const run = (action: Action) => {
    open.value = null;
    onRun(action);
  };
  return (
    <div class="row" role="group" aria-label={t("actions")}>
      <Button small disabled={!canChange} onClick={() => run(take)}>
        {t("take")}
      </Button>
      <Button small disabled={!canChange} onClick={() => (open.value = "assign")}>
        {t("assign")}
      </Button>
      {availableTags().length > 0 && (
        <Button small disabled={!canChange} onClick={() => (open.value = "tag")}>
          {t("tag")}
        </Button>
      )}
      <Button small disabled={!canClose} onClick={() => (open.value = "close")}>
        {t("close")}
      </Button>
      {Dialog && <Dialog entries={entries} onRun={run} onClose={() => (open.value = null)} />}
    </div>
  );
}

function AssignDialog({ entries, onRun, onClose }: DialogProps) {
  useAvailability();
  const text = useSignal("");
  const targets = transferTargets(choices.value);
  const target = meant(targets, text.value);
  const staysParked = target && "agent" in target.target && entries.every(({ status }) => status === "parked");
  return (
    <FormDialog
      title={t("assign.title", { count: entries.length })}
      action={t("assign")}
      disabled={!target}
      onSubmit={() => target && onRun(assign(target))}
      onClose={onClose}
    >
      <p class="soft">{t("assign.hint")}</p>
      <Choose
        name="target"
        label={tDesk("transfer.to")}
        choices={targets}
        text={text.value}
        onText={(next) => (text.value = next)}
      />
      <p class="availability" role="status">
        {!staysParked && target?.warning}
      </p>
    </FormDialog>
  );
}

function TagDialog({ entries, onRun, onClose }: DialogProps) {
  return (
    <FormDialog
      title={t("tag.title", { count: entries.length })}
      action={tDesk("tags.add")}
      onSubmit={(fields) => onRun(addTag(String(fields.get("tag"))))}
      onClose={onClose}
    >
      <Field name="tag" label={t("tag.name")} choices={availableTags().map((tag) => ({ value: tag, label: tagTitle(tag) }))} />
    </FormDialog>
  );
}

function CloseDialog({ entries, onRun, onClose }: DialogProps) {
  const lists = entries
    .filter(({ status }) => status !== "follow_up")
    .map(({ service }) => serviceOf(service)?.dispositions ?? []);
  // A service without dispositions accepts any.
  const common = [...new Set(lists.flat())].filter((code) => lists.every((list) => list.length === 0 || list.includes(code)));
  return (
    <FormDialog
      title={t("close.title", { count: entries.length })}
      action={t("close")}
      onSubmit={(fields) => onRun(close(String(fields.get("disposition") ?? "")))}
      onClose={onClose}
    >
      <p>{t("close.hint")}</p>
      {common.length > 0 && (
        <Field
          name="disposition"
          label={tDesk("finish.result")}
          emptyLabel={t("close.none")}
          choices={common.map((code) => ({ value: code, label: resultName(code) }))}
        />
      )}
    </FormDialog>
  );
}

/** It takes the focus, because the button that started the action is now disabled. */
export function Results({ bulk }: { bulk: Bulk }) {
  const box = useRef<HTMLElement>(null);
  const [total, results] = [bulk.total.value, bulk.results.value];
  const [done, failed] = [results.filter(({ isDone }) => isDone), results.filter(({ isDone }) => !isDone)];
  useEffect(() => {
    if (document.activeElement?.matches("body, .list-tools button")) box.current?.focus();
  }, [results]);
  if (total === 0) return null;
  return (
    <section ref={box} class="bulk-results" aria-label={t("results")} tabIndex={-1}>
      <div class="row">
        <b class="grow" role="status">
          {bulk.isRunning
            ? t("results.running", { number: results.length + 1, total })
            : t("results.done", { done: done.length, total })}
        </b>
        <Button
          bare
          small
          icon={CloseIcon}
          iconLabel={t("results.hide")}
          disabled={bulk.isRunning}
          onClick={() => (bulk.total.value = 0)}
        />
      </div>
      <ul>
        {[...failed, ...done].map(({ entry: { session, nick }, isDone, text }) => (
          <li key={session} class={isDone ? "" : "failed"}>
            {isDone ? <CheckIcon /> : <WarningIcon />}
            <span>
              <bdi>{customerName(nick, session)}</bdi>: {text}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
