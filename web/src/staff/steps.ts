/** The steps that a sign-in can take besides the first form. They hold passwords, so they are never stored. */

import { signal } from "@preact/signals";
import type { AccountLinkKey } from "../api/index.ts";

export interface Credentials {
  agent: string;
  password: string;
}

export type SignInStep =
  | { kind: "forgot"; byEmail: boolean }
  | { kind: "link"; link: AccountLinkKey }
  | { kind: "code" | "setup"; credentials: Credentials }
  /** The token permits only the change of the password. */
  | { kind: "temporary"; credentials: Credentials; token: string };

function linkInAddress(): SignInStep | null {
  const fragment = new URLSearchParams(globalThis.location?.hash.slice(1));
  const account = fragment.get("account");
  if (!account) return null;
  return { kind: "link", link: { account, key: fragment.get("key") ?? "", expires: Number(fragment.get("expires")) || 0 } };
}

export const signInStep = signal(linkInAddress());

// A link that is pasted into an open desk changes only the fragment.
globalThis.addEventListener?.("hashchange", () => linkInAddress() && location.reload());

/** Whether an identity provider has just redirected to this page. */
export function isSsoCallback(): boolean {
  const query = new URLSearchParams(globalThis.location?.search);
  return query.has("state") && (query.has("code") || query.has("error"));
}
