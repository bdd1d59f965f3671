/**
 * The messages between this page and the site or app that hosts it. The page reports its status, such as the
 * unread count, to the host. The host may identify the visitor to the page. The page sends chat text only
 * when it asks an app to save a transcript.
 */

import { signal } from "@preact/signals";
import { Problem, type PushRegistration, subjectHash } from "../../../client/src/index.ts";
import { appBridge, isFramed, isHosted, urlOptions } from "../asked.ts";

/** The values that a site passes to `Holdfast.identify`. */
export interface VisitorDetails {
  /** A signed identity. */
  token?: string;
  name?: string;
  email?: string;
  phone?: string;
}

/**
 * A message from the host. The field `at` is the time at which the site called the `Holdfast` JavaScript API.
 * The loader script of an earlier release does not send `at`.
 */
type FromSite =
  | { holdfast: "page"; page: string }
  | { holdfast: "shown"; on: boolean }
  | { holdfast: "device"; kind: PushRegistration["kind"]; token: string }
  | { holdfast: "downloads"; on: boolean }
  | { holdfast: "identify"; known: VisitorDetails; at?: number }
  | { holdfast: "reset"; at: number }
  | { holdfast: "set"; data: Record<string, string>; at?: number };

const PAGE_LENGTH_MAX = 512;
const RENEW_WITHIN_MS = 5000;

/** Whether the host site currently shows this page's iframe. Always true for a page in its own tab. */
export const isShown = signal(!isHosted);
/** The app's push token. */
export const appDevice = signal<PushRegistration | null>(null);
/**
 * Whether the app saves files for this page. A web view cannot download a file from a `blob:` URL by itself.
 */
export const appSavesFiles = signal(false);
export const visitor = signal<VisitorDetails>({});
export const siteData = signal<Record<string, string>>({});
/**
 * The origin and path of the site's current page. The site reports them only after it receives a `track`
 * message.
 */
export const sitePage = signal("");

/**
 * Sends a message to the site: `ready`, `open`, `close`, `unread`, `peek`, `talking`, `kept`, `track`,
 * `reset` or `customer`. An app also gets `identity_needed` and `download`.
 */
export function notifySite(holdfast: string, more: Record<string, unknown> = {}): void {
  const message = { holdfast, service: urlOptions.service, ...more };
  if (isFramed) window.parent.postMessage(message, "*");
  appBridge?.postMessage(JSON.stringify(message));
}

/**
 * Calls `receive` for each message from the parent window. In an app's web view, the page is its own parent.
 * The messages then come from scripts that the app runs in the page.
 */
export function onSiteMessage(receive: (message: FromSite) => void): void {
  window.addEventListener(
    "message",
    ({ source, data: message }) => isHosted && source === window.parent && message && receive(message),
  );
}

onSiteMessage((message) => {
  if (message.holdfast === "shown") isShown.value = message.on;
  if (message.holdfast === "device" && appBridge) appDevice.value = { kind: message.kind, token: message.token };
  if (message.holdfast === "downloads" && appBridge) appSavesFiles.value = message.on;
  if (message.holdfast === "page") sitePage.value = String(message.page).slice(0, PAGE_LENGTH_MAX);
});

/**
 * Asks the app for a new identity token if the server rejected the current token. Resolves to true if a new
 * token for the same customer arrives within `RENEW_WITHIN_MS`.
 */
export async function renewIdentity(problem: unknown): Promise<boolean> {
  const code = problem instanceof Problem && problem.code;
  if (!appBridge || (code !== "identity_bad" && code !== "identity_required")) return false;
  const before = visitor.peek().token;
  return new Promise((resolve) => {
    const stop = visitor.subscribe(({ token }) => {
      if (token !== before) resolve(!!token && (!before || subjectHash(token) === subjectHash(before)));
    });
    setTimeout(() => {
      stop();
      resolve(false);
    }, RENEW_WITHIN_MS);
    notifySite("identity_needed", { code });
  });
}

/** Drops the entries that are null or undefined, and converts the other values to strings. */
export const toStringRecord = (given: object): Record<string, string> =>
  Object.fromEntries(
    Object.entries(given ?? {}).flatMap(([key, value]) => (value === null || value === undefined ? [] : [[key, String(value)]])),
  );
