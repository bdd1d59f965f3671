import { expect, test } from "vitest";
import type { FieldShown } from "../api/index.ts";
import { check } from "./Form.tsx";

const field = (name: string, more: Partial<FieldShown> = {}): FieldShown => ({
  name,
  label: name,
  kind: "text",
  required: true,
  choices: [],
  ...more,
});

test("spaces are nothing, and what is optional may be empty", () => {
  const fields = [field("name"), field("order", { required: false })];
  expect(Object.keys(check(fields, { name: "   " }))).toEqual(["name"]);
  expect(check(fields, { name: "Cora" })).toEqual({});
});

test("an address is looked at before it is sent", () => {
  const fields = [field("email", { kind: "email", required: false })];
  expect(Object.keys(check(fields, { email: "cora@" }))).toEqual(["email"]);
  expect(check(fields, { email: " cora@example.com " })).toEqual({});
});
