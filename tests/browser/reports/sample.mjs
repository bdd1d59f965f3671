// A node with sample data, for the test and the screenshots of the reports.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { Node, until } from "../support/node.mjs";
import { Api } from "./page.mjs";

export const PASSWORD = "holdfast-demo";
export const ZONE = "Europe/Berlin";

/** The local date some days before today. */
export function daysAgo(days) {
  const today = new Date().toLocaleDateString("sv", { timeZone: ZONE });
  return new Date(Date.parse(today) - days * 86_400_000).toISOString().slice(0, 10);
}

/** Returns a supervisor's API once the statistics cover all sample data. */
export async function backfilled(node) {
  const api = await Api.signIn(node.staff, "sue", PASSWORD);
  await until("the backfill ends", 120_000, async () => {
    const { backfilling, as_of } = await api.report({ from: daysAgo(0), to: daysAgo(0), metrics: "offered" });
    return as_of && !backfilling;
  });
  return api;
}

/** Runs `use` with the node and a supervisor's API, once the statistics cover all sample data. */
export async function withSampleData(binary, flags, use) {
  const data = await mkdtemp(path.join(tmpdir(), "holdfast-reports-"));
  const node = await Node.start(path.resolve(binary), data, undefined, {}, ["--sample-data", ...flags]);
  try {
    await use(node, await backfilled(node));
  } finally {
    await node.kill();
    await rm(data, { recursive: true, force: true });
  }
}
