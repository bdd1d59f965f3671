import { expect, test } from "vitest";
import type { InboxEntry } from "../../api/index.ts";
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
