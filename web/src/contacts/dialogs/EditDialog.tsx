/** Edits the attributes and identifiers of a contact. Only the changes are sent. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { Contact, IdentifierInput } from "../../api/index.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button, CloseIcon, PlusIcon } from "../../ui/index.tsx";
import { tContact } from "../i18n.ts";
import { labelOf } from "../labels.ts";
import type { ContactModel } from "../model.ts";
import { attributeChanges, repeatsIdentifier } from "../profile.ts";

/** The other kinds come from a login system or a provider, and staff cannot change them. */
const EDITABLE_KINDS = ["email", "phone", "customer"] as const;

interface Row {
  key: string;
  value: string;
  /** The row existed when the dialog opened, so its key is fixed. */
  isStored?: boolean;
  /** What the customer entered, which applies unless staff set a value. */
  inherited?: string | undefined;
}

const asIdentifier = ({ key, value }: Row): IdentifierInput => ({ kind: key as IdentifierInput["kind"], value: value.trim() });
const missingFrom = (rows: readonly Row[], others: readonly Row[]): IdentifierInput[] =>
  rows
    .filter((row) => row.value.trim() && !others.some(({ key, value }) => key === row.key && value === row.value))
    .map(asIdentifier);

function attributeRows({ attributes, conversation_attributes: entered, identifiers }: Contact): Row[] {
  const inherited = new Map(Object.entries(entered).filter(([key, value]) => !repeatsIdentifier(key, value, identifiers)));
  const own = new Map(Object.entries(attributes));
  const keys = new Set(["name", ...own.keys(), ...inherited.keys()]);
  return [...keys].map((key) => ({ key, value: own.get(key) ?? "", isStored: true, inherited: inherited.get(key) }));
}

export function EditDialog({ contact, profile, onClose }: { contact: ContactModel; profile: Contact; onClose: () => void }) {
  // A reload after a conflict must not turn a colleague's changes into removals.
  const { current: before } = useRef(profile);
  const stored = before.identifiers
    .filter(({ kind }) => EDITABLE_KINDS.some((editable) => editable === kind))
    .map(({ kind, value }): Row => ({ key: kind, value, isStored: true }));
  const identifiers = useSignal(stored);
  const attributes = useSignal(attributeRows(before));
  const { busy, error, run } = useAction();
  const save = async () => {
    const change = {
      ...attributeChanges(before.attributes, attributes.value),
      add_identifiers: missingFrom(identifiers.value, stored),
      remove_identifiers: missingFrom(stored, identifiers.value),
    };
    const isUnchanged = Object.values(change).every((part) => Object.keys(part).length === 0);
    if (isUnchanged || (await run(() => contact.edit(change)))) onClose();
  };
  return (
    <FormDialog
      title={tContact("edit.title")}
      action={tContact("save")}
      disabled={busy.value}
      error={error.value}
      onSubmit={() => void save()}
      onClose={onClose}
    >
      <Rows kind="attribute" rows={attributes.value} onChange={(rows) => (attributes.value = rows)} />
      <Rows kind="identifier" rows={identifiers.value} onChange={(rows) => (identifiers.value = rows)} />
    </FormDialog>
  );
}

function Rows({ kind, rows, onChange }: { kind: "attribute" | "identifier"; rows: Row[]; onChange: (rows: Row[]) => void }) {
  const group = useRef<HTMLFieldSetElement>(null);
  const change = (at: number, part: Partial<Row>) =>
    onChange(rows.map((row, index) => (index === at ? { ...row, ...part } : row)));
  const add = () => {
    onChange([...rows, { key: kind === "identifier" ? EDITABLE_KINDS[0] : "", value: "" }]);
    setTimeout(() => group.current?.querySelector<HTMLElement>(".contact-row:last-of-type .field")?.focus());
  };
  return (
    <fieldset ref={group} class="options">
      <legend>{tContact(`edit.${kind}s`)}</legend>
      {rows.map((row, at) => (
        <div key={at} class="contact-row">
          <Key kind={kind} row={row} onChange={(key) => change(at, { key })} />
          <input
            class="field"
            dir="auto"
            aria-label={row.isStored ? labelOf(row.key) : tContact(`edit.${kind}Value`)}
            value={row.value}
            placeholder={row.inherited}
            onInput={({ currentTarget }) => change(at, { value: currentTarget.value })}
          />
          <Button
            bare
            small
            icon={CloseIcon}
            iconLabel={tContact("edit.remove", { name: row.value || labelOf(row.key) })}
            onClick={() => onChange(rows.filter((other) => other !== row))}
          />
        </div>
      ))}
      <Button bare small icon={PlusIcon} onClick={add}>
        {tContact(`edit.${kind}Add`)}
      </Button>
    </fieldset>
  );
}

function Key({ kind, row, onChange }: { kind: "attribute" | "identifier"; row: Row; onChange: (key: string) => void }) {
  if (row.isStored) return <span class="cut soft">{labelOf(row.key)}</span>;
  const shared = { class: "field", "aria-label": tContact(`edit.${kind}Key`), value: row.key };
  if (kind === "attribute") {
    return <input {...shared} required={row.value !== ""} onInput={({ currentTarget }) => onChange(currentTarget.value)} />;
  }
  return (
    <select {...shared} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
      {EDITABLE_KINDS.map((name) => (
        <option key={name} value={name}>
          {labelOf(name)}
        </option>
      ))}
    </select>
  );
}
