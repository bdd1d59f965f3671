/** What a page was asked to show stands in its address, so that it can be kept as a bookmark and sent to a colleague. */

import { signal } from "@preact/signals";

export type Asked = Readonly<Record<string, string>>;

function read(): Asked {
  const filled = [...new URLSearchParams(location.search)].filter(([, value]) => value !== "");
  return Object.fromEntries(filled);
}

/** The filled-in parts of the address after "?". */
export const asked = signal<Asked>(read());
addEventListener("popstate", () => (asked.value = read()));

/** Changes some parts; an empty text takes one out. `step`: the way back leads to what was asked before. */
export function ask(changes: Asked, { step = false } = {}): void {
  const next = Object.entries({ ...asked.peek(), ...changes }).filter(([, value]) => value !== "");
  const search = new URLSearchParams(next).toString();
  const address = `${location.pathname}${search && `?${search}`}`;
  if (step) history.pushState(null, "", address);
  else history.replaceState(null, "", address);
  asked.value = Object.fromEntries(next);
}

/** The attributes of a link that changes the address without a reload, and can also open in a new tab. */
export function linkTo(changes: Asked, follow = () => ask(changes, { step: true })) {
  const parts = Object.entries({ ...asked.value, ...changes }).filter(([, value]) => value !== "");
  const onClick = (click: MouseEvent) => {
    if (click.ctrlKey || click.metaKey || click.shiftKey) return;
    click.preventDefault();
    follow();
  };
  return { href: `?${new URLSearchParams(parts)}`, onClick };
}
