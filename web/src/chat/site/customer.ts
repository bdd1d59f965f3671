/** Decides whether the stored chat belongs to the site's current customer, and deletes it if it does not. */

import { signal } from "@preact/signals";
import { subjectHash, type Visit, withRetry } from "../../../client/src/index.ts";
import { discardDrafts } from "../../conversation/composer/draft.ts";
import { SignOuts, wait } from "../../transport/index.ts";
import { app, asked, isHosted } from "../asked.ts";
import { noteWidget } from "../link.ts";
import { client, deleteServices, serviceOf, store, storedVisit } from "../storage.ts";
import { data, known, onSite, strings, tellSite } from "./host.ts";

/** A page that is not known to pass a token, and passes none within this time, counts as one that never does. */
const IDENTIFY_WITHIN_MS = 5000;
/** A site that has been slow before gets this multiple of its longest delay. */
const SLOW_SITE_FACTOR = 10;
/** During an upgrade, a request for `identity_hash` may reach a node that omits it. */
const LOOKUP_ATTEMPTS = 8;
/** The subject of a visit that the server could not attribute. It matches no customer. */
const UNKNOWN = "unknown";
const ALL_SERVICES = "*";

/** The customer whom the site identified last for a service. They also own its drafts and anonymous visit. */
interface Owner {
  hash: string;
  at: number;
}

/** Whether the page may show and use what the browser has stored. */
export const isAdmitted = signal(!isHosted);
/** Grows whenever this page must drop the previous customer's state. */
export const resets = signal(0);
/** Whether this page has announced a token, or passed one on an earlier visit. An app always passes one. */
export const isTokenPending = signal(!!app);
export const hasTimedOut = signal(false);

/** The loader names its frame, and like an app sends `shown` after the queued calls. */
let hasQueuedCalls = window.name === "holdfast-loader" || !!app;
/** The longest time that the site has taken to pass a token in this browser. */
let slowest = 0;
/** This page's calls before this time were made for a previous customer. */
let replacedAt = 0;

const hashOf = (token: string | undefined): string => (token ? subjectHash(token) : "");
/** The hash of the customer whom this page has identified, or "". */
export const currentSubject = (): string => hashOf(known.peek().token);
const ownerOf = (service: string): string => storedVisit(service)?.subject || (store.get<Owner>(`owner.${service}`)?.hash ?? "");
/** A time in the future was stored before the clock was set back, and does not count. */
const isBefore = (at: number, time = 0): boolean => at < time && time <= Date.now();

/** Whether a visit that another tab has started may be shown in this one. */
export const mayShow = ({ subject }: Visit): boolean => !currentSubject() || subject === "" || subject === currentSubject();

function clearCalls(): void {
  known.value = {};
  data.value = {};
}

const signOuts = new SignOuts("customer", (service) => {
  const matches = (other: string | undefined) => !!other && [ALL_SERVICES, other].includes(service);
  discardDrafts((name) => matches(serviceOf(name.slice(store.prefix.length))));
  if (!matches(asked.service)) return;
  if (!currentSubject() || currentSubject() !== ownerOf(asked.service)) clearCalls();
  resets.value += 1;
});

function reset(at: number): void {
  clearCalls();
  // The loader repeats a reset until it is confirmed.
  if (at !== store.get("resetAt")) {
    deleteServices(() => true);
    store.set("resetAt", at);
    signOuts.announce(ALL_SERVICES);
  }
  tellSite("reset");
}

function identify({ pending, ...given }: Record<string, string>, at: number): void {
  isTokenPending.value ||= pending === "true";
  const [hash, previous] = [hashOf(given["token"]), ownerOf(asked.service)];
  const isChange = hash && previous && hash !== previous;
  const ownedAt = store.get<Owner>(`owner.${asked.service}`)?.at ?? 0;
  if (isChange && isBefore(at, ownedAt)) {
    replacedAt = ownedAt;
    return clearCalls();
  }
  if (hash && currentSubject() && hash !== currentSubject()) clearCalls();
  known.value = { ...known.value, ...given };
  if (!hash) return;
  // A site may give one person another `sub` for each service, so services with other owners stay.
  const services = new Set(store.keys("").flatMap((key) => serviceOf(key) ?? []));
  const lost = [...services].filter((service) => isChange && ownerOf(service) === previous);
  if (isChange) deleteServices((service) => lost.includes(service) || service.startsWith("invited."));
  store.set(`owner.${asked.service}`, { hash, at: isBefore(at, ownedAt) ? ownedAt : at } satisfies Owner);
  for (const service of lost) signOuts.announce(service);
}

function admit(): void {
  const isSettled = !ownerOf(asked.service) || currentSubject() === ownerOf(asked.service);
  if (!hasQueuedCalls && isSettled) isAdmitted.value = true;
}

/** Deletes the hidden chat from the browser, so that an unidentified visitor can start their own. */
export function discardStoredChat(): void {
  deleteServices((service) => service === asked.service || service.startsWith("invited."));
  const calls = [known.value, data.value] as const;
  signOuts.announce(asked.service);
  [known.value, data.value] = calls;
}

/** Adds the subject to a visit that an earlier release stored. */
async function attributeVisit(): Promise<void> {
  const visit = storedVisit();
  if (!visit || (visit.subject ?? UNKNOWN) !== UNKNOWN) return;
  let subject = visit.session ? undefined : hashOf(visit.identity);
  for (let attempt = 0; visit.session && subject === undefined && attempt < LOOKUP_ATTEMPTS; attempt += 1) {
    const options = { token: visit.token, path: { session: visit.session } };
    const status = await withRetry(() => client.call("GET /v1/sessions/{session}", options)).catch(() => null);
    subject = status ? status.identity_hash : UNKNOWN;
  }
  const latest = storedVisit();
  if (latest?.key === visit.key) store.set(`visit.${asked.service}`, { ...latest, subject: subject ?? UNKNOWN });
}

/** Asks the site for its calls, and follows them from then on. */
export async function followSite(): Promise<void> {
  noteWidget();
  const attributed = attributeVisit();
  onSite(async (message) => {
    await attributed;
    signOuts.check();
    const at = ("at" in message && message.at) || Date.now();
    const isCurrent = !isBefore(at, replacedAt) && !isBefore(at, store.get<number>("resetAt") ?? 0);
    if (message.holdfast === "shown") [hasQueuedCalls, slowest] = [false, message.slowest ?? slowest];
    if (message.holdfast === "reset") reset(at);
    if (message.holdfast === "identify" && isCurrent) identify(strings(message.known), at);
    if (message.holdfast === "set" && isCurrent) data.value = { ...data.value, ...strings(message.data) };
    // The site learns only the hash of a token that it has passed itself.
    if (message.holdfast === "reset") tellSite("customer", { hash: "" });
    if (message.holdfast === "identify" && message.known?.token) tellSite("customer", { hash: hashOf(`${message.known.token}`) });
    admit();
  });
  tellSite("ready");
  await attributed;
  admit();
  resets.subscribe(admit);
  await wait(IDENTIFY_WITHIN_MS);
  hasTimedOut.value = true;
  await wait(SLOW_SITE_FACTOR * slowest - IDENTIFY_WITHIN_MS);
  if (!hasQueuedCalls && !isTokenPending.value && !currentSubject()) isAdmitted.value = true;
}
