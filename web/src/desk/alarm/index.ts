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
import { chime, enableAudio, ring } from "./bell.ts";
import { notify, notifyReplies } from "./notifications.ts";
import { setTabStatus } from "./sign.ts";
import { Tabs } from "./tabs.ts";

export { isSoundBlocked } from "./bell.ts";

/** The minimum time between two chimes, in milliseconds. */
const CHIME_INTERVAL_MS = 10_000;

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
export function startAlerts(desk: Desk): () => void {
  const tabs = new Tabs(desk.agent);
  const ringing = new Map<string, () => void>();
  const listeners = new AbortController();
  for (const press of ["pointerdown", "keydown"]) window.addEventListener(press, enableAudio, { signal: listeners.signal });

  const announce = (offer: OfferDetails): (() => void) => {
    const seconds = (Date.parse(offer.deadline) - desk.time()) / 1000;
    const stopRinging = tabs.isRingingTab ? ring(seconds, LOUDNESS[loudness.peek()]) : () => {};
    const note =
      tabs.isRingingTab && !tabs.hasFocus
        ? notify(offerTitle(offer, "notify.offer"), { body: offer.service ?? offer.queue, tag: offer.reservation })
        : null;
    return () => {
      stopRinging();
      note?.close();
    };
  };
  const offers = effect(() => {
    const current = desk.offers.value;
    for (const offer of current) if (!ringing.has(offer.reservation)) ringing.set(offer.reservation, announce(offer));
    for (const [reservation, end] of ringing) {
      if (current.some((offer) => offer.reservation === reservation)) continue;
      end();
      ringing.delete(reservation);
    }
  });

  // Do not count the messages of the conversation that the agent is viewing. They need no sound.
  const unread = computed(() =>
    desk.liveChats.value
      .filter((conversation) => !isFocused.value || conversation !== desk.current.value)
      .reduce((sum, conversation) => sum + conversation.unread.value, desk.lists.unread.value.length),
  );
  let before = unread.peek();
  let chimedAt = 0;
  const messages = effect(() => {
    const count = unread.value;
    if (count > before && desk.isSettled && tabs.isRingingTab && Date.now() - chimedAt > CHIME_INTERVAL_MS) {
      chimedAt = Date.now();
      chime(LOUDNESS[loudness.peek()]);
    }
    before = count;
  });
  const replies = notifyReplies(desk, tabs);
  const overdue = computed(() => desk.liveChats.value.filter(({ facts }) => isOverdue(facts.value)).length);
  let overdueBefore = overdue.peek();
  const deadlines = effect(() => {
    if (overdue.value > overdueBefore && desk.isSettled && tabs.isRingingTab) chime(LOUDNESS[loudness.peek()]);
    overdueBefore = overdue.value;
  });
  const sign = effect(() => {
    const [first] = desk.offers.value;
    if (first) return setTabStatus("rings", offerTitle(first, "title.offer"));
    const count = unread.value;
    setTabStatus(count ? "unread" : "calm", count ? tDesk("title.unread", { count }) : tDesk("title.calm"));
  });

  return () => {
    for (const end of [offers, messages, replies, deadlines, sign, ...ringing.values()]) end();
    listeners.abort();
    tabs.stop();
  };
}
