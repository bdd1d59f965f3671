/** The buttons and dialogs of the bulk actions, and their results. */

import { useSignal } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { urlQuery } from "../../staff/address.ts";
import { availableTags, choices, dispositionTitle, serviceOf, tagTitle } from "../../staff/choices.ts";
import { awayText, useAvailability } from "../../staff/colleagues.tsx";
import { customerName } from "../../staff/customerName.ts";
import { callStaff } from "../../staff/index.ts";
import { Combobox, exactMatch } from "../../staff/parts/Combobox.tsx";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { Button, CheckIcon, CloseIcon, Field, WarningIcon } from "../../ui/index.tsx";
import { transferTargets } from "../collaboration/invitees.ts";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";
import { view } from "../state/view.ts";
import { addTag, assign, close, markSpam, seqAt, take, undo, withCurrentEntry } from "./actions.ts";
import type { Action, Bulk } from "./bulk.ts";
import { isFiltered, isQueuedChat } from "./entries.ts";
import { tInbox as t } from "./i18n.ts";
import { ReplyDialog, type RunDialogProps, SnoozeDialog } from "./RunDialogs.tsx";
import { canReply, canSnooze, continueRun, forgetRun, type Plan, type Recipient, startRun } from "./runs.ts";

import "./inbox.css";

interface ActionProps {
  entries: readonly InboxEntry[];
  onRun: (action: Action) => void;
}

type DialogProps = ActionProps & { onClose: () => void };

const KEEP_HOURS = [1, 4, 24];
const SUCCESSES_SHOWN_MAX = 100;
const HOUR_MS = 3_600_000;

type BulkDialog = ComponentType<DialogProps & RunDialogProps>;

/** A queued row has no `seq`, and on the board no language either. */
async function asRecipient(entry: InboxEntry, selectedAt: number): Promise<Recipient> {
  if (!isQueuedChat(entry) || entry.seq) return entry;
  const current = await callStaff("GET /v1/inbox/{session}", { path: { session: entry.session } }).catch(() => entry);
  return { ...current, selectedSeq: await seqAt(entry, selectedAt).catch(() => 0) };
}

/** Appears below the list while rows are selected. */
export function BulkBar({ desk }: { desk: Desk }) {
  const { bulk } = desk;
  const { value: listed } = desk.lists.listed;
  const selected = new Set(bulk.selected.value);
  const entries = listed.filter(({ session }) => selected.has(session));
  // A row that has left the list cannot be deselected.
  useLayoutEffect(() => {
    if (!bulk.isRunning && entries.length < bulk.selected.peek().length)
      bulk.selected.value = entries.map(({ session }) => session);
  }, [listed, bulk.isRunning]);
  // A reply needs the kind of its channel.
  const hasChoices = choices.value !== null;
  useEffect(() => void (hasChoices && continueRun(desk).then((hasRun) => hasRun && desk.lists.refresh())), [hasChoices]);
  const isReading = useSignal(false);
  const selectAll = async () => {
    isReading.value = true;
    await desk.lists.readRest();
    // The view publishes its rows when it renders them.
    await new Promise((rendered) => setTimeout(rendered));
    // The agent's live chats are above every view and ignore its filters, so they belong only to an unfiltered Mine.
    const hasLive = view.value === "mine" && !isFiltered(urlQuery.value);
    const sessions = desk.lists.listed.value.map(({ session }) => session).filter((one) => hasLive || !desk.isActive(one));
    if (bulk.selected.value.length > 0) bulk.select(sessions, true);
    isReading.value = false;
  };
  // A dialog keeps the rows that it was opened for, whatever happens to the list behind it.
  const [open, setOpen] = useState<{ Dialog: BulkDialog; entries: InboxEntry[] } | null>(null);
  const run = async (action: Action) => {
    setOpen(null);
    await bulk.run(open?.entries ?? entries, view.peek() === "all" ? withCurrentEntry(action) : action);
    desk.lists.refresh();
  };
  const start = async (rows: readonly InboxEntry[], plan: Plan) => {
    setOpen(null);
    await startRun(desk, rows, plan);
    desk.lists.refresh();
  };
  const readRecipients = () => Promise.all(entries.map((entry) => asRecipient(entry, bulk.selectedAt(entry))));
  const show = async (Dialog: BulkDialog) =>
    setOpen({ Dialog, entries: Dialog === ReplyDialog ? await readRecipients() : entries });
  const stop = () => {
    bulk.stop();
    forgetRun(desk);
  };
  return (
    <>
      {entries.length > 0 && (
        <div class="list-tools">
          <div class="row">
            <b class="grow">{t("selected", { count: entries.length })}</b>
            <Button bare small onClick={selectAll}>
              {t("select.all")}
            </Button>
            <Button bare small icon={CloseIcon} iconLabel={t("select.none")} onClick={() => bulk.clear()} />
          </div>
          <BulkActions entries={entries} isBusy={bulk.isRunning || isReading.value} onRun={run} onOpen={show} />
        </div>
      )}
      {open && <open.Dialog entries={open.entries} tab={desk.tab} onRun={run} onStart={start} onClose={() => setOpen(null)} />}
      <Results bulk={bulk} onStop={stop} onChange={() => desk.lists.refresh()} />
    </>
  );
}

