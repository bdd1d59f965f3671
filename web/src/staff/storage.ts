/** Where the sign-in is stored: in the tab, or with `accounts.share_sign_in` for all tabs until the browser closes. */

import type { SignedIn } from "../api/index.ts";
import { Store, uid } from "../transport/index.ts";

/** A page of an earlier release stored only the token and the name. */
export type Me = Pick<SignedIn, "token" | "agent"> & Partial<SignedIn>;

export const staffStore = new Store("sessionStorage", "holdfast.desk.");
export const browserStore = new Store("localStorage", "holdfast.");
export const sharedStore = new Store("localStorage", "holdfast.desk.");

/** A framed desk always has its own sign-in. */
const canShare = typeof window !== "undefined" && window.parent === window;
/** Characters at the end of a token that identify it. */
const TOKEN_SUFFIX_LENGTH = 12;

/**
 * Local storage outlives the browser, and a session cookie does not. The stored token is therefore masked with
 * 128 random bits from the cookie. Neither is a credential without the other.
 */
function browserSession(): { id: string; mask: string } | null {
  const [, id, mask] = (canShare && /\bholdfast_open=(\w{32})(\w{32})/.exec(document.cookie)) || [];
  return id && mask ? { id, mask } : null;
}

/** Masks or unmasks the signature at the end of a token. */
function toggleMask(token: string, mask: string): string {
  const start = token.length - mask.length;
  const end = [...mask].map((digit, at) => token.charCodeAt(start + at) ^ Number.parseInt(digit, 16));
  return token.slice(0, start) + String.fromCharCode(...end);
}

export function sharedSignIn(): Me | null {
  const [stored, session] = [sharedStore.get<Me & { session: string }>("me"), browserSession()];
  if (!stored || !session || stored.session !== session.id) return null;
  const token = toggleMask(stored.token, session.mask);
  return token.slice(-TOKEN_SUFFIX_LENGTH) === sharedStore.get("rejected") ? null : { ...stored, token };
}

/** False if the browser has no session cookie, or its storage is full. */
function storeShared(user: Me): boolean {
  const session = browserSession();
  if (session) sharedStore.set("me", { ...user, token: toggleMask(user.token, session.mask), session: session.id });
  return sharedSignIn()?.token === user.token;
}

const ownSignIn = () => staffStore.get<Me>("me");

export const storedSignIn = (): Me | null => ownSignIn() ?? sharedSignIn();

/** The store that holds this tab's sign-in. */
export const signInStore = (): Store => (!ownSignIn() && browserSession() ? sharedStore : staffStore);

/** A new sign-in starts in the tab, and a new token stays where the previous one was. */
export function storeSignIn(user: Me, isNew: boolean): void {
  if (isNew) staffStore.remove("preferences");
  if (isNew || ownSignIn() || !storeShared(user)) staffStore.set("me", user);
}

/** Hands this tab's sign-in to all tabs. */
export function shareSignIn(): void {
  const own = ownSignIn();
  if (!own || !canShare) return;
  // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API is asynchronous and requires HTTPS.
  if (!browserSession()) document.cookie = `holdfast_open=${uid()}${uid()}; Path=/; SameSite=Lax`;
  if (storeShared(own)) staffStore.remove("me");
}

export function forgetToken(token: string): void {
  if (signInStore() === staffStore) staffStore.remove("me");
  // Removing the shared sign-in could remove a newer one, which another tab is just storing.
  else sharedStore.set("rejected", token.slice(-TOKEN_SUFFIX_LENGTH));
}

/** Calls back when another tab may have changed a value. A page in the back-forward cache gets no events. */
export function onOtherTab(store: Store, name: string, changed: () => void): void {
  if (typeof window === "undefined") return;
  window.addEventListener("storage", ({ key }) => (key === null || key === store.prefix + name) && changed());
  window.addEventListener("pageshow", ({ persisted }) => persisted && changed());
}
