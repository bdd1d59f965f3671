import { expect, test } from "vitest";
import type { Contact, ContactIdentifier, HistoryEntry } from "../api/index.ts";
import { attributeChanges, attributesOf, conflicts, orderHistory, repeatsIdentifier } from "./profile.ts";

test("attributes that staff set win over what the customer typed", () => {
  const contact = { attributes: { city: "Bonn" }, conversation_attributes: { city: "Köln", plan: "old", pet: "cat" } };
  const shown = attributesOf(contact as unknown as Contact, { city: "Ulm", plan: "gold" });
  expect(shown).toEqual({ city: "Bonn", plan: "gold", pet: "cat" });
});

test("an attribute is hidden only if an identifier has the same value", () => {
  const known = [
    { kind: "email", value: "leyla@example.com" },
    { kind: "phone", value: "+4930123456" },
  ] as ContactIdentifier[];
  expect(repeatsIdentifier("mail", " Leyla@Example.com", known)).toBe(true);
  expect(repeatsIdentifier("phone", "030 123456", known)).toBe(true);
  expect(repeatsIdentifier("email", "noor@example.com", known)).toBe(false);
  expect(repeatsIdentifier("phone", "none", known)).toBe(false);
});

test("only attributes that both contacts have can conflict", () => {
  const found = conflicts({ city: "Bonn", plan: "gold", constructor: "x" }, { city: "Ulm", plan: "gold", pet: "cat" });
  expect(found).toEqual([{ key: "city", values: ["Bonn", "Ulm"] }]);
});

test("an edit holds only what changed", () => {
  const rows = Object.entries({ city: "Bonn", plan: "", " pet ": " cat ", "": "" }).map(([key, value]) => ({ key, value }));
  expect(attributeChanges({ city: "Bonn", plan: "gold" }, rows)).toEqual({ set: { pet: "cat" }, remove: ["plan"] });
});

test("open conversations come first, and the shown one is omitted", () => {
  const record = (session: string, ended: string | null) => ({ at: session, record: { session, ended } });
  const entries = [record("shown", null), { at: "call", item: {} }, record("closed", "noon"), record("open", null)];
  expect(orderHistory(entries as HistoryEntry[], "shown").map(({ at }) => at)).toEqual(["open", "call", "closed"]);
});
