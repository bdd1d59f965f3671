/** Until release 0.5.0, this page listed conversations. A bookmark of that list forwards to the view Open. Pure. */

import type { Asked } from "../staff/address.ts";

const LIST_FILTERS = ["state", "queue", "service", "agent", "text"];
/** The monitor uses these too, so they alone do not forward. */
const SHARED_FILTERS = ["unit", "limit"];
const RENAMED_STATES = new Map([
  ["open", "active"],
  ["after", "wrap_up"],
]);

/** The inbox's query for such a bookmark, or null if the address is the monitor's. */
export function inboxQuery(asked: Asked): Asked | null {
  if (asked["monitor"] || !LIST_FILTERS.some((name) => asked[name])) return null;
  const filters = Object.entries(asked).filter(([name]) => [...LIST_FILTERS, ...SHARED_FILTERS].includes(name));
  const state = RENAMED_STATES.get(asked["state"] ?? "");
  return { view: "open", ...Object.fromEntries(filters), ...(state && { state }) };
}
