/** Short names for the types of the configuration API. */

import type { ConfigChange, ConfigChanges } from "../../api/index.ts";

export type {
  ConfigChange as Change,
  ConfigDiff as TextDiff,
  ConfigEdit as Edit,
  ConfigFinding as Finding,
  ConfigOutcome as Outcome,
  ConfigVersionDetail as VersionDetail,
} from "../../api/index.ts";

/** What `412 version_conflict` adds to its problem. The OpenAPI document has no bodies of particular errors. */
export type Conflict = ConfigChanges & { version: number; conflicts: ConfigChange[] };
