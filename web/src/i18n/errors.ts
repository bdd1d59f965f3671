/** Texts for the codes of docs/reference/errors.md. They never expose field names or parser rules. */

import type { ErrorCode, ProblemDetails } from "../api/index.ts";
import { t } from "./customer.ts";
import { size } from "./size.ts";

type Key = Parameters<typeof t>[0];

const KEYS: Partial<Record<ErrorCode, Key>> = {
  too_large: "refused.tooLong",
  malformed_field: "refused.text",
  session_closed: "refused.ended",
  session_stopped: "refused.ended",
  not_in_session: "refused.gone",
  wrong_session: "refused.gone",
  no_session: "refused.gone",
  token_missing: "refused.gone",
  token_bad: "refused.gone",
  token_expired: "refused.gone",
  too_fast: "refused.busy",
  too_many: "refused.busy",
  too_many_sessions: "refused.busy",
  no_service: "refused.service",
  identity_required: "refused.signIn",
  identity_bad: "refused.signIn",
  file_too_large: "refused.fileLarge",
  files_full: "refused.fileFull",
  too_many_files: "refused.fileFull",
  file_type: "refused.fileType",
  file_harmful: "refused.fileHarmful",
  no_agent_yet: "refused.fileEarly",
  files_off: "refused.files",
  no_file_store: "refused.files",
};

export const errorText = ({ code, limit = 0 }: ProblemDetails): string =>
  t((code && KEYS[code]) || "refused.other", { size: size(limit) });
