import { expect, test } from "vitest";
import type { Event } from "../../api/index.ts";
import { withoutRetracted } from "../../transport/index.ts";
import { isSend } from "../composer/keys.ts";
import { buildRows } from "./rows.ts";

const model = { isMine: (by: number | undefined) => by === 1, party: () => undefined };
const message = (seq: number, by: number, at: string): Event => ({ seq, by, at, type: "message", text: "x", audience: "all" });
const describe = () => null;

test("a separator divides days, even between consecutive messages", () => {
  const days = buildRows([message(2, 1, "2026-12-23T12:00:00"), message(3, 1, "2026-12-24T12:00:00")], { model, describe });
  expect(days.map((row) => row.kind)).toEqual(["day", "message", "day", "message"]);
});

test("only the last message of a run shows an avatar and a time", () => {
  const run = buildRows(
    [message(2, 1, "2026-12-24T12:00:00"), message(3, 1, "2026-12-24T12:00:20"), message(4, 2, "2026-12-24T12:00:30")],
    {
      model,
      describe,
    },
  );
  expect(run.flatMap((row) => (row.kind === "message" ? [row.last] : []))).toEqual([false, true, true]);
});

test("a retraction takes the place of its message, also if that is no longer sent", () => {
  const at = "2026-12-24T12:00:00";
  const retraction: Event = { seq: 5, at, type: "message_deleted", of: 3, audience: "all" };
  for (const seqs of [
    [2, 3, 4],
    [2, 4],
  ]) {
    const shown = withoutRetracted([...seqs.map((seq) => message(seq, 2, at)), retraction]);
    expect(shown.map(({ seq, type }) => `${seq} ${type}`)).toEqual(["2 message", "3 message_deleted", "4 message"]);
  }
});

test("a file whose content was never stored is shown as deleted", () => {
  const common = { at: "2026-12-24T12:00:00", audience: "all" };
  const file = { ...common, seq: 2, type: "notice", kind: "file", name: "a.pdf", here: false };
  const events = [file, { ...common, seq: 3, type: "file_gone", of: 2 }] as unknown as Event[];
  expect(buildRows(events, { model, describe })).toMatchObject([{ kind: "day" }, { kind: "file", isGone: true }]);
});

test("the first unread event is marked once", () => {
  const list = [2, 3, 4, 5].map((seq) => message(seq, 2, "2026-12-24T12:00:00"));
  expect(buildRows(list, { model, describe, unread: 4 }).map((row) => row.key)).toEqual(["d2", "e2", "e3", "new", "e4", "e5"]);
});

test("an Enter that ends a composition sends nothing, in Safari too", () => {
  const enter = { key: "Enter", shiftKey: false, isComposing: false, keyCode: 13 };
  expect(isSend(enter)).toBe(true);
  expect(isSend({ ...enter, isComposing: true })).toBe(false);
  expect(isSend({ ...enter, keyCode: 229 })).toBe(false);
  expect(isSend({ ...enter, shiftKey: true })).toBe(false);
});
