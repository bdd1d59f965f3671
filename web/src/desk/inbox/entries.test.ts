import { expect, test } from "vitest";
import type { Choices, InboxEntry } from "../../api/index.ts";
import { choices } from "../../staff/choices.ts";
import { now } from "../../staff/index.ts";
import { BLANK_ENTRY, fromBoard, groupEntries, matchesFilters, tagsOf } from "./entries.ts";

const row = (nick: string, since = "2026-12-24T12:00:00Z") => ({
  session: nick,
  nick,
  service: "shop",
  queue: "web",
  since,
  overdue: null,
});

test("conversations are found by state, agent and any word, whatever its accents", () => {
  choices.value = { agents: [{ agent: "ben", nick: "Nurse Ben" }], queues: [], services: [], tags: [] } as unknown as Choices;
  now.value = Date.parse("2026-12-24T12:10:00Z");
  const entries = fromBoard({
    waiting: [row("Zofia"), row("Jürgen", "2026-12-24T12:09:30Z")],
    open: [
      { ...row("Huda"), agent: "ann", state: "online", overdue: "next_reply" },
      { ...row("Emil"), agent: "ben", state: "offline" },
      { ...row("In the survey"), agent: null, state: "offline" },
    ],
  });
  const found = (wanted: Record<string, string>) =>
    entries.filter((entry) => matchesFilters(entry, wanted)).map(({ nick }) => nick);
  expect(found({})).toEqual(["Zofia", "Jürgen", "Huda", "Emil"]);
  expect(found({ state: "waiting" })).toEqual(["Zofia", "Jürgen"]);
  expect(found({ state: "late" })).toEqual(["Zofia"]);
  expect(found({ state: "overdue" })).toEqual(["Huda"]);
  expect(found({ state: "wrap_up" })).toEqual(["Emil"]);
  expect(found({ agent: "ann" })).toEqual(["Huda"]);
  expect(found({ text: "jurgen" })).toEqual(["Jürgen"]);
  expect(found({ text: "nurse BEN" })).toEqual(["Emil"]);
  expect(found({ unit: "other" })).toEqual([]);
});

test("a group is ordered by priority, then by the longest wait", () => {
  const entry = (nick: string, waiting_since: string, more: Partial<InboxEntry> = {}): InboxEntry => ({
    ...BLANK_ENTRY,
    session: nick,
    nick,
    status: "open",
    inbox: { waiting_since, reply_by: null, unattended: true, unread: true },
    ...more,
  });
  const vera = entry("Vera", "2026-12-24T12:09:00Z", { priority: 20, priority_tag: "vip", tags: ["refund"] });
  const urgent = entry("Uma", "2026-12-24T12:08:00Z", { priority: 10, priority_tag: "urgent", tags: ["refund", "urgent"] });
  const rows = [vera, entry("Ben", "2026-12-24T12:05:00Z"), entry("Ada", "2026-12-24T12:00:00Z"), urgent, vera];
  expect(groupEntries(rows, false).flatMap(([, group]) => group.map(({ nick }) => nick))).toEqual(["Vera", "Uma", "Ada", "Ben"]);
  expect([vera, urgent].map(tagsOf)).toEqual([
    ["vip", "refund"],
    ["urgent", "refund"],
  ]);
  expect(matchesFilters(vera, { tag: "vip" })).toBe(true);
});
