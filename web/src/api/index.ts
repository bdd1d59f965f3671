/**
 * The server's types. Every schema of docs/openapi is exported under its own name; `npm run types` generates
 * them. A server of a later release may send kinds and codes that they lack, so code must tolerate those.
 */

import type * as Api from "../../target/api.ts";

export type * from "../../target/api.ts";
export type * from "./frames.ts";
export type { Call, Route } from "./routes.ts";

export type EventOf<Type extends Api.Event["type"]> = Extract<Api.Event, { type: Type }>;
export type NoticeKind = EventOf<"notice">["kind"];

/** Events that only staff receive. */
export type CenterEvent =
  | "identified"
  | `consult_${"requested" | "offered" | "offer_ended" | "accepted" | "ended"}`
  | "parked"
  | "unparked"
  | "inbox_changed"
  | "completing"
  | "completion_canceled"
  | "linked"
  | "rule_applied"
  | "action"
  | "seen"
  | "tags_changed"
  | "follow_up_resolved"
  | "reply_deadline_missed";

/** Events of messaging channels and deliveries, and changes to a message. `src/channels` shows them to staff. */
export type MessagingEvent =
  | `delivery_${"target_added" | "target_removed" | "recorded" | "status"}`
  | "resend_requested"
  | `attachment_${"pending" | "failed"}`
  | "reaction"
  | `message_${"edited" | "deleted" | "redacted"}`
  | "opt_out_changed"
  | "superseded";

/**
 * Events that no page acts on. The switches over events name every type, so a new one fails to compile until
 * it is listed either here or in each of them.
 */
export type IgnoredEvent = "offer_ended" | "settled" | "later";

/** Every field is optional, because a proxy's error response has none of them. */
export type ProblemDetails = Partial<Api.Problem>;
