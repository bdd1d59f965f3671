/** Each step of the checklist is applied as a version of its own, without the admin's other pending edits. */

import { useSignal } from "@preact/signals";
import { retryStaff } from "../../staff/index.ts";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import type { Finding } from "../model/api.ts";
import { noteVersion, noteVersionIfStale, TIMEOUT_MS } from "../model/center.ts";
import { type EntryDraft, type StoredEntry, toEdit } from "../model/edits.ts";
import { deepEqual, type Values } from "../model/values.ts";
import { errorText } from "../model/words.ts";
import { tSetup as t } from "./i18n.ts";
import { type Step, setupStep } from "./progress.ts";

export const toDraft = (stored: StoredEntry, values: Values): EntryDraft => ({ ...stored, values, conflicts: [] });

/** Returns the errors, if there are any; nothing is applied then. */
async function apply(entries: EntryDraft[]): Promise<Finding[]> {
  const edits = entries.filter(({ base, values }) => !deepEqual(base, values)).map(toEdit);
  if (edits.length === 0) return [];
  const header = { "If-Match": String(Math.min(...entries.map(({ version }) => version))) };
  const request = { header, body: { edits, note: t("note") }, timeoutMs: TIMEOUT_MS };
  const { errors } = await retryStaff("POST /v1/admin/config/changes", { ...request, query: { dry_run: true } });
  if (errors.length > 0) return errors;
  const outcome = await retryStaff("POST /v1/admin/config/changes", {
    ...request,
    header: { ...header, "Idempotency-Key": uid() },
  });
  noteVersion(outcome.version);
  return [];
}

/** `submit` applies the entries that `collect` returns, and opens the step `next`. */
export function useSave(collect: () => Promise<EntryDraft[]>, next: Step) {
  const errors = useSignal<Finding[]>([]);
  const { busy, error, run } = useAction(errorText);
  const submit = (event: Event) => {
    event.preventDefault();
    void run(async () => {
      errors.value = await noteVersionIfStale(apply(await collect()));
      if (errors.value.length === 0) setupStep.value = next;
    });
  };
  return { submit, errors: errors.value, isBusy: busy.value, problem: error.value };
}
