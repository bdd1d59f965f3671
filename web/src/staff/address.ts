/** A page keeps its view and filters in the URL's query, so that users can bookmark and share the view. */

import { signal } from "@preact/signals";

export type UrlQuery = Readonly<Record<string, string>>;

function read(): UrlQuery {
  const filled = [...new URLSearchParams(location.search)].filter(([, value]) => value !== "");
  return Object.fromEntries(filled);
}

/** The query's non-empty parameters. */
export const urlQuery = signal<UrlQuery>(read());
addEventListener("popstate", () => (urlQuery.value = read()));

/**
 * Changes the given query parameters. An empty value removes the parameter. With `step`, adds a history
 * entry, so that the Back button undoes the change.
 */
export function updateQuery(changes: UrlQuery, { step = false } = {}): void {
  const next = Object.entries({ ...urlQuery.peek(), ...changes }).filter(([, value]) => value !== "");
  const search = new URLSearchParams(next).toString();
  const address = `${location.pathname}${search && `?${search}`}`;
  if (step) history.pushState(null, "", address);
  else history.replaceState(null, "", address);
  urlQuery.value = Object.fromEntries(next);
}

/**
 * Returns the attributes of a link that changes the query without a reload. The user can also open the link
 * in a new tab.
 */
export function linkTo(changes: UrlQuery, follow = () => updateQuery(changes, { step: true })) {
  const parts = Object.entries({ ...urlQuery.value, ...changes }).filter(([, value]) => value !== "");
  const onClick = (click: MouseEvent) => {
    if (click.ctrlKey || click.metaKey || click.shiftKey) return;
    click.preventDefault();
    follow();
  };
  return { href: `?${new URLSearchParams(parts)}`, onClick };
}
