/** The fields of a table, generated from its schema. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useContext, useEffect, useId } from "preact/hooks";
import { RightIcon, WarningIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { level } from "../model/center.ts";
import { isSecret, type Key, keysOf, type Schema, variantOf } from "../model/schema.ts";
import { child, isEmpty, same, type Value, type Values, withKey } from "../model/values.ts";
import { keyLabel, valueText } from "../model/words.ts";
import { Help, Prose } from "../parts/Prose.tsx";
import { Control, hasOneInput } from "./Control.tsx";
import { FormContext, findingsAt, type ValueProps } from "./context.ts";
import { arrange } from "./layout.ts";

import "./form.css";

export function Fields({
  schema,
  path,
  value,
  base,
  onChange,
}: Omit<ValueProps, "onChange"> & { onChange: (value: Values) => void }) {
  const { section, errors } = useContext(FormContext);
  const keys = keysOf(schema, value);
  const [shown, folded] = path.length === 0 ? arrange(section, keys, base) : [keys, []];
  const set = (name: string, next: Value | undefined) => {
    const changed = withKey(value, name, next);
    const isOtherVariant = variantOf(schema, changed) !== variantOf(schema, value);
    const obsolete = isOtherVariant ? keys.filter((key) => key.ofVariant && key.name !== name) : [];
    onChange(obsolete.reduce((table, key) => withKey(table, key.name, undefined), changed));
  };
  const field = ({ name, schema: own, required }: Key) => (
    <Field
      key={name}
      schema={name === schema["x-tag"] ? withVariantHelp(own, variantOf(schema, value)) : own}
      path={[...path, name]}
      value={child(value, name)}
      base={child(base, name)}
      required={required}
      onChange={(next) => set(name, next)}
    />
  );
  const needsAttention = ({ name }: Key) =>
    findingsAt(errors, [name], true).length > 0 || !same(child(value, name), child(base, name));
  return (
    <div class="admin-fields">
      {shown.map(field)}
      {folded.length > 0 && (
        <Fold title={t("form.more", { count: folded.length })} reveal={folded.some(needsAttention)}>
          <div class="admin-fields">{folded.map(field)}</div>
        </Fold>
      )}
    </div>
  );
}

const withVariantHelp = (tag: Schema, variant: Schema | undefined): Schema => ({
  ...tag,
  "x-description": variant?.["x-description"],
});

/** Renders its content only while it is open. It opens by itself when `reveal` becomes true. */
function Fold({ title, reveal, children }: { title: string; reveal: boolean; children: ComponentChildren }) {
  const isOpen = useSignal(reveal);
  useEffect(() => {
    if (reveal) isOpen.value = true;
  }, [reveal]);
  return (
    <div class="admin-fold">
      <button type="button" aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
        <RightIcon size="small" />
        {title}
      </button>
      {isOpen.value && <div>{children}</div>}
    </div>
  );
}

function Field(props: ValueProps & { required: boolean }) {
  const { schema, path, value, base, required, onChange } = props;
  const { section, isNew, errors, warnings } = useContext(FormContext);
  const id = useId();
  const label = keyLabel(section, path);
  const kind = schema["x-kind"];
  const isChanged = !same(value, base);
  const hasFields = kind === "table" || kind === "tables" || kind === "named";
  const [ownErrors, ownWarnings] = [findingsAt(errors, path, !hasFields), findingsAt(warnings, path, !hasFields)];
  const notes = (
    <div id={`${id}-notes`} class="admin-notes">
      {[...ownErrors, ...ownWarnings].map((finding) => (
        <p key={finding.message} class={ownErrors.includes(finding) ? "error" : "warning"}>
          <WarningIcon size="small" />
          <Prose text={finding.message} />
        </p>
      ))}
      <Help section={section} path={path} schema={schema} />
      {(schema["x-level"] ?? 0) > level.value && <p>{t("form.level", { level: schema["x-level"] ?? 0 })}</p>}
    </div>
  );
  if (kind === "table") {
    return (
      <Fold title={label} reveal={isChanged || findingsAt(errors, path, true).length > 0}>
        {notes}
        <Fields {...props} onChange={(table) => onChange(isEmpty(table) && !same(base, {}) ? undefined : table)} />
      </Fold>
    );
  }
  const isSingle = hasOneInput(schema, path);
  const Label = isSingle ? "label" : "span";
  const described = { "aria-describedby": `${id}-notes` };
  const group = isSingle ? {} : { role: "group" as const, "aria-labelledby": `${id}-label`, ...described };
  const showsChange = isChanged && !isNew && !hasFields;
  return (
    <div class={`admin-field ${hasFields ? "wide" : ""} ${showsChange ? "changed" : ""}`} data-key={path.join(".")} {...group}>
      <div class="name">
        <Label id={`${id}-label`} {...(isSingle && { for: id })}>
          {label}
        </Label>
        <span class="soft small-text">
          <code>{path.at(-1)}</code>
          {required && ` · ${t("form.required")}`}
        </span>
      </div>
      <div>
        <div class="control">
          <Control {...props} label={label} input={{ id, ...described, "aria-invalid": ownErrors.length > 0 || undefined }} />
        </div>
        {showsChange && (
          <p class="was">
            {isSecret(schema) && base !== undefined ? t("form.wasSecret") : t("form.was", { value: valueText(schema, base) })}
          </p>
        )}
        {notes}
      </div>
    </div>
  );
}
