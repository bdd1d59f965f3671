/**
 * The options in the page's URL. `chat.js` sets them, and so can a link:
 * /chat?service=support&title=Support&language=de
 */

import { takeFragment } from "./link.ts";

const query = new URLSearchParams(location.search);
const hash = takeFragment();
const invitation = hash.get("invitation");
const session = hash.get("session");

/** The token of a link from an email or a notification. */
function link(name: string, session = hash.get("session")): { session: string; token: string } | null {
  const token = hash.get(name);
  return session && token ? { session, token } : null;
}

export const urlOptions = {
  service: query.get("service")?.trim() || "support",
  title: query.get("title") ?? "",
  language: query.get("language") ?? "",
  /** The site's accent color, as #rrggbb. */
  accent: query.get("accent") ?? "",
  /** `light` or `dark`. By default, the system's setting applies. */
  theme: query.get("theme") ?? "",
  /** An invitation to another customer's conversation. */
  invited: invitation && session ? { invitation, session } : null,
  resume: link("resume"),
  /** The same for the conversation to which the linked one replies. */
  previous: link("previous", hash.get("reopens")),
  unsubscribe: link("unsubscribe"),
  rate: link("rate"),
  /** The score that a rating link preselects. */
  score: Number(hash.get("score")),
  /** Whether a widget opened this window to ask for the permission to notify. */
  notify: hash.has("notify"),
} as const;

/** The customer's languages, in order of preference. */
export const wantedLanguages = [urlOptions.language.replace("_", "-"), ...navigator.languages].filter(Boolean);

/** Whether another page shows this one in a frame. */
export const isFramed = window.parent !== window;

/** The bridge that an app injects into its web view. */
export const appBridge = isFramed ? undefined : (window as { HoldfastHost?: { postMessage(json: string): void } }).HoldfastHost;
/** Whether a site or an app says who the customer is. */
export const isHosted = isFramed || !!appBridge;
