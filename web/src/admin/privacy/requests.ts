/** Requests, errors and downloads that the tabs share. */

import { useEffect, useMemo } from "preact/hooks";
import type { ErrorCode, ProblemDetails } from "../../api/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import type { Resource } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { tPrivacy as t } from "./i18n.ts";

const POLL_MS = 1000;

const ERRORS: Partial<Record<ErrorCode, Parameters<typeof t>[0]>> = {
  no_session: "error.noSession",
  erasure_changed: "error.changed",
  backfill_running: "error.backfill",
};

export function privacyErrorText(problem: ProblemDetails): string {
  const key = problem.code && ERRORS[problem.code];
  return key ? t(key) : staffErrorText(problem);
}

/** Stays the same while `values` do, so that submitting again after a lost response changes nothing twice. */
export const useIdempotencyKey = (...values: unknown[]) => ({ "Idempotency-Key": useMemo(uid, values) });

/** Reloads a second after each response while `isActive`. */
export function usePolling<T>(resource: Resource<T>, isActive: boolean): void {
  useEffect(() => {
    const timer = isActive ? setTimeout(() => void resource.load(), POLL_MS) : undefined;
    return () => clearTimeout(timer);
  }, [resource, isActive, resource.data.value]);
}

export { saveFile } from "../../staff/saveFile.ts";
