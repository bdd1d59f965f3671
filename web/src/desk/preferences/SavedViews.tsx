/** Saved views: links that set the list's filters, and the dialogs that save and delete them. */

import { computed, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { SavedView } from "../../api/index.ts";
import { linkTo, urlQuery } from "../../staff/address.ts";
import { choices } from "../../staff/choices.ts";
import { callStaff, isAdmin, isSupervisor, retryStaff } from "../../staff/me.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { Resource, useAction } from "../../staff/requests.ts";
import { Button, Field, ListIcon, StarIcon } from "../../ui/index.tsx";
import { FILTERS, filtersOf } from "../inbox/entries.ts";
import { pollWhileActive } from "../state/polling.ts";
import { toView, view } from "../state/view.ts";
import { t } from "./i18n.ts";

/** How often a desk in use looks for views that a colleague has shared. */
const POLL_MS = 300_000;

const saved = new Resource(async () => (await callStaff("GET /v1/agents/me/views", {})).views);

/** The saved view whose filters the list has. */
const activeView = computed(() =>
  saved.data.value?.find(
    ({ filters }) =>
      (filters["view"] ?? "mine") === view.value && FILTERS.every((name) => filters[name] === urlQuery.value[name]),
  ),
);

const mayShare = () => isSupervisor.value || isAdmin.value;

export function SavedViews() {
  useEffect(() => {
    void saved.load();
    const stopPolling = pollWhileActive(() => void saved.load(), POLL_MS);
    return () => {
      stopPolling();
      saved.cancel();
      saved.data.value = null;
    };
  }, []);
  return (
    <div class="saved-views">
      {saved.data.value?.map((one) => (
        <a
          key={`${one.unit} ${one.name}`}
          {...linkTo({ ...toView("mine"), ...one.filters })}
          title={one.name}
          aria-current={one === activeView.value ? "true" : undefined}
        >
          {one.unit ? <ListIcon /> : <StarIcon />}
          <bdi class="cut">{one.name}</bdi>
        </a>
      ))}
    </div>
  );
}

/** Saves the list's filters, or deletes the view that already has them. */
export function SaveView() {
  const isOpen = useSignal(false);
  const { value: known } = activeView;
  if (known?.unit && !mayShare()) return null;
  return (
    <>
      <Button small bare onClick={() => (isOpen.value = true)}>
        {t(known ? "view.delete" : "view.save")}
      </Button>
      {isOpen.value && <ViewDialog known={known} onClose={() => (isOpen.value = false)} />}
    </>
  );
}

function ViewDialog({ known, onClose }: { known: SavedView | undefined; onClose: () => void }) {
  const { busy, error, run } = useAction();
  const submit = async (fields: FormData) => {
    const filters = { ...filtersOf(urlQuery.value), view: view.value };
    const body = { name: String(fields.get("name")), unit: String(fields.get("unit") ?? "") || null, filters };
    if (known) await retryStaff("DELETE /v1/agents/me/views", { query: { name: known.name, unit: known.unit ?? "" } });
    else await retryStaff("POST /v1/agents/me/views", { body });
    onClose();
    await saved.load();
  };
  const title = t(known ? "view.delete" : "view.save");
  const units = choices.value?.units.map(({ unit, title }) => ({ value: unit, label: t("view.unit", { unit: title || unit }) }));
  return (
    <FormDialog
      title={title}
      action={title}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void run(() => submit(fields))}
      onClose={onClose}
    >
      {known ? (
        <p>{t(known.unit ? "view.deleteShared" : "view.deleteOwn", { name: known.name })}</p>
      ) : (
        <>
          <Field name="name" label={t("view.name")} required maxLength={60} autoFocus />
          {mayShare() && <Field name="unit" label={t("view.for")} emptyLabel={t("view.own")} choices={units ?? []} />}
          <p class="soft">{t("view.hint")}</p>
        </>
      )}
    </FormDialog>
  );
}
