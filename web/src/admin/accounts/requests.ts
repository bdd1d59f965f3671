/** Creating an agent who chooses their own password, and the links for that. */

import type { AccountLink, ConfigEdit } from "../../api/index.ts";
import { callStaff, retryStaff } from "../../staff/index.ts";
import { pageLanguage } from "../../staff/language.ts";
import { base, uid } from "../../transport/index.ts";
import { listEntries, noteVersion, noteVersionIfStale, TIMEOUT_MS } from "../model/center.ts";
import type { Values } from "../model/values.ts";

export const isLoopback = ({ hostname }: URL): boolean => /^(.*\.)?localhost$|^127\.|^\[::1]$/.test(hostname);

/** Ends the agent's earlier links, and emails the new one if the server can. */
export const createLink = (agent: string): Promise<AccountLink> =>
  callStaff("POST /v1/admin/agents/{agent}/link", {
    path: { agent },
    body: { staff_url: base.href, language: pageLanguage() },
    timeoutMs: TIMEOUT_MS,
  });

/** Adds an agent at once, with a temporary password that nobody knows. */
export async function createAgent(name: string, values: Values): Promise<void> {
  const { version, entries } = await listEntries("accounts");
  const set = { ...values, temporary_password: true } as NonNullable<ConfigEdit["set"]>;
  const edits: ConfigEdit[] = [{ section: "agent", name, create: true, set, password: uid() + uid() }];
  // This enables "Forgot password". A loopback address would be useless to colleagues.
  if (!isLoopback(base) && !(entries[0]?.values as Values | undefined)?.["staff_url"]) {
    edits.push({ section: "accounts", set: { staff_url: base.href } });
  }
  const header = { "If-Match": String(version), "Idempotency-Key": uid() };
  const outcome = await noteVersionIfStale(
    retryStaff("POST /v1/admin/config/changes", { header, body: { edits }, timeoutMs: TIMEOUT_MS }),
  );
  noteVersion(outcome.version);
}
