/** Timeline texts of the messaging events. */

import type { Event, MessagingEvent } from "../../api/index.ts";
import type { ConversationView } from "../../conversation/index.ts";
import { isolate } from "../../i18n/index.ts";
import { channelOf } from "../../staff/choices.ts";
import { DEFERRED_KEY } from "../../staff/deferral.ts";
import { authorOf } from "../../staff/describe.ts";
import { ASKED_BY, CC, FORWARDED_TO, REPLY_CC, SPAM_SUSPECTED, SUBJECT, WRITTEN_TO } from "../email.ts";
import { tChannel } from "../i18n.ts";
import { viewOf } from "./view.ts";

/** The userdata of an entry point, the most informative first. */
const ENTRY_KEYS = ["referral_title", "referral_text", "referral_ref", "intent", "group", "referral_type", "referral_id"];

/** The userdata that the header, the cards and the editor show. */
const UNLISTED_KEYS = [CC, WRITTEN_TO, REPLY_CC, SPAM_SUSPECTED, ASKED_BY, "system.sent_by"];
/** These describe a chat, in which people come and go. */
const CHAT_EVENTS: readonly Event["type"][] = ["joined", "left", "away", "back", "idle_alert", "closed"];
/** Userdata that the cards of emails show, or that only concerns a chat. */
const EMAIL_KEYS = [SUBJECT, DEFERRED_KEY];

function isShownWithEmails(event: Event): boolean {
  if (event.type === "data") return !EMAIL_KEYS.some((key) => key in event.set || event.removed?.includes(key));
  return !CHAT_EVENTS.includes(event.type) && !(event.type === "notice" && event.kind === "nick");
}

/** Returns `undefined` for other events, and null for those that get no line. */
export function describeMessaging(event: Event, model: ConversationView): string | null | undefined {
  if (viewOf(model).peek().isEmail && !isShownWithEmails(event)) return null;
  switch (event.type) {
    case "message_deleted":
      return tChannel("message.unsent");
    case "attachment_pending":
      return event.name || tChannel("file.unnamed");
    case "data": {
      if (event.set[FORWARDED_TO]) return tChannel("email.forwarded");
      if (UNLISTED_KEYS.some((key) => key in event.set || event.removed?.includes(key))) return null;
      const entry = ENTRY_KEYS.flatMap((key) => event.set[`system.${key}`] ?? []).slice(0, 2);
      return entry.length > 0 ? tChannel("event.entry", { entry: entry.map(isolate).join(" · ") }) : undefined;
    }
    case "opt_out_changed":
      return tChannel(event.opted_out ? "event.optedOut" : "event.optedIn");
    case "delivery_recorded": {
      const target = model.events.peek().find((added) => added.type === "delivery_target_added" && added.target === event.target);
      if (target?.type !== "delivery_target_added" || target.kind !== "email") return null;
      if (event.outcome === "sent") return tChannel("event.emailed");
      if (event.outcome === "retrying") return tChannel("event.emailDelayed");
      if (event.reason === "unreachable") return tChannel("event.emailBounced");
      return event.outcome === "failed" ? tChannel("event.emailFailed") : null;
    }
    // These are shown at their message, or not at all.
    case "attachment_failed":
    case "delivery_status":
    case "delivery_target_added":
    case "delivery_target_removed":
    case "message_edited":
    case "message_redacted":
    case "reaction":
    case "resend_requested":
    case "superseded":
      return null;
    default:
      event.type satisfies Exclude<Event["type"], MessagingEvent>;
      return undefined;
  }
}

const APPS = new Map<string | undefined, string>([
  ["whatsapp", "WhatsApp"],
  ["messenger", "Messenger"],
  ["instagram", "Instagram"],
  ["x", "X"],
]);

/** The author of a message, or the application through which the business sent it. */
export function authorOrApp(event: Event, model: ConversationView): string {
  if (!("external" in event && event.external)) return authorOf(event, model);
  const app = APPS.get(channelOf(viewOf(model).peek().channel)?.kind);
  return app ? tChannel("message.fromApp", { app }) : tChannel("message.fromOtherApp");
}
