import { expect, test } from "vitest";
import type { FieldShown, ServiceShown } from "../api/index.ts";
import { fieldsOf, validate } from "./Form.tsx";

const field = (name: string, more: Partial<FieldShown> = {}): FieldShown => ({
  name,
  label: name,
  kind: "text",
  required: true,
  choices: [],
  ...more,
});

test("spaces count as empty, and an optional field may be empty", () => {
  const fields = [field("name"), field("order", { required: false })];
  expect(Object.keys(validate(fields, { name: "   " }))).toEqual(["name"]);
  expect(validate(fields, { name: "Cora" })).toEqual({});
});

test("an email address is validated before it is sent", () => {
  const fields = [field("email", { kind: "email", required: false })];
  expect(Object.keys(validate(fields, { email: "cora@" }))).toEqual(["email"]);
  expect(validate(fields, { email: " cora@example.com " })).toEqual({});
});

const names = (service: Partial<ServiceShown>) =>
  fieldsOf({ open: true, fields: [], ...service } as ServiceShown).map(({ name, required }) => `${name}${required ? "*" : ""}`);

test("a question of the service keeps the name field", () => {
  expect(names({})).toEqual(["name*"]);
  expect(names({ fields: [field("order")] })).toEqual(["name", "order*"]);
  expect(names({ fields: [field("order"), field("name")] })).toEqual(["order*", "name*"]);
});

test("a closed service asks for an address once, and only if it can send email", () => {
  const closed = { open: false, leave_message: true };
  expect(names(closed)).toEqual(["name*"]);
  expect(names({ ...closed, reply_by_email: true })).toEqual(["name*", "email"]);
  expect(names({ ...closed, reply_by_email: true, fields: [field("email")] })).toEqual(["name", "email*"]);
});
