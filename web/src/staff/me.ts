/** Who is signed in on this page. The sign-in lives as long as the tab; only the name of the device outlives it. */

import { computed, signal } from "@preact/signals";
import type { Call, ErrorCode, SignedIn } from "../api/index.ts";
import { backoff, Problem, type RequestOptions, request, Store, uid, wait, withRetry } from "../transport/index.ts";

/** A page of an earlier release stored only the token and the name. */
export type Me = Pick<SignedIn, "token" | "agent"> & Partial<SignedIn>;

export const staffStore = new Store("sessionStorage", "holdfast.desk.");
export const browserStore = new Store("localStorage", "holdfast.");

/** Null: nobody is signed in. */
export const me = signal<Me | null>(staffStore.get<Me>("me"));
/** Also while it is not known, as after a sign-in on a page of an earlier release: the server decides. */
export const isSupervisor = computed(() => me.value?.roles?.includes("supervisor") ?? me.value !== null);
export const isAdmin = computed(() => me.value?.roles?.includes("admin") ?? false);
/** Why somebody has to sign in again: the code of a refusal. */
export const signedOutBy = signal<ErrorCode | typeof SIGN_OUT_UNCONFIRMED>();

const send = (route: string, options: RequestOptions) => request(route, { token: me.peek()?.token, ...options });

/** Calls a route of the staff listener as the signed-in user. */
export const callStaff = send as Call<"staff">;
/** Like `callStaff`, but retries until success or a permanent error. A write needs an `id`. */
export const retryStaff = ((route: string, options: RequestOptions) => withRetry(() => send(route, options))) as Call<"staff">;

export function device(): string {
  const name = browserStore.get<string>("device") ?? `desk-${uid().slice(0, 8)}`;
  browserStore.set("device", name);
  return name;
}

export interface TemporarySignIn {
  agent: string;
  token: string;
  password: string;
}

/** A sign-in whose token permits only the change of its password. It is never stored. */
export const temporarySignIn = signal<TemporarySignIn | null>(null);

export async function signIn(agent: string, password: string): Promise<void> {
  const signedIn = await callStaff("POST /v1/sign-in", { body: { agent, password, device: device() } });
  if (signedIn.must_change_password) temporarySignIn.value = { agent: signedIn.agent, token: signedIn.token, password };
  else remember(signedIn);
}

/** A password change ends the old token, and may close the socket before the response brings the new one. */
export const passwordChanges = { done: 0, pending: null as Promise<unknown> | null };

export async function changePassword(token: string, current: string, next: string): Promise<void> {
  const change = callStaff("POST /v1/agents/me/password", { token, body: { current, new: next } }).then((signedIn) => {
    passwordChanges.done += 1;
    remember(signedIn);
    temporarySignIn.value = null;
  });
  passwordChanges.pending = change.catch(() => {}).then(() => (passwordChanges.pending = null));
  await change;
}

/** Stores a sign-in for the next page that this tab loads. */
export function persist({ token, agent, nick, roles, expires_at }: Me): Me {
  const kept = JSON.parse(JSON.stringify({ token, agent, nick, roles, expires_at })) as Me;
  staffStore.set("me", kept);
  return kept;
}

export function remember(next: Me): void {
  const kept = persist(next);
  signedOutBy.value = undefined;
  me.value = kept;
}

/** The token is good no more. Conversations and drafts stay for the next sign-in. */
export function signedOut(why?: ErrorCode): void {
  staffStore.remove("me");
  signedOutBy.value = why;
  me.value = null;
}

/** The value of `signedOutBy` when the token may still be valid. */
export const SIGN_OUT_UNCONFIRMED = "sign_out_unconfirmed";
const SIGN_OUT_ATTEMPTS = 6;

export async function signOut(): Promise<void> {
  const { value } = me;
  signedOut();
  browserStore.set("signedOut", true);
  if (!value) return;
  // A retry after the next sign-in would revoke that one too.
  for (let attempt = 0; attempt < SIGN_OUT_ATTEMPTS && !me.peek(); attempt += 1) {
    try {
      await callStaff("POST /v1/sign-out", { token: value.token, body: {} });
      return;
    } catch (problem) {
      if (problem instanceof Problem && problem.status === 401) return;
      await wait(backoff(attempt));
    }
  }
  if (!me.peek()) signedOutBy.value = SIGN_OUT_UNCONFIRMED;
}
