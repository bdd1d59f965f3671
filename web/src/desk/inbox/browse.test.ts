import { expect, test } from "vitest";
import type { ContactSummary } from "../../api/index.ts";
import { readContacts } from "./browse.ts";

/** A directory with one visible contact on each page. */
const directory = (pages: number) => async (cursor: string) => {
  const next = Number.parseInt(cursor || "0", 16) + 0x10000 / pages;
  const contacts = [{ contact_id: cursor, names: ["Kim"], identifiers: [] }];
  return { contacts, cursor: next < 0x10000 ? next.toString(16).padStart(4, "0") : null };
};

const descending = (a: ContactSummary, b: ContactSummary) => b.contact_id.localeCompare(a.contact_id);

test("only a whole directory is sorted", async () => {
  const first = async (from: string, pages: number) => (await readContacts(from, 3, directory(pages), descending)).contacts[0];
  expect(await first("", 16)).toMatchObject({ contact_id: "f000" });
  expect(await first("", 256)).toMatchObject({ contact_id: "" });
  expect(await first("fe00", 256)).toMatchObject({ contact_id: "fe00" });
});

test("a small directory is read as a whole", async () => {
  expect(await readContacts("", 3, directory(16), descending)).toMatchObject({ contacts: { length: 16 }, cursor: null });
});

test("a large directory is read until a page is full, in a bounded number of requests", async () => {
  expect(await readContacts("", 3, directory(256), descending)).toMatchObject({ contacts: { length: 3 }, cursor: "0300" });
  expect((await readContacts("", 100, directory(256), descending)).contacts).toHaveLength(40);
});
