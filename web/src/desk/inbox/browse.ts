/** Reads the contacts for browsing. The server orders them by id, because its keys hold no names. */

import type { ContactPage, ContactSummary } from "../../api/index.ts";

/** A directory of about this many pages is read as a whole. A step reads at most twice as many. */
const FULL_READ_PAGES = 20;

/** Ids are spread evenly, so a cursor shows the share of the directory that precedes it. */
const cursorFraction = (cursor: string): number => Number.parseInt(cursor.slice(0, 4), 16) / 0x10000;

/** All contacts in the order of `compare` if they are few enough. Otherwise the next `wanted` or more, unsorted. */
export async function readContacts(
  from: string,
  wanted: number,
  read: (cursor: string) => Promise<ContactPage>,
  compare: (a: ContactSummary, b: ContactSummary) => number,
): Promise<ContactPage> {
  let page = await read(from);
  const contacts: ContactSummary[] = [...page.contacts];
  const isWhole = !from && cursorFraction(page.cursor ?? "ffff") * FULL_READ_PAGES >= 1;
  for (let count = 1; page.cursor && count < 2 * FULL_READ_PAGES && (isWhole || contacts.length < wanted); count += 1) {
    page = await read(page.cursor);
    contacts.push(...page.contacts);
  }
  // A sorted part would look like the whole list, with people missing.
  if (!from && !page.cursor) contacts.sort(compare);
  // Erasing a contact's only conversation also removes all that it knew.
  return { contacts: contacts.filter(({ names, identifiers }) => names.length + identifiers.length > 0), cursor: page.cursor };
}
