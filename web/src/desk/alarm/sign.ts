/** Sets the tab's title and icon, so that offers and unread messages are visible from other tabs. */

import { LOGO_PATH } from "../../ui/logo.ts";

const iconUrl = (background: string, stroke: string, more = ""): string =>
  `data:image/svg+xml,${encodeURIComponent(
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${background}"/>` +
      `<path d="${LOGO_PATH}" fill="none" stroke="${stroke}" stroke-width="1.7" stroke-linecap="round"/>${more}</svg>`,
  )}`;

/** The tab's icons: `calm` by default, `unread` for unread messages, and `rings` for an offer. */
const ICONS = {
  calm: iconUrl("#0b5f74", "#fff"),
  unread: iconUrl("#0b5f74", "#fff", '<circle cx="19" cy="5" r="5" fill="#f3b766"/>'),
  rings: iconUrl("#d23a2b", "#fff"),
};

export function setTabStatus(icon: keyof typeof ICONS, title: string): void {
  if (document.title !== title) document.title = title;
  const link = document.querySelector<HTMLLinkElement>('link[rel="icon"]');
  if (link && link.href !== ICONS[icon]) link.href = ICONS[icon];
}
