import { expect, test } from "vitest";
import { parametersOf, readArguments } from "./parameters.ts";

const parameters = parametersOf({
  type: "object",
  required: ["orderId", "amount"],
  properties: {
    amount: { type: "number", title: "Amount in euros" },
    items: { type: "array", items: { type: "string" } },
    notify: { type: "boolean" },
    orderId: { type: "string" },
    priority: { enum: [1, 2] },
    reason: { anyOf: [{ type: "string" }, { type: "null" }] },
    ship_to: { type: "object" },
  },
});
const read = (typed: Record<string, string>) => readArguments(parameters, (name) => typed[name] ?? "");

test("a schema becomes labeled fields, the required ones first", () => {
  expect(parameters.map(({ label, kind }) => `${label}: ${kind}`)).toEqual([
    "Order id: text",
    "Amount in euros: number",
    "Items: lines",
    "Notify: choice",
    "Priority: choice",
    "Reason: text",
    "Ship to: json",
  ]);
  for (const odd of [null, true, { properties: 1, required: "a" }]) expect(parametersOf(odd)).toEqual([]);
});

test("arguments have the schema's types, and empty fields are omitted", () => {
  expect(read({ orderId: " 007 ", amount: ".5", items: "a\n\n b", notify: "1", priority: "0", ship_to: '{"zip": "1"}' })).toEqual(
    {
      args: { orderId: "007", amount: 0.5, items: ["a", "b"], notify: false, priority: 1, ship_to: { zip: "1" } },
      invalid: [],
    },
  );
});

test("invalid JSON and numbers that would be rounded are reported", () => {
  expect(read({ amount: "9007199254740993", ship_to: "{zip" }).invalid).toEqual(["amount", "ship_to"]);
});

test("a decimal comma is read, and a possible separator of thousands is rejected", () => {
  expect(["12,50", "12.5", "0,125"].map((amount) => read({ amount }).args["amount"])).toEqual([12.5, 12.5, 0.125]);
  for (const amount of ["1,250", "1.250,00", "1 250", "12€", "0x10"]) expect(read({ amount }).invalid).toEqual(["amount"]);
});

test("references, wrappers and constants become the controls of their types", () => {
  const $ref = "#/$defs/Reason";
  const fields = parametersOf({
    $defs: { Reason: { title: "Kind", enum: ["late"] }, Id: { type: "string" }, Loop: { $ref: "#/$defs/Loop" } },
    properties: {
      direct: { $ref },
      optional: { anyOf: [{ $ref }, { type: "null" }] },
      wrapped: { allOf: [{ $ref }] },
      constants: { oneOf: [{ const: "a" }, { const: "b" }] },
      ids: { type: "array", items: { $ref: "#/$defs/Id" } },
      loop: { $ref: "#/$defs/Loop" },
      missing: { $ref: "#/$defs/Absent/a" },
    },
  });
  expect(fields.map(({ label, kind, choices }) => `${label}: ${kind} ${choices}`.trim())).toEqual([
    "Direct: choice late",
    "Optional: choice late",
    "Wrapped: choice late",
    "Constants: choice a,b",
    "Ids: lines",
    "Loop: json",
    "Missing: json",
  ]);
});
