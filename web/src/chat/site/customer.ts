/**
 * Shows a customer's stored chat only on a page that has identified that customer, and deletes it for another one.
 * A late token looks like none, so neither time nor a click reveals the chat.
 */

import { signal } from "@preact/signals";
import { subjectHash, type Visit } from "../../../client/src/index.ts";
import { discardDrafts, hasDrafts } from "../../conversation/composer/draft.ts";
import { SignOuts } from "../../transport/signOuts.ts";
import { appBridge, isHosted, urlOptions } from "../asked.ts";
import { noteWidget } from "../link.ts";
import { client, deleteServices, serviceOf, store, storedVisit } from "../storage.ts";
import { notifySite, onSiteMessage, siteData, toStringRecord, visitor } from "./host.ts";

const ALL_SERVICES = "*";
const OWNER_KEY = `owner.${urlOptions.service}`;

/** The customer whom the site identified last for a service. They also own its drafts and anonymous visit. */
interface Owner {
  hash: string;
  at: number;
  /** The stored visit began later, on a page without a token. */
  hasGuest?: true;
}

/** Whether the site's queued calls have arrived, so that the page may use what the browser has stored. */
export const isReady = signal(false);
/** The customer whom the site must identify before the page shows its chat, or "". */
export const lockedFor = signal("");
/** Grows whenever this page must drop the previous customer's state. */
export const resetCount = signal(0);

/** The loader names its frame, and like an app sends `shown` after the queued calls. */
let hasQueuedCalls = window.name === "holdfast-loader" || !!appBridge;
/** This page's calls before this time were made for a previous customer. */
let replacedAt = 0;

const hashOf = (token: string | undefined): string => (token ? subjectHash(token) : "");
/** The hash of the customer whom this page has identified, or "". */
const currentSubject = (): string => hashOf(visitor.peek().token);
const ownerOf = (service: string): string => storedVisit(service)?.subject || (store.get<Owner>(`owner.${service}`)?.hash ?? "");
/** A time in the future was stored before the clock was set back, and does not count. */
const isBefore = (at: number, time = 0): boolean => at < time && time <= Date.now();

const isDraft = (name: string): boolean =>
  /^holdfast\.(question|draft|field)\./.test(name) && serviceOf(name.slice(store.prefix.length)) === urlOptions.service;

/** The owner of the stored chat or drafts, unless there are none or this page has identified that customer. */
function otherOwner(): string {
  const visit = storedVisit();
  const isPrivate = visit ? visit.subject || !store.get<Owner>(OWNER_KEY)?.hasGuest : hasDrafts(store, isDraft);
  return isPrivate && ownerOf(urlOptions.service) !== currentSubject() ? ownerOf(urlOptions.service) : "";
}

/** Call it before the page loads a stored chat. It never lifts the lock, because the chat stays in memory. */
export function lockIfPrivate(): void {
  lockedFor.value = lockedFor.peek() || otherOwner();
}

/** A chat that begins without a token needs none to continue. */
export function noteNewChat(): void {
  const owner = store.get<Owner>(OWNER_KEY);
  if (owner && !currentSubject()) store.set(OWNER_KEY, { ...owner, hasGuest: true } satisfies Owner);
}

const link = urlOptions.invited ?? urlOptions.resume;
/** The name under which drafts are stored. A link opens its own conversation, but not a signed-in customer's drafts. */
export const draftScope = link && otherOwner() ? `invited.${link.session}` : urlOptions.service;

/** Empties the form's fields, also in the stored draft from which another tab would start. */
export function discardFields(): void {
  const prefix = `field.${draftScope}/`;
  discardDrafts((name) => name.startsWith(store.prefix + prefix));
  store.clear(prefix);
}

/** Whether a visit that another tab has started may be loaded in this one. */
export const mayLoad = ({ subject }: Visit): boolean => !currentSubject() || subject === "" || subject === currentSubject();

function clearCalls(): void {
  visitor.value = {};
  siteData.value = {};
}

const signOuts = new SignOuts("customer", (service) => {
  const matches = (other: string | undefined) => !!other && [ALL_SERVICES, other].includes(service);
  discardDrafts((name) => matches(serviceOf(name.slice(store.prefix.length))));
  if (!matches(urlOptions.service)) return;
  if (!currentSubject() || currentSubject() !== ownerOf(urlOptions.service)) clearCalls();
  resetCount.value += 1;
  if (lockedFor.peek()) lockedFor.value = otherOwner();
});

function reset(at: number): void {
  clearCalls();
  // The loader repeats a reset until it is confirmed.
  if (at !== store.get("resetAt")) {
    deleteServices(() => true);
    store.set("resetAt", at);
    signOuts.announce(ALL_SERVICES);
  }
  notifySite("reset");
}

function identify(given: Record<string, string>, at: number): void {
  const [hash, previous] = [hashOf(given["token"]), ownerOf(urlOptions.service)];
  const isChange = hash && previous && hash !== previous;
  const ownedAt = store.get<Owner>(OWNER_KEY)?.at ?? 0;
  if (isChange && isBefore(at, ownedAt)) {
    replacedAt = ownedAt;
    return clearCalls();
  }
  if (hash && currentSubject() && hash !== currentSubject()) clearCalls();
  visitor.value = { ...visitor.value, ...given };
  if (!hash) return;
  // A site may give one person another `sub` for each service, so services with other owners stay.
  const lost = isChange ? deleteServices((service) => ownerOf(service) === previous || service.startsWith("invited.")) : [];
  store.set(OWNER_KEY, { hash, at: isBefore(at, ownedAt) ? ownedAt : at } satisfies Owner);
  for (const service of lost) signOuts.announce(service);
  if (hash === lockedFor.peek()) lockedFor.value = "";
}

function start(): void {
  if (hasQueuedCalls || isReady.peek()) return;
  if (!link) lockIfPrivate();
  isReady.value = true;
}

/** Deletes the hidden chat from the browser, so that an unidentified visitor can start their own. */
export function discardStoredChat(): void {
  deleteServices((service) => service === urlOptions.service || service.startsWith("invited."));
  const calls = [visitor.value, siteData.value] as const;
  signOuts.announce(urlOptions.service);
  [visitor.value, siteData.value] = calls;
}

/** Asks the site for its calls, and follows them from then on. */
export async function followSite(): Promise<void> {
  if (isHosted) noteWidget();
  const attributed = client.owner();
  onSiteMessage(async (message) => {
    await attributed;
    signOuts.check();
    const at = ("at" in message && message.at) || Date.now();
    const isCurrent = !isBefore(at, replacedAt) && !isBefore(at, store.get<number>("resetAt") ?? 0);
    if (message.holdfast === "shown") hasQueuedCalls = false;
    if (message.holdfast === "reset") reset(at);
    if (message.holdfast === "identify" && isCurrent) identify(toStringRecord(message.known), at);
    if (message.holdfast === "set" && isCurrent) siteData.value = { ...siteData.value, ...toStringRecord(message.data) };
    // The site learns only the hash of a token that it has passed itself.
    if (message.holdfast === "reset") notifySite("customer", { hash: "" });
    if (message.holdfast === "identify" && message.known?.token)
      notifySite("customer", { hash: hashOf(`${message.known.token}`) });
    start();
  });
  notifySite("ready");
  await attributed;
  start();
}
