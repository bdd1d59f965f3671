import { expect, test } from "vitest";
import type { Event, Party } from "./index.ts";
import { unreadAfter } from "./unread.ts";

const parties = new Map([
  [1, { role: "customer" }],
  [2, { role: "agent" }],
  [3, { role: "flow" }],
]) as Map<number, Party>;

const message = (by?: number, at = "1") => ({ type: "message", by, at });
const closed = (by?: number) => ({ type: "closed", by, at: "2" });

test.each<[string, object[], number[]]>([
  ["messages of agents, flows and integrations count", [message(2), message(3), message()], [1, 2, 3]],
  ["files and links count", ["file", "url", "nick", "read"].map((kind) => ({ type: "notice", kind, by: 2 })), [1, 2]],
  ["an answer reads what came before it", [message(2), message(1), message(2)], [3]],
  ["closing the chat reads everything", [message(2), closed(1)], []],
  ["leaving it does too", [message(2), { type: "left", party: 1, reason: "own" }], []],
  ["a reply stays unread when staff close the chat", [message(2, "2"), { type: "left", party: 1 }, closed(2)], [1]],
  ["the farewell and the survey do not count", [message(3), message(3, "2"), closed(), message(3, "3")], [1]],
])("%s", (_, history, expected) => {
  const events = history.map((event, at) => ({ ...event, seq: at + 1 }) as Event);
  expect(unreadAfter(0, events, 1, parties).map(({ seq }) => seq)).toEqual(expected);
});
