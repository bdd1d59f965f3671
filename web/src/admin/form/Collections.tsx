/** Controls for lists, maps and lists of tables. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { CUSTOMER_LANGUAGES, languageName } from "../../i18n/index.ts";
import { Button, CloseIcon, PlusIcon, UpIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { choicesOf, defaultOf, entryOf } from "../model/schema.ts";
import { asList, asTable, child, deepEqual, isEmpty, isTable, type Value, withKey } from "../model/values.ts";
import { choiceLabel } from "../model/words.ts";
import { Control } from "./Control.tsx";
import type { ControlProps } from "./context.ts";
import { Fields } from "./Fields.tsx";

export const toggled = (list: string[], item: string): string[] =>
  list.includes(item) ? list.filter((other) => other !== item) : [...list, item];

/** Reports a new list. An empty one unsets the key, unless that would bring back a default. */
export function emitListChange({ schema, base, onChange }: ControlProps, items: Value[]): void {
  const fallback = defaultOf(schema);
  if (deepEqual(items, asList(base ?? fallback))) onChange(base);
  else onChange(items.length === 0 && fallback === undefined ? undefined : items);
}

export function Checkbox({
  checked,
  onToggle,
  children,
}: {
  checked: boolean;
  onToggle: () => void;
  children: ComponentChildren;
}) {
  return (
    <label class="admin-check">
      <input type="checkbox" checked={checked} onChange={onToggle} />
      <span dir="auto">{children}</span>
    </label>
  );
}

/** Removes a row, and keeps the focus in its field although the button disappears. */
export function RemoveButton({ label, onRemove }: { label: string; onRemove: () => void }) {
  return (
    <Button
      bare
      small
      icon={CloseIcon}
      iconLabel={t("form.removeLabel", { label })}
      onClick={({ currentTarget }) => {
        const field = currentTarget.closest(".admin-field");
        onRemove();
        requestAnimationFrame(() => {
          if (document.activeElement === document.body)
            [...(field?.querySelectorAll<HTMLElement>("input, button, select") ?? [])].pop()?.focus();
        });
      }}
    />
  );
}

export function ChoiceList(props: ControlProps) {
  const { schema, path, value } = props;
  const selected = asList(value ?? defaultOf(schema)).map((choice) => String(choice).trim().toLowerCase());
  // Identifiers are ranked in the order of selection.
  const rank = (choice: string) =>
    path[0] === "identify" && selected.includes(choice) ? ` (${selected.indexOf(choice) + 1})` : "";
  return (
    <div class="admin-checks">
      {choicesOf(entryOf(schema)).map((choice) => (
        <Checkbox
          key={choice}
          checked={selected.includes(choice)}
          onToggle={() => emitListChange(props, toggled(selected, choice))}
        >
          {choiceLabel(choice) + rank(choice)}
        </Checkbox>
      ))}
    </div>
  );
}

/** One input for each item, and an empty one for the next. */
export function TextList(props: ControlProps) {
  const { schema, path, value, label } = props;
  const items = asList(value ?? defaultOf(schema));
  // Rows that were cleared stay in place until their list changes otherwise, but are not part of the value.
  const typed = useSignal<Value[]>(items);
  const filled = (rows: Value[]) => rows.filter((item) => item !== "");
  const rows = deepEqual(filled(typed.value), items) ? typed.value : items;
  const set = (next: Value[]) => {
    typed.value = next;
    emitListChange(props, filled(next));
  };
  return (
    <div class="admin-rows">
      {(rows.at(-1) === "" ? rows : [...rows, ""]).map((item, index) => (
        <div key={index} class="row">
          <Control
            schema={entryOf(schema)}
            path={[...path, String(index + 1)]}
            value={item}
            base={undefined}
            label={label}
            required={false}
            input={{ "aria-label": t("form.item", { label, number: index + 1 }) }}
            onChange={(next) => set(rows.toSpliced(index, 1, next ?? ""))}
          />
          {item !== "" && <RemoveButton label={String(item)} onRemove={() => set(rows.toSpliced(index, 1))} />}
        </div>
      ))}
    </div>
  );
}

