/**
 * The form for editing or deleting one standard response. After an error, the form keeps what the user typed.
 */

import { type Signal, useSignal } from "@preact/signals";
import type { Wording } from "../../api/index.ts";
import { choices } from "../../staff/choices.ts";
import { stepsOf } from "../../staff/macros/steps.ts";
import { isAdmin } from "../../staff/me.ts";
import { Button, ClipIcon, CloseIcon, Field, ListIcon } from "../../ui/index.tsx";
import { Fields } from "./Fields.tsx";
import { tResponses as t } from "./i18n.ts";
import { type Draft, type Library, NEW, reason } from "./library.ts";
import { preview } from "./placeholders.ts";

/** Drops blank texts, and replaces a blank shortcut or category with null. */
const trimmed = ({ shortcut, category, units, text, effects }: Wording): Wording => ({
  shortcut: shortcut?.trim().replace(/^\//, "") || null,
  category: category?.trim() || null,
  units,
  text: Object.fromEntries(Object.entries(text).filter(([, one]) => one.trim())),
  effects,
});

const blank = (): Wording => ({
  shortcut: null,
  category: null,
  units: choices.value?.units.map(({ unit }) => unit) ?? [],
  text: { "": "" },
});

interface EditorProps {
  library: Library;
  name: string;
  open: Signal<string | null>;
  /** The name of the response that was saved last. */
  saved: Signal<string | null>;
}

/**
 * Saves a response with the wording given in `to`. A null wording deletes the response. Returns the error
 * text, or "" on success.
 */
async function store({ library, name, open, saved }: EditorProps, draft: Draft, to: Wording | null): Promise<string> {
  if (to && Object.keys(to.text).length === 0 && stepsOf(to.effects).length === 0) return t("text.needed");
  if (to && !to.units?.length && !isAdmin.value) return t("units.needed");
  const called = name === NEW ? draft.name.trim() : name;
  if (await library.change(called, draft.from, to)) {
    library.keep(name, null);
    saved.value = called;
    if (open.value === name) open.value = to && called;
    return "";
  }
  if (name === NEW) return t("name.taken", { name: called });
  const from = library.entry(name)?.wording ?? null;
  library.keep(name, { ...draft, from });
  return from ? t("changed", { text: Object.values(from.text).map(preview).join(" · ") }) : t("deleted");
}

export function Editor(props: EditorProps) {
  const { library, name, open, saved } = props;
  const [entry, typed] = [library.entry(name), library.drafts.value.get(name)];
  const draft = typed ?? { name, wording: entry?.wording ?? blank(), from: entry?.wording ?? null };
  const [trouble, isBusy, isSure] = [useSignal(""), useSignal(false), useSignal(false)];
  const keep = (next: Draft | null) => {
    trouble.value = "";
    saved.value = null;
    library.keep(name, next);
  };
  const send = async (to: Wording | null) => {
    if (isBusy.value) return;
    isBusy.value = true;
    trouble.value = await store(props, draft, to).catch(reason);
    isBusy.value = false;
  };
  const remove = () => {
    if (isSure.value) void send(null);
    isSure.value = !isSure.value;
  };
  const isForeign = entry?.editable === false;
  return (
    <form
      aria-busy={isBusy}
      onSubmit={(event) => {
        event.preventDefault();
        void send(trimmed(draft.wording));
      }}
    >
      <div class="row">
        <h2 class="grow cut" dir="auto">
          {name || t("new")}
        </h2>
        {entry?.has_content && (
          <span class="chip">
            <ListIcon />
            {t("content")}
          </span>
        )}
        {entry?.file && (
          <span class="chip">
            <ClipIcon />
            {entry.file}
          </span>
        )}
        <Button
          bare
          icon={CloseIcon}
          iconLabel={t("back")}
          onClick={() => {
            open.value = null;
          }}
        />
      </div>
      <fieldset disabled={isForeign || isBusy.value}>
        {name === NEW && (
          <Field
            label={t("name")}
            required
            value={draft.name}
            onInput={({ currentTarget }) => keep({ ...draft, name: currentTarget.value })}
          />
        )}
        <Fields wording={draft.wording} onChange={(change) => keep({ ...draft, wording: { ...draft.wording, ...change } })} />
      </fieldset>
      {trouble.value && (
        <p class="refusal" role="alert">
          {trouble}
        </p>
      )}
      {isForeign ? (
        <p class="soft">{t("foreign")}</p>
      ) : (
        <div class="row wraps">
          <Button primary type="submit">
            {t("save")}
          </Button>
          {typed && (
            <Button bare onClick={() => keep(null)}>
              {t("discard")}
            </Button>
          )}
          <span class="grow soft" role="status">
            {saved.value === name && t("saved")}
          </span>
          {entry && (
            <Button bare={!isSure.value} onClick={remove}>
              {t(isSure.value ? "delete.sure" : "delete")}
            </Button>
          )}
        </div>
      )}
    </form>
  );
}
