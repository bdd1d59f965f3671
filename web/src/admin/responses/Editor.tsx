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
import { type Draft, type Library, NEW_DRAFT_KEY, saveErrorText } from "./library.ts";
import { preview } from "./placeholders.ts";

/** Drops blank texts, and replaces a blank shortcut or category with null. */
const trimmed = ({ shortcut, category, units, text, effects }: Wording): Wording => ({
  shortcut: shortcut?.trim().replace(/^\//, "") || null,
  category: category?.trim() || null,
  units,
  text: Object.fromEntries(Object.entries(text).filter(([, one]) => one.trim())),
  effects,
});

const blankWording = (): Wording => ({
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
async function saveResponse({ library, name, open, saved }: EditorProps, draft: Draft, to: Wording | null): Promise<string> {
  if (to && Object.keys(to.text).length === 0 && stepsOf(to.effects).length === 0) return t("text.needed");
  if (to && !to.units?.length && !isAdmin.value) return t("units.needed");
  const savedName = name === NEW_DRAFT_KEY ? draft.name.trim() : name;
  if (await library.change(savedName, draft.from, to)) {
    library.setDraft(name, null);
    saved.value = savedName;
    if (open.value === name) open.value = to && savedName;
    return "";
  }
  if (name === NEW_DRAFT_KEY) return t("name.taken", { name: savedName });
  const from = library.entry(name)?.wording ?? null;
  library.setDraft(name, { ...draft, from });
  return from ? t("changed", { text: Object.values(from.text).map(preview).join(" · ") }) : t("deleted");
}

export function Editor(props: EditorProps) {
  const { library, name, open, saved } = props;
  const [entry, typed] = [library.entry(name), library.drafts.value.get(name)];
  const draft = typed ?? { name, wording: entry?.wording ?? blankWording(), from: entry?.wording ?? null };
  const [error, isBusy, isConfirmingDelete] = [useSignal(""), useSignal(false), useSignal(false)];
  const keep = (next: Draft | null) => {
    error.value = "";
    saved.value = null;
    library.setDraft(name, next);
  };
  const send = async (to: Wording | null) => {
    if (isBusy.value) return;
    isBusy.value = true;
    error.value = await saveResponse(props, draft, to).catch(saveErrorText);
    isBusy.value = false;
  };
  const remove = () => {
    if (isConfirmingDelete.value) void send(null);
    isConfirmingDelete.value = !isConfirmingDelete.value;
  };
  const isReadOnly = entry?.editable === false;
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
      <fieldset disabled={isReadOnly || isBusy.value}>
        {name === NEW_DRAFT_KEY && (
          <Field
            label={t("name")}
            required
            value={draft.name}
            onInput={({ currentTarget }) => keep({ ...draft, name: currentTarget.value })}
          />
        )}
        <Fields wording={draft.wording} onChange={(change) => keep({ ...draft, wording: { ...draft.wording, ...change } })} />
      </fieldset>
      {error.value && (
        <p class="refusal" role="alert">
          {error}
        </p>
      )}
      {isReadOnly ? (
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
            <Button bare={!isConfirmingDelete.value} onClick={remove}>
              {t(isConfirmingDelete.value ? "delete.sure" : "delete")}
            </Button>
          )}
        </div>
      )}
    </form>
  );
}
