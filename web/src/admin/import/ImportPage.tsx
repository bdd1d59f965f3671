/** The Import page: choose a file, check the preview, and import it. */

import { effect, signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { ImportPreview, ImportResult } from "../../api/index.ts";
import { quoteNames } from "../../i18n/names.ts";
import { serverText } from "../../i18n/server/index.ts";
import { saveCsv, savePasswords } from "../../staff/csv.ts";
import { me } from "../../staff/index.ts";
import { Button, DownloadIcon, Field } from "../../ui/index.tsx";
import { tAdmin } from "../i18n.ts";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { Columns, Format } from "./Format.tsx";
import { fieldLabel, t } from "./i18n.ts";
import { Job, KINDS, type Kind } from "./job.ts";
import { Rows } from "./Rows.tsx";
import { isRelevant, TEMPLATES } from "./templates.ts";

import "./import.css";

const STATUSES = ["new", "changed", "unchanged", "invalid"] as const;

/** It outlives the page, so an import continues and keeps its passwords while the admin looks elsewhere. */
const current = signal(new Job("agents"));

let owner = me.peek()?.agent;
effect(() => {
  const agent = me.value?.agent ?? owner;
  if (agent !== owner) current.value = new Job("agents");
  owner = agent;
});
addEventListener("beforeunload", (event) => current.peek().isUnfinished.peek() && event.preventDefault());

export default function ImportPage() {
  const job = current.value;
  const [preview, result] = [job.preview.value, job.result.value];
  return (
    <PagePane title={tAdmin("page.import")} class="import">
      {result ? (
        <Done job={job} result={result} />
      ) : (
        <>
          <fieldset disabled={job.progress.value !== null}>
            <FileChooser job={job} />
            {preview && <Format job={job} preview={preview} />}
            {preview && <Columns job={job} preview={preview} />}
          </fieldset>
          {preview && <Preview job={job} preview={preview} />}
          {job.error.value && <Notice kind="error">{job.error.value}</Notice>}
          {preview && preview.errors.length === 0 && <Apply job={job} invalid={preview.counts.invalid} />}
        </>
      )}
    </PagePane>
  );
}

function FileChooser({ job }: { job: Job }) {
  const template = Object.fromEntries(Object.entries(TEMPLATES[job.kind]).filter(([field]) => isRelevant(field)));
  const counts = job.preview.value?.counts;
  return (
    <section>
      <p>{t("intro")}</p>
      <div class="admin-toolbar">
        <Field
          label={t("kind")}
          choices={KINDS.map((value) => ({ value, label: t(`kind.${value}`) }))}
          value={job.kind}
          onChange={(event) => (current.value = new Job(event.currentTarget.value as Kind))}
        />
        <Field
          key={job.kind}
          type="file"
          label={t("file")}
          hint={t("file.hint")}
          // Without this, choosing the corrected file again would not count as a change.
          onClick={(event) => (event.currentTarget.value = "")}
          onChange={({ currentTarget: { files } }) => files?.[0] && job.open(files[0])}
        />
        {job.sheets.value.length > 1 && (
          <Field
            label={t("sheet")}
            choices={job.sheets.value.map((name) => ({ value: name, label: name }))}
            value={job.choices.value.sheet ?? job.preview.value?.sheet ?? ""}
            onChange={(event) => job.choose({ sheet: event.currentTarget.value, columns: {} })}
          />
        )}
        <Button
          icon={DownloadIcon}
          onClick={() => saveCsv(`${job.kind}.csv`, [Object.keys(template).map(fieldLabel), Object.values(template)])}
        >
          {t("template")}
        </Button>
      </div>
      <p role="status" class="import-counts">
        {job.isReading.value ? t("reading") : counts && t("counts", counts)}
      </p>
    </section>
  );
}

function Preview({ job, preview }: { job: Job; preview: ImportPreview }) {
  const chosen = useSignal<string | null>(null);
  const filter = chosen.value ?? (preview.counts.invalid > 0 ? "invalid" : "");
  return (
    <section aria-labelledby="import-preview" aria-busy={job.isReading.value}>
      <h2 id="import-preview">{t("preview")}</h2>
      {preview.errors.map((error) => (
        <Notice key={error} kind="error">
          {quoteNames(serverText(error))}
        </Notice>
      ))}
      {preview.warnings.map((warning) => (
        <Notice key={warning} kind="warning">
          {quoteNames(serverText(warning))}
        </Notice>
      ))}
      <div class="admin-toolbar">
        <Field
          label={t("show")}
          emptyLabel={`${t("show.all")} (${preview.rows.length})`}
          choices={STATUSES.map((value) => ({ value, label: `${t(`status.${value}`)} (${preview.counts[value]})` }))}
          value={filter}
          onChange={(event) => (chosen.value = event.currentTarget.value)}
        />
      </div>
      <Rows
        key={filter}
        label={t(`kind.${job.kind}`)}
        rows={filter ? preview.rows.filter(({ status }) => status === filter) : preview.rows}
        order={preview.columns.flatMap(({ field, sample }) => (field && sample ? field : []))}
      />
    </section>
  );
}

function Apply({ job, invalid }: { job: Job; invalid: number }) {
  const [done, count] = [job.progress.value, job.rows.value.length];
  if (done !== null) {
    return (
      <section>
        <progress aria-labelledby="import-progress" max={count} {...(job.kind === "contacts" ? { value: done } : {})} />
        <p id="import-progress" role="status">
          {job.isRetrying.value ? t("progress.retrying") : t("progress", { done, count })}
        </p>
      </section>
    );
  }
  return (
    <section>
      {invalid > 0 && (
        <label class="import-skip">
          <input
            type="checkbox"
            checked={job.skipsInvalid.value}
            onChange={(event) => (job.skipsInvalid.value = event.currentTarget.checked)}
          />
          {t("skip", { count: invalid })}
        </label>
      )}
      <div class="import-pages">
        <Button primary disabled={count === 0 || job.isBlocked.value || job.isReading.value} onClick={() => job.apply()}>
          {t("apply", { count })}
        </Button>
        {job.isBlocked.value && <span class="soft">{t("skip.needed")}</span>}
      </div>
    </section>
  );
}

function Done({ job, result }: { job: Job; result: ImportResult }) {
  const { imported, version, passwords, rejected } = result;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const download = () => {
    savePasswords(passwords);
    job.hasSavedPasswords.value = true;
  };
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {t("done", { count: imported })}
      </h2>
      {version !== undefined && <p>{t("done.version", { version: String(version) })}</p>}
      {passwords.length > 0 && <Notice kind="warning">{t("done.passwords", { count: passwords.length })}</Notice>}
      {rejected.length > 0 && <h3>{t("done.rejected")}</h3>}
      {rejected.length > 0 && <Rows rows={rejected} order={[]} label={t("done.rejected")} />}
      <div class="admin-toolbar">
        {passwords.length > 0 && (
          <Button primary icon={DownloadIcon} onClick={download}>
            {t("done.download")}
          </Button>
        )}
        <Button disabled={job.isUnfinished.value} onClick={() => (current.value = new Job(job.kind))}>
          {t("again")}
        </Button>
      </div>
    </section>
  );
}
