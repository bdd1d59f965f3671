/** The fields of a table, generated from its schema. */

import { useContext, useEffect, useId, useRef } from "preact/hooks";
import { urlQuery } from "../../staff/address.ts";
import { WarningIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { storageLevel } from "../model/center.ts";
import { isPlainSecret, withoutPlainSecrets } from "../model/plainSecrets.ts";
import { isSecret, type Key, keysOf, type Schema, variantOf } from "../model/schema.ts";
import { child, deepEqual, isEmpty, type Path, type Value, type Values, withKey } from "../model/values.ts";
import { isTechnical } from "../model/view.ts";
import { groupTitle, isImplied, keyLabel, valueText } from "../model/words.ts";
import { Fold } from "../parts/Fold.tsx";
import { Help, Prose } from "../parts/Prose.tsx";
import { Control, hasOneInput } from "./Control.tsx";
import { FormContext, findingsAt, type ValueProps } from "./context.ts";
import { BASICS, type Group, groupKeys } from "./layout.ts";

import "./form.css";

/** The address, if it names the field at this path or one within it. Each navigation yields a new object. */
function linkTargeting(section: string, path: Path): object | false {
  const { section: open, field = "" } = urlQuery.value;
  return open === section && `${field}.`.startsWith(`${path.join(".")}.`) && urlQuery.value;
}

interface FieldsProps extends Omit<ValueProps, "onChange"> {
  /** Restricts the form to these keys. */
  only?: string[];
  onChange: (value: Values) => void;
}

export function Fields({ schema, path, value, base, only, onChange }: FieldsProps) {
  const { section, isNew, errors } = useContext(FormContext);
  const keys = keysOf(schema, value);
  const hasError = ({ name }: Key) => findingsAt(errors, [...path, name], true).length > 0;
  const isUnused = ({ name }: Key) => name === "url" && variantOf(schema, value)?.title === "knowledge";
  const isShown = (key: Key) =>
    only ? only.includes(key.name) : !(isImplied(section, [...path, key.name]) || isUnused(key)) || hasError(key);
  const set = (name: string, next: Value | undefined) => {
    const changed = withKey(value, name, next);
    const isOtherVariant = variantOf(schema, changed) !== variantOf(schema, value);
    const obsolete = isOtherVariant ? keys.filter((key) => key.isVariantOnly && key.name !== name) : [];
    onChange(obsolete.reduce((table, key) => withKey(table, key.name, undefined), changed));
  };
  const field = ({ name, schema: own, required }: Key, _: number, group: Key[]) => (
    <Field
      key={name}
      schema={name === schema["x-tag"] ? withVariantHelp(own, variantOf(schema, value)) : own}
      path={[...path, name]}
      value={child(value, name)}
      base={child(base, name)}
      required={required}
      isAlone={group.length === 1}
      onChange={(next) => set(name, next)}
    />
  );
  const isChanged = ({ name }: Key) => !isNew && !deepEqual(child(value, name), child(base, name));
  const fold = ({ name, keys: own }: Group) => {
    const link = own.map((key) => linkTargeting(section, [...path, key.name])).find(Boolean);
    const labels = own.map((key) => keyLabel(section, [...path, key.name])).filter((label) => label !== groupTitle(name));
    const reveal = link || own.find(hasError)?.name || own.some(isChanged) || name === "appearance";
    return (
      <Fold key={`#${name}`} title={groupTitle(name)} summary={labels.join(" · ")} reveal={reveal}>
        <div class="admin-fields">{own.map(field)}</div>
      </Fold>
    );
  };
  const groups = groupKeys(schema, keys.filter(isShown));
  return (
    <div class="admin-fields">{groups.flatMap((group) => (group.name === BASICS ? group.keys.map(field) : fold(group)))}</div>
  );
}

const withVariantHelp = (tag: Schema, variant: Schema | undefined): Schema => ({
  ...tag,
  "x-description": variant?.["x-description"],
});

/** The findings and the help below a control. */
function Notes({ id, schema, path, hasFields }: { id: string; schema: Schema; path: Path; hasFields: boolean }) {
  const { section, name, errors, warnings } = useContext(FormContext);
  const findings = findingsAt([...errors, ...warnings], path, !hasFields);
  return (
    <div id={id} class="admin-notes">
      {withoutPlainSecrets(findings).map((finding) => (
        <p key={finding.message} class={errors.includes(finding) ? "error" : "warning"}>
          <WarningIcon size="small" />
          <Prose text={finding.message} section={section} name={name} path={path} />
        </p>
      ))}
      <Help section={section} path={path} schema={schema} />
      {findings.some(isPlainSecret) && <p class="soft">{t("secret.plain")}</p>}
      {(schema["x-level"] ?? 0) > storageLevel.value && <p>{t("form.level", { level: schema["x-level"] ?? 0 })}</p>}
    </div>
  );
}

/** The address at which the user last typed or clicked. */
let lastInputAddress: object | undefined;
for (const type of ["keydown", "pointerdown", "input"]) addEventListener(type, () => (lastInputAddress = urlQuery.peek()), true);

/**
 * Scrolls to the field that a link leads to, and focuses it, unless the user has moved on. A form may load late, and
 * it loads again after each applied change.
 */
function useLinkTarget(link: object | false) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const field = box.current;
    // The effects of inner fields run first, and the innermost one wins.
    if (!link || link === lastInputAddress || !field || field.querySelector(".linked")) return;
    field.scrollIntoView({ block: field.offsetHeight > innerHeight / 2 ? "start" : "center" });
    (field.querySelector<HTMLElement>("input, select, textarea, button") ?? field).focus({ preventScroll: true });
  }, [link]);
  return box;
}

