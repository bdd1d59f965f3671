/** The address names the view, its filters and the open conversation: `/?view=team&queue=sales&open=SESSION`. */

import { computed } from "@preact/signals";
import { type UrlQuery, updateQuery, urlQuery } from "../../staff/address.ts";

export const VIEWS = ["mine", "team", "open", "snoozed", "follow_up", "all"] as const;
export type View = (typeof VIEWS)[number] | "contacts";

export const view = computed<View>(
  () => [...VIEWS, "contacts" as const].find((name) => name === urlQuery.value["view"]) ?? "mine",
);

/** Whether the page shows one pane at a time. */
export const isNarrow = (): boolean => matchMedia("(max-width: 720px)").matches;

/** The change of the address that shows a view without filters. The open conversation stays. */
export function toView(name: string): UrlQuery {
  const cleared = Object.keys(urlQuery.peek()).filter((key) => key !== "open" || isNarrow());
  return { ...Object.fromEntries(cleared.map((key) => [key, ""])), view: name };
}

const LEGACY_VIEW_NAMES: Record<string, string> = { waiting: "team", parked: "snoozed" };

/** Follows `#contacts` and `#inbox/VIEW/SESSION`. Links use them because a fragment does not reload the page. */
function followFragment(): void {
  const [page, tab = "", open] = location.hash.slice(1).split("/");
  if (page === "contacts") updateQuery(toView(page));
  if (page === "inbox") updateQuery({ ...toView(LEGACY_VIEW_NAMES[tab] ?? tab), ...(open && { open }) });
}

followFragment();
addEventListener("hashchange", followFragment);
