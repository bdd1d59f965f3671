/** How the file is read: its encoding, the defaults, and the field of each column. */

import type { ImportColumn, ImportPasswords, ImportPreview } from "../../api/index.ts";
import { isolate } from "../../i18n/translate.ts";
import { Field } from "../../ui/index.tsx";
import { Notice } from "../parts/Notice.tsx";
import { fieldLabel, t } from "./i18n.ts";
import type { Job } from "./job.ts";
import { isRelevant } from "./templates.ts";

const ENCODINGS = [
  ["utf-8", "UTF-8"],
  ["windows-1252", "Windows-1252 (ä, é, ñ)"],
  ["macintosh", "Macintosh (ä, é, ñ)"],
  ["windows-1250", "Windows-1250 (č, ł, ő)"],
  ["windows-1257", "Windows-1257 (ā, ė, ų)"],
  ["windows-1254", "Windows-1254 (ğ, ı, ş)"],
  ["windows-1251", "Windows-1251 (Кириллица)"],
  ["windows-1253", "Windows-1253 (Ελληνικά)"],
  ["windows-1255", "Windows-1255 (עברית)"],
  ["windows-1256", "Windows-1256 (العربية)"],
  ["windows-1258", "Windows-1258 (Tiếng Việt)"],
  ["windows-874", "Windows-874 (ไทย)"],
  ["shift_jis", "Shift JIS (日本語)"],
  ["gbk", "GBK (简体中文)"],
  ["big5", "Big5 (繁體中文)"],
  ["euc-kr", "EUC-KR (한국어)"],
  ["utf-16le", "UTF-16 LE"],
  ["utf-16be", "UTF-16 BE"],
] as const;
const PASSWORD_MODES: ImportPasswords[] = ["temporary", "single_sign_on", "reset"];

interface Props {
  job: Job;
  preview: ImportPreview;
}

export function Format({ job, preview }: Props) {
  const choices = job.choices.value;
  const modes = PASSWORD_MODES.filter((mode) => mode !== "single_sign_on" || preview.single_sign_on);
  const isCsv = preview.sheet === undefined;
  const separator = preview.separator === "\t" ? t("format.tab") : `"${preview.separator}"`;
  return (
    <section aria-labelledby="import-format">
      <h2 id="import-format">{t("format")}</h2>
      <p class="soft">{t(isCsv ? "format.found" : "format.header", { row: preview.header_row, separator })}</p>
      <div class="admin-toolbar">
        {isCsv && (
          <Field
            label={t("encoding")}
            choices={ENCODINGS.map(([value, label]) => ({ value, label }))}
            value={job.isReading.value ? (choices.encoding ?? preview.encoding) : preview.encoding}
            onChange={(event) => job.choose({ encoding: event.currentTarget.value })}
          />
        )}
        {job.kind !== "responses" && preview.units.length > 1 && (
          <Field
            label={t("unit")}
            choices={preview.units.map((unit) => ({ value: unit, label: unit }))}
            value={choices.unit ?? preview.unit}
            onChange={(event) => job.choose({ unit: event.currentTarget.value })}
          />
        )}
        {job.kind === "agents" && (
          <Field
            label={t("passwords")}
            choices={modes.map((value) => ({ value, label: t(`passwords.${value}`) }))}
            value={choices.passwords}
            onChange={(event) => job.choose({ passwords: event.currentTarget.value as ImportPasswords })}
          />
        )}
      </div>
      {isCsv && preview.samples.length > 0 && (
        <Notice kind={preview.encoding_guessed ? "warning" : "info"}>
          {preview.encoding_guessed && <p>{t("encoding.guessed")}</p>}
          <p>
            {t("encoding.samples")} <b>{preview.samples.map(isolate).join(" · ")}</b>
          </p>
        </Notice>
      )}
    </section>
  );
}

/** The fields that a column can fill. Its header completes those that take a suffix. */
function fieldsFor({ header, field }: ImportColumn, { fields, columns }: ImportPreview): string[] {
  const name = [...header.replace(/^attribute?[.:]/i, "")].slice(0, 64).join("").trim();
  const suffix = (family: string) => {
    if (family === "attribute.") return name;
    if (family === "email." || family === "phone.") {
      const taken = columns.map((other) => (other.field?.startsWith(family) ? Number(other.field.slice(family.length)) : 1));
      return field?.startsWith(family) ? "" : String(Math.max(...taken) + 1);
    }
    const word = name.toLowerCase();
    return (family === "text." ? /^[a-z]{2,3}(-[a-z0-9]+)*$/ : /^[a-z0-9-]+$/).test(word) ? word : "";
  };
  const offered = fields.filter(isRelevant).map((one) => (one.endsWith(".") ? suffix(one) && one + suffix(one) : one));
  return [...new Set([...offered, field ?? ""])].filter(Boolean);
}

export function Columns({ job, preview }: Props) {
  const { columns } = job.choices.value;
  // Address books export dozens of empty columns.
  const hasValues = preview.columns.some(({ sample }) => sample);
  const shown = preview.columns.filter(({ sample }) => sample || !hasValues || preview.errors.length > 0);
  const ignored = shown.filter(({ field }) => !field).length;
  return (
    <section aria-labelledby="import-columns">
      <h2 id="import-columns">{t("columns")}</h2>
      {ignored > 0 && <Notice kind="warning">{t("columns.ignored", { count: ignored })}</Notice>}
      <table class="admin-table import-columns">
        <thead>
          <tr>
            <th scope="col">{t("column")}</th>
            <th scope="col">{t("column.header")}</th>
            <th scope="col">{t("column.sample")}</th>
            <th scope="col">{t("column.field")}</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((column) => (
            <tr key={column.letter}>
              <th scope="row">{column.letter}</th>
              <td>{isolate(column.header)}</td>
              <td class="soft">{isolate(column.sample)}</td>
              <td>
                <select
                  class="field"
                  aria-label={t("column.fieldOf", { letter: column.letter })}
                  value={columns[column.letter] ?? column.field ?? ""}
                  onChange={(event) => job.choose({ columns: { ...columns, [column.letter]: event.currentTarget.value } })}
                >
                  <option value="">{t("column.ignore")}</option>
                  {fieldsFor(column, preview).map((field) => (
                    <option key={field} value={field}>
                      {fieldLabel(field)}
                    </option>
                  ))}
                </select>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
