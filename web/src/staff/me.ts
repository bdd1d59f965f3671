/** Who is signed in. */

import { computed, signal } from "@preact/signals";
import type { Call, ErrorCode, SignedIn } from "../api/index.ts";
import { discardDrafts } from "../conversation/composer/draft.ts";
import { backoff, Problem, type RequestOptions, request, SignOuts, Store, uid, wait, withRetry } from "../transport/index.ts";
import { isReturning, signInStep } from "./steps.ts";
import {
  browserStore,
  forgetToken,
  type Me,
  onOtherTab,
  sharedStore,
  signInStore,
  storedSignIn,
  storeSignIn,
} from "./storage.ts";

export { browserStore, type Me, staffStore } from "./storage.ts";

/** A tab that follows a link or is in the middle of a sign-in must finish that, even if another user is signed in. */
const isSigningIn = () => signInStep.peek() !== null || isReturning();

/** Null if nobody is signed in. */
export const me = signal<Me | null>(isSigningIn() ? null : storedSignIn());
/**
 * Also true while the roles are unknown, as after a sign-in on a page of an earlier release. The server
 * checks them anyway.
 */
export const isSupervisor = computed(() => me.value?.roles?.includes("supervisor") ?? me.value !== null);
export const isAdmin = computed(() => me.value?.roles?.includes("admin") ?? false);
/** The error code that ended the sign-in. */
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

/** Signs in, or moves to the step that the server asks for. */
export async function signIn(agent: string, password: string, code?: string): Promise<void> {
  const body = { agent, password, device: device() };
  try {
    const response = code
      ? callStaff("POST /v1/sign-in/second-factor", { body: { ...body, code } })
      : callStaff("POST /v1/sign-in", { body });
    finishSignIn(await response, password);
  } catch (problem) {
    const why = problem instanceof Problem && problem.code;
    if (why !== "second_factor_required" && why !== "second_factor_setup_required") throw problem;
    signInStep.value = { kind: why === "second_factor_required" ? "code" : "setup", credentials: { agent, password } };
  }
}

export function finishSignIn(signedIn: SignedIn, password: string): void {
  const { agent, token, must_change_password } = signedIn;
  if (must_change_password) signInStep.value = { kind: "temporary", credentials: { agent, password }, token };
  else remember(signedIn);
}

export function cancelSignIn(): void {
  signInStep.value = null;
  followOtherTabs();
}

/** A new password or second factor ends the old token, and may close the socket before the new one arrives. */
export const tokenChanges = { done: 0, pending: null as Promise<unknown> | null };

/** Awaits a request that ends the token and returns the next one. */
export async function replaceToken(response: Promise<SignedIn>): Promise<void> {
  const change = response.then((signedIn) => {
    tokenChanges.done += 1;
    remember(signedIn);
  });
  tokenChanges.pending = change.catch(() => {}).then(() => (tokenChanges.pending = null));
  await change;
}

function followOtherTabs(): void {
  const stored = storedSignIn();
  if (isSigningIn() || stored?.token === me.peek()?.token) return;
  tokenChanges.done += 1;
  signedOutBy.value = undefined;
  me.value = stored;
}

onOtherTab(sharedStore, "me", followOtherTabs);

/** Stores a sign-in for the next page. */
export function persist({ token, agent, nick, roles, expires_at }: Me): Me {
  const kept = JSON.parse(JSON.stringify({ token, agent, nick, roles, expires_at })) as Me;
  storeSignIn(kept, me.peek()?.agent !== agent);
  return kept;
}

export function remember(next: Me): void {
  const kept = persist(next);
  signedOutBy.value = undefined;
  signInStep.value = null;
  me.value = kept;
}

/** Ends a sign-in whose token is no longer valid. Conversations and drafts stay for the next one. */
export function signedOut(why?: ErrorCode): void {
  const who = me.peek();
  if (who) forgetToken(who.token);
  signedOutBy.value = why;
  me.value = null;
}

/** The value of `signedOutBy` when the token may still be valid. */
export const SIGN_OUT_UNCONFIRMED = "sign_out_unconfirmed";
const SIGN_OUT_ATTEMPTS = 6;

const signOuts = new SignOuts("staff", (agent) => {
  const prefixes = [`desk.${agent}.session.`, `admin.${agent}.`, `articles.${agent}.`, `responses.${agent}.`];
  // These keys name no user, and another one may be signed in to this tab.
  if ((me.peek()?.agent ?? agent) === agent) prefixes.push("watch.session.", "unanswered.");
  const tab = new Store("sessionStorage", "holdfast.");
  for (const prefix of prefixes) {
    discardDrafts((name) => name.startsWith(tab.prefix + prefix));
    tab.clear(prefix);
  }
});

/** Also deletes the user's drafts and unsent messages in every tab. */
export async function signOut(): Promise<void> {
  const { value } = me;
  const store = signInStore();
  signedOut();
  store.remove("me");
  browserStore.set("signedOut", true);
  if (!value) return;
  sharedStore.clear(`${value.agent}.session.`);
  signOuts.announce(value.agent);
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
