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

const KEEP_HOURS = [1, 4, 24];
const HOUR_MS = 3_600_000;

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
  const agent = choices.value?.agents.find((one) => target && "agent" in target.target && one.agent === target.target.agent);
  const count = entries.filter(({ status }) => status !== "parked").length;
  const chosen = useSignal<number | null>(null);
  const acceptsAll = agent?.state === "ready" && agent.load + count <= agent.capacity;
  const hours = agent && count > 0 ? (chosen.value ?? (acceptsAll ? 0 : 4)) : 0;
  return (
    <FormDialog
      title={t("assign.title", { count: entries.length })}
      action={t("assign")}
      disabled={!target}
      onSubmit={() => target && onRun(assign(target, hours * HOUR_MS))}
      onClose={onClose}
    >
      <Choose
        name="target"
        label={tDesk("transfer.to")}
        choices={targets}
        text={text.value}
        onText={(next) => (text.value = next)}
      />
      {agent && count > 0 && (
        <Field
          label={t("assign.how")}
          value={String(hours)}
          choices={[0, ...KEEP_HOURS].map((count) => ({
            value: String(count),
            label: t(count ? "assign.keep" : "assign.offer", { count }),
          }))}
          onChange={({ currentTarget }) => (chosen.value = Number(currentTarget.value))}
        />
      )}
      {hours > 0 && <p class="soft">{t("assign.kept")}</p>}
      {agent && count < entries.length && <p class="soft">{t("assign.hint")}</p>}
      <p class="availability" role="status">
        {(!agent || (count > 0 && hours === 0)) && target?.warning}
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
