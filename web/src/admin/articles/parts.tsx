/** Parts that the editor, the import and the versions share. */

import type { ComponentChildren } from "preact";
import type { ArticleChanges, ArticleList } from "../../api/index.ts";
import { displayTitle, quoteNames } from "../../i18n/names.ts";
import { serverText } from "../../i18n/server/index.ts";
import { choices, serviceTitle } from "../../staff/choices.ts";
import { Button, CloseIcon } from "../../ui/index.tsx";
import { tArticles as t } from "./i18n.ts";
import { show } from "./model.ts";

const ROWS_MAX = 500;
const FIELDS = ["title", "text", "language", "url", "units", "services", "questions", "internal"] as const;
const KINDS = ["removed", "changed", "added"] as const;

export interface ViewProps {
  list: ArticleList;
  reload: () => Promise<void>;
}

export function Heading({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="row">
      <h2 class="grow cut" dir="auto">
        {title}
      </h2>
      {children}
      <Button bare icon={CloseIcon} iconLabel={t("back")} onClick={() => show({})} />
    </div>
  );
}

export const Failure = ({ text }: { text: string }) =>
  text ? (
    <p class="refusal" role="alert">
      {text}
    </p>
  ) : null;

export function Checkbox({
  label,
  checked,
  onChange,
}: {
  label: string;
  checked: boolean;
  onChange: (checked: boolean) => void;
}) {
  return (
    <label class="row">
      <input type="checkbox" checked={checked} onChange={({ currentTarget }) => onChange(currentTarget.checked)} />
      {label}
    </label>
  );
}

/** With one unit, articles belong to it, so that its supervisors can edit what an admin has imported. */
export const defaultUnits = ({ units, may_share }: ArticleList): string[] => (may_share && units.length > 1 ? [] : units);

export function Units({ list, units, onChange }: { list: ArticleList; units: string[]; onChange: (units: string[]) => void }) {
  const all = [...new Set([...list.units, ...units])];
  if (all.length < 2) return null;
  return (
    <fieldset>
      <legend>
        <b>{t("field.units")}</b> {list.may_share && <span class="soft">{t("units.hint")}</span>}
      </legend>
      <div class="row wraps">
        {all.map((unit) => (
          <Checkbox
            key={unit}
            label={displayTitle(unit, choices.value?.units.find((known) => known.unit === unit)?.title)}
            checked={units.includes(unit)}
            onChange={(checked) => onChange(checked ? [...units, unit] : units.filter((other) => other !== unit))}
          />
        ))}
      </div>
    </fieldset>
  );
}

/** The services whose bot, widget and agents offer an article. */
export function Services({
  list,
  services,
  onChange,
}: {
  list: ArticleList;
  services: string[];
  onChange: (services: string[]) => void;
}) {
  const all = [...new Set([...list.services, ...services])];
  if (all.length < 2 && services.length === 0) return null;
  return (
    <fieldset>
      <legend>
        <b>{t("field.services")}</b> <span class="soft">{t("units.hint")}</span>
      </legend>
      <div class="row wraps">
        {all.map((service) => (
          <Checkbox
            key={service}
            label={serviceTitle(service)}
            checked={services.includes(service)}
            onChange={(checked) => onChange(checked ? [...services, service] : services.filter((other) => other !== service))}
          />
        ))}
      </div>
    </fieldset>
  );
}

function Group({ title, rows, open }: { title: string; rows: [string, string][]; open: boolean }) {
  if (rows.length === 0) return null;
  return (
    <details class="article-changes" open={open}>
      <summary>{title}</summary>
      <ul>
        {rows.slice(0, ROWS_MAX).map(([name, detail], at) => (
          <li key={at}>
            <bdi>{name}</bdi> <span class="soft">{detail}</span>
          </li>
        ))}
        {rows.length > ROWS_MAX && <li class="soft">{t("more", { count: rows.length - ROWS_MAX })}</li>}
      </ul>
    </details>
  );
}

export function Changes({ result: { changes, skipped, kept_internal, warnings = [] } }: { result: ArticleChanges }) {
  const labels = (fields: string[]) => FIELDS.filter((field) => fields.includes(field)).map((field) => t(`field.${field}`));
  return (
    <>
      <Group
        title={t("skipped", { count: skipped.length })}
        rows={skipped.map(({ source, cause }) => [source, quoteNames(serverText(cause))])}
        open={skipped.some(({ error }) => error)}
      />
      <Group
        title={t("warnings", { count: warnings.length })}
        rows={warnings.map(({ source, message }) => [source, quoteNames(serverText(message))])}
        open
      />
      <Group title={t("import.kept")} rows={kept_internal.map((title) => [title, ""])} open />
      <Group title={t("masked")} rows={changes.filter(({ masked }) => masked).map(({ title }) => [title, ""])} open />
      {KINDS.map((kind) => {
        const own = changes.filter(({ change }) => change === kind);
        const rows = own.map(({ title, fields, internal }): [string, string] => [
          title,
          [t(internal ? "field.internal" : "public"), labels(fields).join(", ")].filter(Boolean).join(" · "),
        ]);
        return <Group key={kind} title={t(kind, { count: own.length })} rows={rows} open={own.length <= 20} />;
      })}
      {changes.length === 0 && <p>{t("same")}</p>}
    </>
  );
}
