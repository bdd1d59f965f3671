import { expect, test } from "vitest";
import { groupKeys } from "../form/layout.ts";
import { keysOf, type Schema } from "./schema.ts";
import { splitMentions } from "./settings.ts";

const text = { "x-kind": "text" };
const table = (properties: Record<string, Schema>): Schema => ({
  "x-kind": "table",
  "x-order": Object.keys(properties),
  properties,
});
const service = table({ async: text, keep: text, timers: table({ leave_after: text, absent_after: text }) });
const root = table({ service: { "x-kind": "named", additionalProperties: service }, privacy: table({ contacts_keep: text }) });
const parts = (message: string, ...path: string[]) => splitMentions(root, { section: "service", path }, message).filter(Boolean);

test("a message names keys of its own table and of other sections", () => {
  expect(parts("set `contacts_keep` in [privacy]")).toEqual(["set ", { section: "privacy", path: ["contacts_keep"] }]);
  expect(parts("`absent_after`", "timers", "leave_after")).toEqual([{ section: "service", path: ["timers", "absent_after"] }]);
  expect(parts("set async = true (or false to keep it so)")).toEqual(["turn on ", { section: "service", path: ["async"] }]);
});

test("what the admin typed is not taken for a key", () => {
  expect(parts("no queue `keep`")).toEqual(["no team ", { code: "keep" }]);
  expect(parts("`constructor` [abc]")).toEqual([{ code: "constructor" }, " ", "[abc]"]);
});

test("the server's texts use the words of the pages, but names stay", () => {
  expect(parts("A queue's value counts from entering the queue, unless its queue is full.")).toEqual([
    "A team's value counts from entering the queue, unless its queue is full.",
  ]);
  expect(parts("agents park it in the workbin `parked`")).toEqual(["agents snooze it in the folder ", { code: "parked" }]);
});

test("a key without a group is advanced, unless it is required or the form is short", () => {
  const undeclared = Object.fromEntries([..."abcdefg"].map((name) => [name, text]));
  const declared = { h: { ...text, "x-group": "privacy" }, i: { ...text, "x-group": "basics", "x-position": 1 } };
  const schema = { ...table({ ...undeclared, ...declared }), required: ["a"], "x-groups": ["basics", "privacy"] };
  const layout = (from: number) =>
    groupKeys(schema, keysOf(schema, {}).slice(from)).map(({ name, keys }) => `${name}: ${keys.map((key) => key.name).join("")}`);
  expect(layout(0)).toEqual(["basics: ia", "privacy: h", "advanced: bcdefg"]);
  expect(layout(6)).toEqual(["basics: igh"]);
});