function Field({ isAlone, ...given }: ValueProps & { required: boolean; isAlone: boolean }) {
  const { section, isNew, errors, inherited } = useContext(FormContext);
  const fallback = child(inherited, given.path.join("."));
  const props = fallback === undefined ? given : { ...given, schema: { ...given.schema, default: fallback } };
  const { schema, path, value, base, required, onChange } = props;
  const id = useId();
  const link = linkTargeting(section, path);
  const box = useLinkTarget(link);
  const label = keyLabel(section, path);
  const kind = schema["x-kind"];
  const isChanged = !deepEqual(value, base);
  const hasFields = kind === "table" || kind === "tables" || kind === "named";
  const hasError = findingsAt(errors, path, true).length > 0;
  const notes = <Notes id={`${id}-notes`} schema={schema} path={path} hasFields={hasFields} />;
  if (kind === "table") {
    const fields = (
      <Fields {...props} onChange={(table) => onChange(isEmpty(table) && !deepEqual(base, {}) ? undefined : table)} />
    );
    return (
      <div ref={box}>
        {isAlone ? (
          fields
        ) : (
          <Fold title={label} reveal={link || isChanged || hasError}>
            {notes}
            {fields}
          </Fold>
        )}
      </div>
    );
  }
  const isSingle = hasOneInput(schema, path);
  const Label = isSingle ? "label" : "span";
  const described = { "aria-describedby": `${id}-notes` };
  const group = isSingle ? {} : { role: "group" as const, "aria-labelledby": `${id}-label`, ...described };
  const showsChange = isChanged && !isNew && !hasFields;
  const classes = ["admin-field", hasFields && "wide", showsChange && "changed", link && "linked"].filter(Boolean).join(" ");
  return (
    <div ref={box} class={classes} tabIndex={link ? -1 : undefined} data-key={path.join(".")} {...group}>
      <div class={isAlone && label === groupTitle(schema["x-group"] ?? "") && !isTechnical.value ? "unseen" : "name"}>
        <Label id={`${id}-label`} {...(isSingle && { for: id })}>
          {label}
        </Label>
        {isTechnical.value && <code class="soft">{path.at(-1)}</code>}
        {required && <span class="soft small-text">{t("form.required")}</span>}
      </div>
      <div>
        <div class="control">
          <Control {...props} label={label} input={{ id, ...described, "aria-invalid": hasError || undefined }} />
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
