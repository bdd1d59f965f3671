/** The pending change: what it does, whether it is valid, and the button that applies it. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { urlQuery } from "../../staff/address.ts";
import { ErrorLine, FormDialog } from "../../staff/parts/FormDialog.tsx";
import { Button, CheckIcon, ClockIcon, CloseIcon, DownIcon, EditIcon, ListIcon, WarningIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, entrySchema, isReadOnly } from "../model/center.ts";
import { type Draft, useDraft } from "../model/draft.ts";
import { type EntryDraft, editedPaths } from "../model/edits.ts";
import { withoutPlainSecrets } from "../model/plainSecrets.ts";
import { schemaAt } from "../model/schema.ts";
import { type Path, tomlKey, valueAt } from "../model/values.ts";
import { entryTitle, errorText, isImplied, pathLabel, valueText } from "../model/words.ts";
import { Copyable, CopyButton } from "../parts/Copy.tsx";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { Consequences } from "./Consequences.tsx";
import { Diff, diffText } from "./Diff.tsx";
import { ChangeList, keyChangeText } from "./Words.tsx";

import "./change.css";

/** The server accepts 400 bytes, and says so if these characters take more. */
const NOTE_MAX = 400;

export function Panel() {
  const draft = useDraft();
  const isApplied = (draft.applied.value?.outcome.version ?? -1) >= activeVersion.value && !urlQuery.value["page"];
  const isPending = draft.entries.value.length > 0;
  if (!isPending && !isApplied && !draft.lostSecrets.value) return null;
  return (
    <aside class="admin-change" id="change" aria-label={t("change.title")}>
      {draft.lostSecrets.value && <Notice kind="warning">{t("change.lostSecrets")}</Notice>}
      {isPending ? <Pending draft={draft} /> : <Applied draft={draft} />}
    </aside>
  );
}

/** Errors, warnings and conflicts are always shown; the list of changes on request. */
function Pending({ draft }: { draft: Draft }) {
  const entries = draft.entries.value;
  const { outcome, entries: checked } = draft.lastCheck.value ?? {};
  const intervening = draft.intervening.value;
  const isOpen = useSignal(false);
  const showsDetails = isOpen.value || draft.hasConflicts.value;
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it. */}
      <div class={`details ${showsDetails ? "open" : ""}`} tabIndex={0} role="group" aria-label={t("change.title")}>
        {showsDetails && <h2>{t("change.title")}</h2>}
        {outcome && <Consequences outcome={{ ...outcome, errors: draft.errors.value }} entries={checked} />}
        {showsDetails && entries.map((entry) => <EntryChange key={`${entry.section} ${entry.name}`} entry={entry} />)}
        {intervening && (
          <Notice>
            <p role="status">{t("change.intervening", { version: intervening.version })}</p>
            {showsDetails && <ChangeList changes={intervening.changes} />}
          </Notice>
        )}
        {showsDetails && outcome && <Diff diff={outcome.diff} />}
        {isReadOnly.value ? <Notice>{t("readOnly")}</Notice> : showsDetails && <NoteField note={draft.note} />}
      </div>
      <Apply draft={draft}>
        <Button
          bare
          icon={showsDetails ? DownIcon : ListIcon}
          aria-expanded={showsDetails}
          onClick={() => (isOpen.value = !isOpen.value)}
        >
          <b>{t("change.pending", { count: entries.length })}</b>
        </Button>
      </Apply>
    </>
  );
}

function Applied({ draft }: { draft: Draft }) {
  const applied = draft.applied.value;
  const result = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (document.activeElement === document.body) result.current?.focus();
  }, [applied]);
  if (!applied) return null;
  const { version, applied: isNew } = applied.outcome;
  return (
    <div class="row wrap">
      <p class="row" role="status" tabIndex={-1} ref={result}>
        <CheckIcon />
        {t(isNew ? "change.applied" : "change.same", { version })}
      </p>
      <Link to={{ page: "versions", version: String(version) }}>{t("change.review")}</Link>
    </div>
  );
}

/** Shows the API keys of the version that was just applied, on whichever page is open. */
export function NewKeys() {
  const draft = useDraft();
  const applied = draft.applied.value;
  if (!applied?.keys.length) return null;
  return (
    <FormDialog title={t("key.title")} onClose={() => (draft.applied.value = { ...applied, keys: [] })}>
      <p>{t("key.once")}</p>
      {applied.keys.map(({ name, key }) => (
        <div key={name} class="labelled">
          <b>{name}</b>
          <Copyable text={key} label={name} />
        </div>
      ))}
    </FormDialog>
  );
}

