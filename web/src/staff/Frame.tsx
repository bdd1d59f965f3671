/** The layout that all staff pages share: the navigation rail and the status bar. */

import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { clockTime } from "../i18n/index.ts";
import { tStaff } from "../i18n/staff.ts";
import { base, type ConnectionState } from "../transport/index.ts";
import { ChartIcon, GaugeIcon, type Icon, LogoIcon, PersonIcon, SlashIcon, SlidersIcon, TrayIcon } from "../ui/index.tsx";
import { AccountMenu } from "./account/Menu.tsx";
import { isAdmin, isSupervisor, me } from "./me.ts";
import type { StaffSocket } from "./socket.ts";
import { asOf, isCurrent, startClock } from "./time.ts";

import "./frame.css";

export type StaffPage = "inbox" | "contacts" | "watch" | "reports" | "responses" | "admin";

/** The desk is the page on which an agent receives offers. It has two views: inbox and contacts. */
const isOnDesk = (page: StaffPage): boolean => page === "inbox" || page === "contacts";

export const servesCustomers = () => isSupervisor.value || !!me.value?.roles?.includes("agent");

const PAGES: { page: StaffPage; icon: Icon; word: Parameters<typeof tStaff>[0]; isShown?: () => boolean }[] = [
  { page: "inbox", icon: TrayIcon, word: "page.inbox" },
  { page: "contacts", icon: PersonIcon, word: "page.contacts", isShown: servesCustomers },
  { page: "watch", icon: GaugeIcon, word: "page.watch", isShown: () => isSupervisor.value },

  { page: "reports", icon: ChartIcon, word: "page.reports" },
  { page: "responses", icon: SlashIcon, word: "page.responses", isShown: () => isSupervisor.value || isAdmin.value },
  { page: "admin", icon: SlidersIcon, word: "page.admin", isShown: () => isAdmin.value },
];

/** The URL of a staff page, including any path prefix of a proxy. */
export const pageAddress = (page: string): string => (import.meta.env.DEV ? `/${page}` : new URL(page || ".", base).href);

/** The URL of an inbox view. `query` holds the view's filters and the open conversation. */
export const inboxAddress = (query: Record<string, string>): string => `${pageAddress("")}?${new URLSearchParams(query)}`;

const DESK_WINDOW = "holdfast-desk";
const SECOND_WINDOW = "holdfast-beside";

function isBesideDesk(): boolean {
  try {
    return window.opener?.name === DESK_WINDOW;
  } catch {
    // Reading `opener.name` throws if another site opened this tab.
    return false;
  }
}

/**
 * Returns the attributes of a link between staff pages. A desk that is serving customers must stay open, so
 * its links open a second tab. Links in the second tab lead back to the desk's tab. A link to the desk
 * changes only the fragment of the desk's URL, so the desk does not reload.
 */
export function pageLink(from: StaffPage, to: StaffPage, isServing = true) {
  if (!isOnDesk(to)) return { href: pageAddress(to), target: isOnDesk(from) && isServing ? SECOND_WINDOW : undefined };
  if (isOnDesk(from)) return { href: `#${to}`, target: undefined };
  const onClick = ({ currentTarget }: { currentTarget: HTMLAnchorElement }) => {
    // Copy the query of the desk's tab, because a different query would reload the desk.
    if (isBesideDesk()) currentTarget.search = window.opener.location.search;
  };
  return { href: `${pageAddress("")}#${to}`, target: isServing || isBesideDesk() ? DESK_WINDOW : undefined, onClick };
}

interface FrameProps {
  page: StaffPage;
  socket: StaffSocket;
  /** The content at the start of the status bar, such as the agent's load and the queues. */
  status?: ComponentChildren;
  /** Opens the list of keyboard shortcuts. Omitted on pages that have no shortcuts. */
  onKeys?: () => void;
  /** Whether the agent would miss offers or messages by leaving this page. */
  isServing?: boolean;
  class?: string;
  /** The page's `main` element. */
  children: ComponentChildren;
}

export function Frame({ page, socket, status, onKeys, isServing = false, class: more, children }: FrameProps) {
  useEffect(() => startClock(() => socket.lastReceivedAt), [socket]);
  useEffect(() => {
    if (isOnDesk(page)) window.name = DESK_WINDOW;
  }, [page]);
  return (
    <div class={`staff ${more ?? ""}`}>
      <nav class="rail" aria-label={tStaff("page.all")}>
        <LogoIcon class="mark" />
        {PAGES.filter(({ isShown }) => isShown?.() ?? true).map(({ page: one, icon: IconComponent, word }) => (
          <a key={one} {...pageLink(page, one, isServing)} aria-current={one === page ? "page" : undefined}>
            <IconComponent size="large" />
            <span>{tStaff(word)}</span>
          </a>
        ))}
        <AccountMenu />
      </nav>
      {children}
      <footer class={`status ${isCurrent.value ? "" : "lost"}`}>
        {status}
        <span class="grow" />
        {onKeys && (
          <button type="button" class="keys" onClick={onKeys}>
            {tStaff("status.keys")} <kbd>?</kbd>
          </button>
        )}
        <AsOf state={socket.state.value} />
      </footer>
    </div>
  );
}

/** Shows when the page last received data from the server, for example "Current as of 15:21:09". */
export function AsOf({ state }: { state?: ConnectionState }) {
  const time = clockTime(asOf.value);
  return (
    <>
      <span id="line" data-state={state} class="row as-of">
        <span class={`dot ${isCurrent.value ? "on" : ""}`} />
        {tStaff(isCurrent.value ? "status.current" : "status.lost", { time })}
      </span>
      <span class="unseen" role="status">
        {isCurrent.value ? "" : tStaff("status.away")}
      </span>
    </>
  );
}
