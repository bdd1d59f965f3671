/** The signed-in staff user, and the functions that sign in and out. */

import { computed, signal } from "@preact/signals";
import type { Call, ErrorCode, SignedIn } from "../api/index.ts";
import { discardDrafts } from "../conversation/composer/draft.ts";
import { backoff, Problem, type RequestOptions, request, SignOuts, Store, uid, wait, withRetry } from "../transport/index.ts";
import { sweepFiles } from "./draftFiles.ts";
import { isSsoCallback, signInStep } from "./steps.ts";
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

/**
 * Whether this tab is in the middle of a sign-in, for example because the user returned from an identity
 * provider or opened a link for setting a password. The tab must finish that sign-in even if another user is
 * already signed in.
 */
const isSigningIn = () => signInStep.peek() !== null || isSsoCallback();

/** Null if nobody is signed in. */
export const me = signal<Me | null>(isSigningIn() ? null : storedSignIn());
/**
 * Whether the user is a supervisor. Also true while the roles are unknown, for example after a sign-in on a
 * page of an earlier release. That default is safe because the server checks the roles itself.
 */
export const isSupervisor = computed(() => me.value?.roles?.includes("supervisor") ?? me.value !== null);
export const isAdmin = computed(() => me.value?.roles?.includes("admin") ?? false);
/** The code of the error that signed the user out. */
export const signedOutBy = signal<ErrorCode | typeof SIGN_OUT_UNCONFIRMED>();

const send = (route: string, options: RequestOptions) => request(route, { token: me.peek()?.token, ...options });

/** Calls a route of the staff listener as the signed-in user. */
export const callStaff = send as Call<"staff">;
/**
 * Like `callStaff`, but retries until success or a permanent error. A write needs an `id` in its body, so
 * that the server can recognize a retry.
 */
export const retryStaff = ((route: string, options: RequestOptions) => withRetry(() => send(route, options))) as Call<"staff">;

export function deviceName(): string {
  const name = browserStore.get<string>("device") ?? `desk-${uid().slice(0, 8)}`;
  browserStore.set("device", name);
  return name;
}

/** Signs in. If the server requires a second factor or a new password, moves to that step instead. */
export async function signIn(agent: string, password: string, code?: string): Promise<void> {
  const body = { agent, password, device: deviceName() };
  try {
    const response = code
      ? callStaff("POST /v1/sign-in/second-factor", { body: { ...body, code } })
      : callStaff("POST /v1/sign-in", { body });
    finishSignIn(await response, password);
  } catch (problem) {
    const errorCode = problem instanceof Problem && problem.code;
    if (errorCode !== "second_factor_required" && errorCode !== "second_factor_setup_required") throw problem;
    signInStep.value = { kind: errorCode === "second_factor_required" ? "code" : "setup", credentials: { agent, password } };
  }
}

export function finishSignIn(signedIn: SignedIn, password: string): void {
  const { agent, token, must_change_password } = signedIn;
  if (must_change_password) signInStep.value = { kind: "temporary", credentials: { agent, password }, token };
  else setSignedIn(signedIn);
}

export function cancelSignIn(): void {
  signInStep.value = null;
  followOtherTabs();
}

/**
 * `done` counts the token replacements, and `pending` is the replacement in progress. A change of password or
 * second factor revokes the old token, so the server may close the socket before the new token arrives. The
 * socket uses these fields to distinguish that case from a sign-out.
 */
export const tokenChanges = { done: 0, pending: null as Promise<unknown> | null };

/** Awaits a request that revokes the current token, and stores the new token from the response. */
export async function replaceToken(response: Promise<SignedIn>): Promise<void> {
  const change = response.then((signedIn) => {
    tokenChanges.done += 1;
    setSignedIn(signedIn);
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

/** Stores a sign-in in the browser, so that the user is still signed in on the next page. */
export function persist({ token, agent, nick, roles, expires_at }: Me): Me {
  const kept = JSON.parse(JSON.stringify({ token, agent, nick, roles, expires_at })) as Me;
  storeSignIn(kept, me.peek()?.agent !== agent);
  return kept;
}

export function setSignedIn(next: Me): void {
  const kept = persist(next);
  signedOutBy.value = undefined;
  signInStep.value = null;
  me.value = kept;
}

/** Ends a sign-in whose token is no longer valid. Conversations and drafts are kept for the next sign-in. */
export function endSignIn(errorCode?: ErrorCode): void {
  const user = me.peek();
  if (user) forgetToken(user.token);
  signedOutBy.value = errorCode;
  me.value = null;
}

/**
 * The value of `signedOutBy` after a sign-out that the server did not confirm. The token may still be valid.
 */
export const SIGN_OUT_UNCONFIRMED = "sign_out_unconfirmed";
const SIGN_OUT_ATTEMPTS = 6;

const signOuts = new SignOuts("staff", (agent) => {
  const prefixes = [`desk.${agent}.session.`, `admin.${agent}.`, `articles.${agent}.`, `responses.${agent}.`];
  // The next two prefixes contain no user name, so the matching keys belong to the tab's current user. Keep
  // those keys if a different user is now signed in.
  if ((me.peek()?.agent ?? agent) === agent) prefixes.push("watch.session.", "unanswered.");
  const tab = new Store("sessionStorage", "holdfast.");
  for (const prefix of prefixes) {
    discardDrafts((name) => name.startsWith(tab.prefix + prefix));
    tab.clear(prefix);
  }
});

/** Signs out, and deletes the user's drafts and unsent messages in every tab. */
export async function signOut(): Promise<void> {
  const { value } = me;
  const store = signInStore();
  endSignIn();
  store.remove("me");
  browserStore.set("signedOut", true);
  if (!value) return;
  sharedStore.clear(`${value.agent}.session.`);
  signOuts.announce(value.agent);
  void sweepFiles();
  // Stop retrying once the user has signed in again, because a retry would revoke the new sign-in too.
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