/** Values or tables under names that the user chooses. */
export function KeyedList({ schema, path, value, base, label, onChange }: ControlProps) {
  const entry = entryOf(schema);
  const hasTables = entry["x-kind"] === "table";
  const typed = useSignal("");
  const newName = typed.value.trim();
  const set = (name: string, next: Value | undefined) => {
    const table = withKey(value, name, next);
    onChange(isEmpty(table) && !deepEqual(base, {}) ? undefined : table);
  };
  const canAdd = newName !== "" && child(value, newName) === undefined;
  const add = () => {
    if (!canAdd) return;
    set(newName, hasTables ? {} : "");
    typed.value = "";
  };
  return (
    <div class="admin-rows">
      {Object.entries(asTable(value)).map(([name, item]) => {
        const own = { schema: entry, path: [...path, name], value: item, base: child(base, name) };
        return hasTables ? (
          <Item key={name} title={name} onRemove={() => set(name, undefined)}>
            <Fields {...own} onChange={(next) => set(name, next)} />
          </Item>
        ) : (
          <div key={name} class="row">
            <span class="map-key" dir="auto">
              {name}
            </span>
            <Control {...own} label={name} required input={{ "aria-label": name }} onChange={(next) => set(name, next ?? "")} />
            <RemoveButton label={name} onRemove={() => set(name, undefined)} />
          </div>
        );
      })}
      <div class="row">
        <input
          class="field"
          dir="auto"
          aria-label={t("form.newName", { label })}
          value={typed.value}
          onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
          onKeyDown={({ key }) => key === "Enter" && add()}
        />
        <Button icon={PlusIcon} aria-label={t("form.addTo", { label })} onClick={add}>
          {t("form.add")}
        </Button>
      </div>
    </div>
  );
}

export function TableList(props: ControlProps) {
  const { schema, path, value, base, label } = props;
  const items = asList(value);
  const swapped = (index: number) => items.toSpliced(index - 1, 2, ...items.slice(index - 1, index + 1).reverse());
  return (
    <div class="admin-rows">
      {items.map((item, index) => (
        <Item
          key={index}
          title={t("form.item", { label, number: index + 1 })}
          onRemove={() => emitListChange(props, items.toSpliced(index, 1))}
          onMoveUp={index > 0 ? () => emitListChange(props, swapped(index)) : undefined}
        >
          <Fields
            schema={entryOf(schema)}
            path={[...path, String(index + 1)]}
            value={item}
            base={asList(base)[index]}
            onChange={(next) => emitListChange(props, items.with(index, next))}
          />
        </Item>
      ))}
      {items.length < (schema.maxItems ?? Number.POSITIVE_INFINITY) && (
        <Button icon={PlusIcon} aria-label={t("form.addTo", { label })} onClick={() => emitListChange(props, [...items, {}])}>
          {t("form.add")}
        </Button>
      )}
    </div>
  );
}

interface ItemProps {
  title: string;
  onRemove: () => void;
  onMoveUp?: () => void;
  children: ComponentChildren;
}

export function Item({ title, onRemove, onMoveUp, children }: ItemProps) {
  return (
    <div class="admin-item" role="group" aria-label={title}>
      <div class="row">
        <b class="grow cut" dir="auto">
          {title}
        </b>
        {onMoveUp && <Button bare small icon={UpIcon} iconLabel={t("form.moveUp", { label: title })} onClick={onMoveUp} />}
        <RemoveButton label={title} onRemove={onRemove} />
      </div>
      {children}
    </div>
  );
}

/** A text for all languages, and its translations. */
export function Localized({ schema, path, value, label, input, onChange }: ControlProps) {
  const texts = isTable(value) ? value : withKey({}, "", value);
  const added = useSignal<string[]>([]);
  const languages = [...new Set([...added.value, ...Object.keys(texts)])].filter(Boolean).sort();
  const set = (code: string, text: string) => {
    const next = withKey(texts, code, text || undefined);
    onChange(Object.keys(next).some(Boolean) ? next : next[""]);
  };
  const area = (code: string, attributes: object) => (
    <textarea
      {...attributes}
      class="field"
      rows={path.at(-1) === "label" || path.at(-1) === "headline" ? 1 : 2}
      dir="auto"
      value={String(child(texts, code) ?? "")}
      onInput={({ currentTarget }) => {
        added.value = languages;
        set(code, currentTarget.value);
      }}
    />
  );
  return (
    <div class="admin-rows">
      {area("", { ...input, placeholder: typeof schema.default === "string" ? schema.default : "" })}
      {languages.map((code) => (
        <div key={code} class="row">
          <span class="map-key">{languageName(code)}</span>
          {area(code, { lang: code, "aria-label": t("form.translation", { label, language: languageName(code) }) })}
        </div>
      ))}
      <select
        class="field fit quiet"
        aria-label={t("form.translateLabel", { label })}
        value=""
        onChange={({ currentTarget }) => (added.value = [...languages, currentTarget.value])}
      >
        <option value="">{t("form.translate")}</option>
        {CUSTOMER_LANGUAGES.filter((code) => !languages.includes(code)).map((code) => (
          <option key={code} value={code}>
            {languageName(code)}
          </option>
        ))}
      </select>
    </div>
  );
}