function BulkActions({
  entries,
  isBusy,
  onRun,
  onOpen,
}: ActionProps & { isBusy: boolean; onOpen: (dialog: BulkDialog) => void }) {
  const canClose = !isBusy && entries.some(({ status }) => status !== "closed");
  const canChange = !isBusy && entries.some(({ status }) => status !== "closed" && status !== "follow_up");
  return (
    <div class="row" role="group" aria-label={t("actions")}>
      {entries.some(canReply) && (
        <Button small primary disabled={isBusy} onClick={() => onOpen(ReplyDialog)}>
          {t("reply")}
        </Button>
      )}
      {entries.some(canSnooze) && (
        <Button small disabled={isBusy} onClick={() => onOpen(SnoozeDialog)}>
          {tDesk("park.go")}
        </Button>
      )}
      <Button small disabled={!canChange} onClick={() => onRun(take)}>
        {t("take")}
      </Button>
      <Button small disabled={!canChange} onClick={() => onOpen(AssignDialog)}>
        {t("assign")}
      </Button>
      {availableTags().length > 0 && (
        <Button small disabled={!canChange} onClick={() => onOpen(TagDialog)}>
          {t("tag")}
        </Button>
      )}
      <Button small disabled={!canClose} onClick={() => onOpen(CloseDialog)}>
        {t("close")}
      </Button>
      {entries.every(({ inbox }) => inbox) && (
        <Button small disabled={!canClose} onClick={() => onRun(markSpam)}>
          {t("spam")}
        </Button>
      )}
    </div>
  );
}

function AssignDialog({ entries, onRun, onClose }: DialogProps) {
  const text = useSignal("");
  const emptyText = useAvailability(text.value);
  const targets = transferTargets(choices.value);
  const target = exactMatch(targets, text.value);
  const agent = choices.value?.agents.find((one) => target && "agent" in target.target && one.agent === target.target.agent);
  const routed = entries.filter(({ inbox }) => !inbox);
  const count = routed.filter(({ status }) => status !== "parked").length;
  const chosen = useSignal(0);
  const hours = agent && count > 0 ? chosen.value : 0;
  const absence = agent ? awayText(agent) : "";
  return (
    <FormDialog
      title={t("assign.title", { count: entries.length })}
      action={t("assign")}
      disabled={!target}
      onSubmit={() => target && onRun(assign(target, hours * HOUR_MS))}
      onClose={onClose}
    >
      <Combobox
        name="target"
        label={tDesk("transfer.to")}
        emptyText={emptyText}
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
      {agent && count < routed.length && <p class="soft">{t("assign.hint")}</p>}
      <p class="availability" role="status">
        {absence || (routed.length > 0 && (!agent || (count > 0 && hours === 0)) && target?.warning)}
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
          choices={common.map((code) => ({ value: code, label: dispositionTitle(code) }))}
        />
      )}
    </FormDialog>
  );
}

/** It takes the focus, because the button that started the action is now disabled. */
function Results({ bulk, onStop, onChange }: { bulk: Bulk; onStop: () => void; onChange: () => void }) {
  const box = useRef<HTMLElement>(null);
  const [total, results] = [bulk.total.value, bulk.results.value];
  const [done, failed] = [results.filter(({ isDone }) => isDone), results.filter(({ isDone }) => !isDone)];
  useLayoutEffect(() => {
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
        {results.some(({ isUndoable }) => isUndoable) ? (
          <Button small onClick={() => bulk.undo(undo).then(onChange)}>
            {t("undo")}
          </Button>
        ) : (
          bulk.isRunning && (
            <Button small onClick={onStop}>
              {t("results.stop")}
            </Button>
          )
        )}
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
        {[...failed, ...done.slice(0, SUCCESSES_SHOWN_MAX)].map(({ entry: { session, nick }, isDone, text }) => (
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
