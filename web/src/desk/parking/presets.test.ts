import { expect, test } from "vitest";
import { duePresets, localInputValue } from "./presets.ts";

test.each([
  ["2026-12-24T11:58", ["2026-12-24T13:00", "2026-12-25T08:00", "2026-12-28T08:00"]],
  // On Sunday, tomorrow is Monday already.
  ["2026-12-27T23:00", ["2026-12-28T00:00", "2026-12-28T08:00", "2027-01-04T08:00"]],
  ["2026-12-28T06:01", ["2026-12-28T08:00", "2026-12-29T08:00", "2027-01-04T08:00"]],
])("the presets at %s", (now, expected) => {
  expect(duePresets(new Date(now).getTime()).map(localInputValue)).toEqual(expected);
});
