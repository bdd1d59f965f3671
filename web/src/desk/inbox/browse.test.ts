import { expect, test } from "vitest";
import { readContacts } from "./browse.ts";

/** A directory with one visible contact on each page. */
const directory = (pages: number) => async (cursor: string) => {
  const next = Number.parseInt(cursor || "0", 16) + 0x10000 / pages;
  const contacts = [{ contact_id: cursor, names: [], identifiers: [] }];
  return { contacts, cursor: next < 0x10000 ? next.toString(16).padStart(4, "0") : null };
};

test("a small directory is read as a whole", async () => {
  expect(await readContacts("", 3, directory(16))).toMatchObject({ contacts: { length: 16 }, cursor: null });
});

test("a large directory is read until a page is full, in a bounded number of requests", async () => {
  expect(await readContacts("", 3, directory(256))).toMatchObject({ contacts: { length: 3 }, cursor: "0300" });
  expect((await readContacts("", 100, directory(256))).contacts).toHaveLength(40);
});