function EntryChange({ entry }: { entry: EntryDraft }) {
  const draft = useDraft();
  const { section, name, base, values, conflicts } = entry;
  const title = entryTitle(entry);
  const text = (path: Path) =>
    section === "flow"
      ? t("words.steps")
      : keyChangeText({ section, path, from: valueAt(base, path), to: valueAt(values, path), only: base ? undefined : "new" });
  return (
    <div class="entry">
      <div class="row">
        <h3 class="grow">
          <Link to={name ? { section, name } : { section }}>
            {t(`words.entry.${!values ? "removed" : base ? "changed" : "added"}`, { entry: title })}
          </Link>
        </h3>
        <Button
          bare
          small
          icon={CloseIcon}
          iconLabel={t("change.undo", { entry: title })}
          onClick={() => draft.revert(entry, [])}
        />
      </div>
      <ul class="admin-words">
        {editedPaths(entry)
          .slice(0, section === "flow" ? 1 : undefined)
          .filter((path) => !isImplied(section, path))
          .map((path) => (
            <li key={tomlKey(path)}>{text(path)}</li>
          ))}
      </ul>
      {conflicts.map((path) => (
        <ConflictChoice key={tomlKey(path)} entry={entry} path={path} />
      ))}
    </div>
  );
}

function ConflictChoice({ entry, path }: { entry: EntryDraft; path: Path }) {
  const draft = useDraft();
  const { section, base, values } = entry;
  const isValue = path.length > 0 && section !== "flow";
  const schema = schemaAt(entrySchema(section), path);
  const choice = (key: "conflict.mine" | "conflict.theirs", root: typeof base) =>
    isValue ? `${t(key)}: ${valueText(schema, valueAt(root, path))}` : t(key);
  const label = isValue ? pathLabel(section, path) : entryTitle(entry);
  return (
    <Notice kind="error">
      <p>{t(base ? "conflict.changed" : "conflict.deleted", { label })}</p>
      {section === "flow" && base && (
        <textarea class="field" readOnly rows={6} aria-label={t("conflict.theirText")} value={String(base["toml"])} />
      )}
      <div class="choices-of-conflict">
        <Button small onClick={() => draft.keepOwnValue(entry, path)}>
          {choice("conflict.mine", values)}
        </Button>
        <Button small onClick={() => draft.revert(entry, path)}>
          {choice("conflict.theirs", base)}
        </Button>
      </div>
    </Notice>
  );
}

function draftStatus(draft: Draft) {
  const { outcome, problem } = draft.lastCheck.value ?? {};
  if (draft.applying.value !== "no") return { Icon: ClockIcon, text: t(`change.${draft.applying.value}`) };
  if (!draft.isChecked.value) return { Icon: ClockIcon, text: t("change.checking") };
  if (problem) return { Icon: WarningIcon, text: errorText(problem.details) };
  if (draft.hasConflicts.value) return { Icon: WarningIcon, text: t("change.conflicts") };
  const errors = draft.errors.value.length;
  const warnings = outcome
    ? withoutPlainSecrets(outcome.warnings).length + outcome.retention.length + Number(outcome.removes_own_access)
    : 0;
  if (errors > 0) return { Icon: WarningIcon, text: t("change.errors", { count: errors }) };
  if (outcome?.errors.length) return { Icon: EditIcon, text: t("change.incomplete"), isIncomplete: true };
  return { Icon: CheckIcon, text: warnings > 0 ? t("change.warnings", { count: warnings }) : t("change.valid"), isValid: true };
}

function Apply({ draft, children }: { draft: Draft; children: ComponentChildren }) {
  const { Icon, text, isValid, isIncomplete } = draftStatus(draft);
  const isDiscarding = useSignal(false);
  const diff = draft.lastCheck.value?.outcome?.diff;
  const problem = draft.applyProblem.value;
  const discard = () => {
    if (isDiscarding.value) draft.discard();
    isDiscarding.value = true;
  };
  return (
    <form
      onSubmit={(submit) => {
        submit.preventDefault();
        if (isIncomplete) draft.showsMissing.value = true;
        if (isValid && !isReadOnly.value) void draft.apply();
      }}
    >
      {children}
      <p class="verdict soft" role="status">
        <Icon size="small" />
        {text}
      </p>
      <ErrorLine text={problem ? errorText(problem.details) : ""} />
      <div class="row wrap">
        {isReadOnly.value ? (
          diff && isValid && <CopyButton text={diffText(diff)} label={t("change.diff")} />
        ) : (
          <Button type="submit" primary disabled={!isValid && !isIncomplete}>
            {t("change.apply")}
          </Button>
        )}
        <Button disabled={draft.applying.value !== "no"} onClick={discard} onBlur={() => (isDiscarding.value = false)}>
          {t(isDiscarding.value ? "change.discardAll" : "change.discard")}
        </Button>
      </div>
    </form>
  );
}

export function NoteField({ note }: { note: { value: string } }) {
  return (
    <label class="labelled">
      <span class="soft small-text">{t("change.note")}</span>
      <input
        class="field"
        dir="auto"
        maxLength={NOTE_MAX}
        value={note.value}
        onInput={({ currentTarget }) => (note.value = currentTarget.value)}
      />
    </label>
  );
}
