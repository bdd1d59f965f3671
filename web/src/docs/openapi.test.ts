import { expect, test } from "vitest";
import { typeOf } from "./openapi.ts";

const schemas = { Timestamp: { type: "string" }, State: { type: "string", enum: ["new", "open"] }, Party: { type: "object" } };
const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });

test.each([
  [{ oneOf: [ref("Timestamp"), { type: "null" }] }, "string"],
  [ref("State"), "`new` or `open`"],
  [{ type: "array", items: ref("Party") }, "list of Party"],
])("a type is shown in words: %#", (schema, words) => {
  expect(typeOf(schema, schemas)).toBe(words);
});
