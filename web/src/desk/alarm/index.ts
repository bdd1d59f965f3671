/**
 * Notifies the agent of offers and new messages, even while the desk (the agent's page) is in the background.
 * An alert never takes the keyboard focus.
 */

import { computed, effect, signal } from "@preact/signals";
import type { OfferDetails } from "../../api/index.ts";
import { Store } from "../../transport/index.ts";
import { tDesk } from "../i18n.ts";
import { offerTitle } from "../list/Offer.tsx";
import type { Desk } from "../state/desk.ts";
import { isOverdue } from "../state/facts.ts";
import { isFocused } from "../state/focus.ts";
import { chime, ring, wakeBell } from "./bell.ts";
import { notify, notifyReplies } from "./notifications.ts";
import { showSign } from "./sign.ts";
import { Tabs } from "./tabs.ts";

export { isMute } from "./bell.ts";

/** The minimum time between two chimes, in milliseconds. */
const PAUSE = 10_000;

const settings = new Store("localStorage", "holdfast.desk.");
/** The volume levels that the agent can choose from. The chosen level is kept in `localStorage`. */
export const LOUDNESS = { off: 0, low: 0.06, full: 0.25 } as const;
export type Loudness = keyof typeof LOUDNESS;
export const loudness = signal<Loudness>(settings.get<Loudness>("loudness") ?? "full");

export function setLoudness(value: Loudness): void {
  loudness.value = value;
  settings.set("loudness", value);
  chime(LOUDNESS[value]);
}

/**
 * Requests the permission to show notifications. Browsers allow this request only during a click or key
 * press.
 */
export function allowNotifications(): void {
  if (typeof Notification !== "undefined" && Notification.permission === "default") void Notification.requestPermission();
}

/** Starts alerting the agent to offers and messages. Returns the function that stops the alerts. */
export function beginAlarm(desk: Desk): () => void {
  const tabs = new Tabs(desk.agent);
  const ringing = new Map<string, () => void>();
  const awake = new AbortController();
  for (const press of ["pointerdown", "keydown"]) window.addEventListener(press, wakeBell, { signal: awake.signal });

  const announce = (offer: OfferDetails): (() => void) => {
    const seconds = (Date.parse(offer.deadline) - desk.time()) / 1000;
    const quiet = tabs.isFirst ? ring(seconds, LOUDNESS[loudness.peek()]) : () => {};
    const note =
      tabs.isFirst && !tabs.isLookedAt
        ? notify(offerTitle(offer, "notify.offer"), { body: offer.service ?? offer.queue, tag: offer.reservation })
        : null;
    return () => {
      quiet();
      note?.close();
    };
  };
  const offers = effect(() => {
    const there = desk.offers.value;
    for (const offer of there) if (!ringing.has(offer.reservation)) ringing.set(offer.reservation, announce(offer));
    for (const [reservation, end] of ringing) {
      if (there.some((offer) => offer.reservation === reservation)) continue;
      end();
      ringing.delete(reservation);
    }
  });

  // Do not count the messages of the conversation that the agent is viewing. They need no sound.
  const unread = computed(() =>
    desk.held.value
      .filter((one) => !isFocused.value || one !== desk.current.value)
      .reduce((sum, one) => sum + one.unread.value, desk.lists.unread.value.length),
  );
  let before = unread.peek();
  let chimed = 0;
  const messages = effect(() => {
    const count = unread.value;
    if (count > before && desk.isSettled && tabs.isFirst && Date.now() - chimed > PAUSE) {
      chimed = Date.now();
      chime(LOUDNESS[loudness.peek()]);
    }
    before = count;
  });
  const replies = notifyReplies(desk, tabs);
  const overdue = computed(() => desk.held.value.filter(({ facts }) => isOverdue(facts.value)).length);
  let overdueBefore = overdue.peek();
  const deadlines = effect(() => {
    if (overdue.value > overdueBefore && desk.isSettled && tabs.isFirst) chime(LOUDNESS[loudness.peek()]);
    overdueBefore = overdue.value;
  });
  const sign = effect(() => {
    const [first] = desk.offers.value;
    if (first) return showSign("rings", offerTitle(first, "title.offer"));
    const count = unread.value;
    showSign(count ? "unread" : "calm", count ? tDesk("title.unread", { count }) : tDesk("title.calm"));
  });

  return () => {
    for (const end of [offers, messages, replies, deadlines, sign, ...ringing.values()]) end();
    awake.abort();
    tabs.stop();
  };
}
