import { expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { targetOf } from "./targets.ts";

test("messages, links and the notes of consults can be redacted", () => {
  const events = [
    { seq: 1, type: "message", text: "Hello" },
    { seq: 2, type: "notice", kind: "url", url: "https://example.com" },
    { seq: 3, type: "consult_requested", note: "Refund?" },
  ] as Event[];
  expect(events.flatMap((event) => targetOf(event)?.versions ?? [])).toEqual([1, 2, 3]);
});
