import { expect, test, vi } from "vitest";
import type { InboxEntry } from "../../api/index.ts";
import { clock } from "../../transport/index.ts";
import { Bulk } from "./bulk.ts";

test("a bulk action goes by the row as it was selected, and a second try by the row as it is shown", async () => {
  let rows = [{ session: "cora", seq: 5 } as InboxEntry];
  const bulk = new Bulk(() => rows);
  bulk.select(["cora"], true);
  rows = [{ session: "cora", seq: 6 } as InboxEntry];
  const sent: number[] = [];
  const action = async ({ seq }: InboxEntry) => `${sent.push(seq)}`;
  await bulk.run(rows, action);
  await bulk.run(rows, action);
  expect(sent).toEqual([5, 6]);
});

test("a row that joins the selection later has its own time", async () => {
  const rows = [{ session: "cora", seq: 0 } as InboxEntry, { session: "nina", seq: 0 } as InboxEntry];
  const bulk = new Bulk(() => rows);
  const now = vi.spyOn(clock, "now").mockReturnValue(1000);
  bulk.select(["cora"], true);
  now.mockReturnValue(2000);
  bulk.select(["cora", "nina"], true);
  now.mockRestore();
  const times: number[] = [];
  await bulk.run(rows, async (_entry, selectedAt) => `${times.push(selectedAt)}`);
  expect(times).toEqual([1000, 2000]);
});
