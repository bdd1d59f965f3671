/** Imports files or a folder: first the list of changes, then one new version. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { ArticleChanges, ArticleFile, ArticleImport } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import { useAction } from "../../staff/requests.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tArticles as t } from "./i18n.ts";
import { articleErrorText, ifMatchHeader, timeoutMs } from "./model.ts";
import { Changes, Checkbox, defaultUnits, Failure, Heading, Units, type ViewProps } from "./parts.tsx";

const BYTES_MAX = 24 << 20;
/** The server skips other files by their name, so a folder's images are not uploaded. */
const READABLE = /\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i;

/** The path within the chosen folder, which gives the same ids as the command. */
const pathOf = (file: File): string => file.webkitRelativePath.replace(/^[^/]*\//, "") || file.name;

function encode(file: File): Promise<ArticleFile> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve({ name: pathOf(file), content: String(reader.result).split("base64,")[1] ?? "" });
    reader.onerror = () => reject(t("import.unreadable", { name: pathOf(file) }));
    reader.readAsDataURL(READABLE.test(file.name) ? file : new Blob());
  });
}

export function Import({ list, reload }: ViewProps) {
  const request = useSignal<ArticleImport>({ files: [], units: defaultUnits(list) });
  const preview = useSignal<ArticleChanges | null>(null);
  const done = useSignal("");
  const { busy, error, run } = useAction(articleErrorText);
  const { files, prune, overwrite, units = [], base_url } = request.value;
  const change = (fields: Partial<ArticleImport>) => {
    [request.value, preview.value, done.value] = [{ ...request.value, ...fields }, null, ""];
  };
  const check = async () => {
    preview.value = await callStaff("POST /v1/knowledge/import", { query: { dry_run: true }, body: request.value, timeoutMs });
  };
  const choose = async (all: File[]) => {
    const visible = all.filter((file) => !/(^|\/)\./.test(pathOf(file)));
    change({ files: [] });
    if (visible.reduce((sum, file) => sum + (READABLE.test(file.name) ? file.size : 0), 0) > BYTES_MAX) {
      error.value = t("import.tooLarge");
      return;
    }
    change({ files: await Promise.all(visible.map(encode)), folder: all[0]?.webkitRelativePath.split("/")[0] ?? "" });
    await check();
  };
  const apply = async ({ version }: ArticleChanges) => {
    preview.value = null;
    const result = await callStaff("POST /v1/knowledge/import", {
      header: ifMatchHeader(version),
      body: request.value,
      timeoutMs,
    });
    change({ files: [] });
    await reload();
    done.value = t("applied", { count: result.changes.length, version: result.version });
  };
  const shown = preview.value;
  return (
    <form
      aria-busy={busy.value}
      onSubmit={(event) => {
        event.preventDefault();
        void run(() => (shown ? apply(shown) : check()));
      }}
    >
      <Heading title={t("import.title")} />
      <p class="soft">
        {t("import.formats")} {t("personal")}
      </p>
      <fieldset disabled={busy.value}>
        <div class="row wraps">
          <Picker label={t("import.files")} onChoose={(all) => void run(() => choose(all))} />
          <Picker label={t("import.folder")} onChoose={(all) => void run(() => choose(all))} isFolder />
          {files.length > 0 && <span class="soft">{t("import.chosen", { count: files.length })}</span>}
        </div>
        <Field
          label={t("import.base")}
          hint={t("import.base.hint")}
          type="url"
          value={base_url ?? ""}
          onInput={({ currentTarget }) => change({ base_url: currentTarget.value })}
        />
        <Units list={list} units={units} onChange={(next) => change({ units: next })} />
        <Checkbox label={t("import.overwrite")} checked={overwrite === true} onChange={(next) => change({ overwrite: next })} />
        <Checkbox
          label={t(units.length > 0 && units.length < list.units.length ? "import.pruneUnits" : "import.prune")}
          checked={prune === true}
          onChange={(next) => change({ prune: next })}
        />
      </fieldset>
      <Failure text={error.value} />
      {shown && <Changes result={shown} />}
      <div class="row">
        {files.length > 0 && shown?.changes.length !== 0 && (
          <Button primary type="submit">
            {shown ? t("apply", { count: shown.changes.length }) : t("import.check")}
          </Button>
        )}
        <span role="status">{busy.value ? t("working") : done.value}</span>
      </div>
    </form>
  );
}

function Picker({ label, isFolder, onChoose }: { label: string; isFolder?: boolean; onChoose: (files: File[]) => void }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>{label}</Button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        {...(isFolder && { webkitdirectory: true })}
        onChange={({ currentTarget }) => {
          onChoose([...(currentTarget.files ?? [])]);
          // The same file can then be chosen again after it was corrected.
          currentTarget.value = "";
        }}
      />
    </>
  );
}
