/** Single sign-on in the browser: the authorization code flow with PKCE. The tab keeps the pending sign-in, no node does. */

import { quoteNames } from "../../i18n/names.ts";
import { base, Problem, uid } from "../../transport/index.ts";
import { browserStore, callStaff, deviceName, type Me, persist, setSignedIn, staffStore } from "../me.ts";
import { isFramed, openPopup, POPUP_STATE, popupResponse, relayToOpener } from "./popup.ts";

/** Why a sign-in failed; `detail` is text from the server or the provider. */
export interface Failure {
  reason: "insecure" | "blocked" | "unavailable" | "stale" | "denied" | "noGroup" | "rejected" | "silent";
  detail?: string;
}

interface Pending {
  provider: string;
  issuer: string;
  state: string;
  verifier: string;
  nonce: string;
  /** The page that the user asked for. */
  page: string;
}

/** Milliseconds; the node may make several requests to the provider. */
const TIMEOUT_MS = 45_000;
const DETAIL_LENGTH_MAX = 1_000;

export const fetchMethods = () => callStaff("GET /v1/sign-in", { timeoutMs: TIMEOUT_MS });

async function pkceChallenge(verifier: string): Promise<string> {
  const hash = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(verifier)));
  return btoa(String.fromCharCode(...hash))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}

/** Leaves for the provider, or in a frame signs in through a popup. Returns the failure, if any. */
export async function beginSso(name: string): Promise<Failure | null> {
  if (!isSecureContext) return { reason: "insecure" };
  if (isFramed()) return signInThroughPopup(name);
  const prepared = await prepare(name, uid());
  if ("reason" in prepared) return prepared;
  staffStore.set("sso", prepared.pending);
  location.assign(prepared.url);
  return null;
}

async function signInThroughPopup(name: string): Promise<Failure | null> {
  const popup = openPopup();
  if (!popup) return { reason: "blocked" };
  const prepared = await prepare(name, POPUP_STATE + uid());
  if ("reason" in prepared) {
    popup.close();
    return prepared;
  }
  popup.location.href = prepared.url.href;
  const query = await popupResponse(popup);
  return query ? exchange(query, prepared.pending, setSignedIn) : { reason: "denied" };
}

/** The authorization request, and what its response is checked against. */
async function prepare(name: string, state: string): Promise<{ url: URL; pending: Pending } | Failure> {
  const methods = await fetchMethods().catch(() => null);
  if (!methods) return { reason: "silent" };
  const provider = methods.providers.find((one) => one.provider === name);
  if (!provider?.authorize || !/^https?:\/\/[^/]/.test(provider.authorize)) return { reason: "unavailable" };
  const [nonce, verifier] = [uid(), uid() + uid()];
  const pending = { provider: name, issuer: provider.issuer, state, nonce, verifier, page: location.href };
  const url = new URL(provider.authorize);
  const parameters = {
    response_type: "code",
    client_id: provider.client,
    redirect_uri: base.href,
    scope: provider.scope,
    state,
    nonce,
    code_challenge: await pkceChallenge(verifier),
    code_challenge_method: "S256",
    // The provider's session outlives a sign-out, and the next user of a shared computer must not inherit it.
    ...(browserStore.get("signedOut") ? { max_age: "0" } : {}),
  };
  for (const [key, value] of Object.entries(parameters)) url.searchParams.set(key, value);
  return { url, pending };
}

/** Completes the sign-in and loads the page that the user asked for, which shows the failure if there was one. */
export async function finishSso(): Promise<void> {
  const query = new URLSearchParams(location.search);
  if (relayToOpener(query)) return;
  const pending = staffStore.get<Pending>("sso");
  staffStore.remove("sso");
  // The code must not stay in the history.
  history.replaceState(null, "", pending?.page ?? base.href);
  const failure = await exchange(query, pending, persist);
  if (failure) staffStore.set("ssoFailure", failure);
  location.reload();
}

async function exchange(query: URLSearchParams, pending: Pending | null, keep: (me: Me) => void): Promise<Failure | null> {
  // Anyone can craft this URL, so nothing in it is used or shown unless this tab started the sign-in.
  if (!pending || pending.state !== query.get("state")) return { reason: "stale" };
  const { provider, issuer, verifier, nonce } = pending;
  const [from, code] = [query.get("iss"), query.get("code")];
  if (from && from.replace(/\/+$/, "") !== issuer.replace(/\/+$/, "")) return { reason: "stale" };
  if (!code) {
    const detail = [query.get("error"), query.get("error_description")].filter(Boolean).join(": ");
    return { reason: "denied", detail: detail.slice(0, DETAIL_LENGTH_MAX) };
  }
  try {
    const body = { provider, code, verifier, nonce, redirect: base.href, device: deviceName() };
    keep(await callStaff("POST /v1/sign-in", { body, timeoutMs: TIMEOUT_MS }));
    browserStore.remove("signedOut");
    return null;
  } catch (problem) {
    if (!(problem instanceof Problem) || problem.status === 0) return { reason: "silent" };
    if (problem.code === "provider_away") return { reason: "unavailable" };
    return { reason: problem.code === "no_group" ? "noGroup" : "rejected", detail: quoteNames(problem.message) };
  }
}

/** The failure of the sign-in that ended before this page was loaded; returned once. */
export function takeFailure(): Failure | null {
  const failure = staffStore.get<Failure>("ssoFailure");
  staffStore.remove("ssoFailure");
  return failure;
}
