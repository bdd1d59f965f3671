/** Which keys a form shows first. Pure. */

import type { Key } from "../model/schema.ts";
import { child, type Value } from "../model/values.ts";

/** The keys that most entries of a section need, in the order of the form. */
const COMMON: Record<string, string[]> = {
  agent: ["nick", "password_hash", "roles", "units", "queues", "capacity", "skills"],
  bot: ["kind", "url", "nick", "key"],
  channel: ["kind", "title", "service"],
  key: ["roles", "units", "key_sha256"],
  mail: ["smtp", "from", "username", "password"],
  queue: ["title", "unit", "service_level", "offer_timeout", "priority", "limit", "skills"],
  service: ["title", "unit", "queue", "greeting", "hours", "leave_message", "ask_rating", "flow", "with_flow", "keep"],
  sign_in: ["title", "issuer", "client", "secret", "group"],
  webhook: ["url", "secret", "events", "services"],
};
/** A form with at most this many keys hides none. */
const SHORT_FORM = 8;

/** The keys to show, and those to fold away. A key that is required or stored is never folded away. */
export function arrange(section: string, keys: Key[], stored: Value | undefined): [Key[], Key[]] {
  const order = COMMON[section];
  if (!order && keys.length <= SHORT_FORM) return [keys, []];
  const listed = (order ?? []).flatMap((name) => keys.filter((key) => key.name === name));
  const rest = keys.filter((key) => !listed.includes(key));
  const isShown = ({ name, required }: Key) => required || child(stored, name) !== undefined;
  return [[...listed, ...rest.filter(isShown)], rest.filter((key) => !isShown(key))];
}

/** The keys that a section's list shows beside the name. */
export function columns(section: string, keys: Key[]): Key[] {
  const [shown] = arrange(section, keys, undefined);
  const isBrief = ({ schema }: Key) =>
    !schema["x-secret"] && !["secret", "localized", "named", "table", "tables"].includes(schema["x-kind"] ?? "");
  return shown.filter((key) => !key.ofVariant && isBrief(key)).slice(0, 4);
}
