import { expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { targetOf } from "./targets.ts";

test("only messages are offered if the server cannot redact fields", () => {
  const events = [
    { seq: 1, type: "message", text: "Hello" },
    { seq: 2, type: "notice", kind: "url", url: "https://example.com" },
    { seq: 3, type: "consult_requested", note: "Refund?" },
  ] as Event[];
  const offered = (withFields: boolean) => events.flatMap((event) => targetOf(event, withFields)?.versions ?? []);
  expect(offered(true)).toEqual([1, 2, 3]);
  expect(offered(false)).toEqual([1]);
});
