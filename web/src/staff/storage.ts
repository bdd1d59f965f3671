/** Where the sign-in is stored: for all tabs, until the browser is closed. A framed desk has its own. */

import type { SignedIn } from "../api/index.ts";
import { Store } from "../transport/index.ts";

/** A page of an earlier release stored only the token and the name. */
export type Me = Pick<SignedIn, "token" | "agent"> & Partial<SignedIn>;

export const staffStore = new Store("sessionStorage", "holdfast.desk.");
export const browserStore = new Store("localStorage", "holdfast.");

/** Local storage outlives the browser, and this cookie does not. It carries no credential. */
const BROWSER_SESSION = "holdfast_open=1";

function openStore(): Store {
  if (typeof window === "undefined" || window.parent !== window) return staffStore;
  const shared = new Store("localStorage", "holdfast.desk.");
  if (!document.cookie.includes(BROWSER_SESSION)) shared.remove("me");
  // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API is asynchronous and requires HTTPS.
  document.cookie = `${BROWSER_SESSION}; Path=/; SameSite=Lax`;
  if (!document.cookie.includes(BROWSER_SESSION)) return staffStore;
  // Earlier releases stored the sign-in in the tab.
  const own = staffStore.get<Me>("me");
  if (own && !shared.get("me")) shared.set("me", own);
  staffStore.remove("me");
  return shared;
}

export const signInStore = openStore();

/** Characters at the end of a token that identify it. */
export const TOKEN_MARK = 12;

export function storedSignIn(): Me | null {
  const stored = signInStore.get<Me>("me");
  return stored?.token.slice(-TOKEN_MARK) === signInStore.get("rejected") ? null : stored;
}

/** Calls back when another tab may have changed a value. A page in the back-forward cache gets no events. */
export function onOtherTab(store: Store, name: string, changed: () => void): void {
  if (typeof window === "undefined") return;
  window.addEventListener("storage", ({ key }) => (key === null || key === store.prefix + name) && changed());
  window.addEventListener("pageshow", ({ persisted }) => persisted && changed());
}
