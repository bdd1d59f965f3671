import { describe, expect, test } from "vitest";
import { readAmount, type Unit, unitsOf, writeAmount } from "./amounts.ts";
import { type EntryDraft, rebased, toEdit, withoutSecrets } from "./edits.ts";
import { defaultOf, keysOf, type Schema } from "./schema.ts";
import type { Values } from "./values.ts";

const draft = (base: Values | undefined, values: Values | undefined, section = "service"): EntryDraft => ({
  section,
  name: "shop",
  version: 1,
  base,
  values,
  conflicts: [],
});
const onto = (mine: EntryDraft, base: Values | undefined, secrets: string[] = []) =>
  rebased(mine, { ...mine, version: 2, base }, secrets);

describe("edits", () => {
  test("name only the keys that changed, and quote unusual ones", () => {
    const base = { hours: "office", key: "(hidden)", timers: { leave_after: "5m" } };
    const values = { key: "(hidden)", timers: { leave_after: "5m", post_max: "1d" }, map: { "a.b": "c", constructor: "d" } };
    expect(toEdit(draft(base, values))).toEqual({
      section: "service",
      name: "shop",
      set: { "timers.post_max": "1d", 'map."a.b"': "c", "map.constructor": "d" },
      unset: ["hours"],
    });
  });

  test("create, delete, and send a password to be hashed", () => {
    expect(toEdit(draft(undefined, {}))).toEqual({ section: "service", name: "shop", create: true });
    expect(toEdit(draft({}, undefined))).toEqual({ section: "service", name: "shop", delete: true });
    expect(toEdit(draft({}, { password_hash: "typed" }, "agent"))).toEqual({ section: "agent", name: "shop", password: "typed" });
  });

  test("are stored without typed secrets", () => {
    const secret = { "x-kind": "secret", "x-secret": true };
    const list = { "x-kind": "list", anyOf: [{}, secret] };
    const entry: Schema = { properties: { key: secret, file: secret, keys: list, title: { "x-kind": "text" } } };
    const base = { key: "(hidden)", keys: "(hidden)" };
    const typed = { key: "new", file: "file:key", keys: ["new", "(hidden)"], title: "Shop", password_hash: "file:password" };
    expect(withoutSecrets(draft(base, typed), entry).values).toEqual({ ...base, file: "file:key", title: "Shop" });
  });
});

describe("a rebased draft", () => {
  test("keeps both changes of different keys", () => {
    const moved = onto(draft({ a: 1 }, { a: 2, timers: { x: 1 } }), { a: 1, b: 1, timers: { y: 1 } });
    expect([moved.values, moved.conflicts, moved.version]).toEqual([{ a: 2, b: 1, timers: { x: 1, y: 1 } }, [], 2]);
  });

  test("has a conflict where both changed a key differently", () => {
    expect(onto(draft({ a: 1, b: 1 }, { a: 2, b: 2 }), { a: 3, b: 2 }).conflicts).toEqual([["a"]]);
    expect(onto(draft(undefined, { a: 1 }), { a: 2 }).conflicts).toEqual([["a"]]);
    expect(onto(draft({}, { text: { de: "Hallo" } }), { text: "Hello" }).conflicts).toEqual([["text"]]);
    expect(onto(draft({ key: "(hidden)" }, { key: "new" }), { key: "(hidden)" }, ["key"]).conflicts).toEqual([["key"]]);
  });

  test("has a conflict where one deleted what the other changed", () => {
    expect(onto(draft({ a: 1 }, { a: 2 }), undefined).conflicts).toEqual([[]]);
    expect(onto(draft({ a: 1 }, undefined), { a: 2 }).conflicts).toEqual([[]]);
    expect(onto(draft({ a: 1 }, undefined), { a: 1 }).conflicts).toEqual([]);
  });

  test("keeps an unresolved conflict over a further version", () => {
    expect(onto(onto(draft({ a: 1 }, { a: 2 }), { a: 3 }), { a: 3, b: 1 }).conflicts).toEqual([["a"]]);
  });
});

test("a variant gets its own definition of a shared key", () => {
  const text = (description: string) => ({ "x-kind": "text", description });
  const table: Schema = {
    "x-tag": "kind",
    properties: { token: { anyOf: [{ anyOf: [text("a and b"), text("c")] }, text("d")] } },
    anyOf: ["a", "b", "c", "d"].map((title) => ({ title, "x-order": ["token"] })),
  };
  const descriptions = ["a", "B", "c", "d"].map((kind) => keysOf(table, { kind })[0]?.schema.description);
  expect(descriptions).toEqual(["a and b", "a and b", "c", "d"]);
});

test("a list's default may be named in its description", () => {
  expect(defaultOf({ "x-kind": "list", description: "The masks. By default `card` and `iban`." })).toEqual(["card", "iban"]);
  expect(defaultOf({ "x-kind": "list", description: "The units. By default all." })).toBeUndefined();
});

test("amounts are read in their unit and written without fractions", () => {
  const units = unitsOf("duration");
  const read = (text: string) => readAmount(text, units);
  expect(["90s", "1h30m", "1.5 Days"].map((text) => `${read(text)?.count}${read(text)?.unit.symbol}`)).toEqual([
    "90s",
    "90m",
    "36h",
  ]);
  expect(["PT20M", "5", "1 month"].map(read)).toEqual([undefined, undefined, undefined]);
  const days = units[0] as Unit;
  expect(["730", "1,5", " "].map((text) => writeAmount(text, days, units))).toEqual(["730d", "36h", undefined]);
  expect(read(writeAmount("1,000", days, units) ?? "")).toBeUndefined();
});
