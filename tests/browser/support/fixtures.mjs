// The `test` of every browser test, with fixtures that start nodes and pages and clean up after them.

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test as base } from "@playwright/test";
import { openPage } from "./browser.mjs";
import { Cluster } from "./cluster.mjs";
import { liveOnly, Node } from "./node.mjs";

export const BINARY = path.resolve(process.env.HOLDFAST_BIN ?? path.join(import.meta.dirname, "../../../target/debug/holdfast"));

/** Kills the nodes, and prints the end of their logs if the test failed. */
async function stop(nodes, { status, expectedStatus }) {
  await Promise.all(nodes.map((node) => node.kill()));
  if (status !== expectedStatus) console.error(...nodes.map(({ log }) => log.slice(-1500)));
}

export const test = base.extend({
  /** A temporary directory. */
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  folder: async ({}, use) => {
    const folder = await mkdtemp(path.join(tmpdir(), "holdfast-browser-"));
    await use(folder);
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  },

  /** Starts a node on the embedded store, with the text of a `center.toml` or else with the demo. */
  startNode: async ({ folder }, use, testInfo) => {
    const nodes = [];
    await use(async (center, settings, flags) => {
      const home = await mkdtemp(path.join(folder, "node-"));
      const file = center && path.join(home, "center.toml");
      if (file) await writeFile(file, liveOnly(center));
      nodes.push(await Node.start(BINARY, path.join(home, "data"), file, settings, flags));
      return nodes.at(-1);
    });
    await stop(nodes, testInfo);
  },

  /** Starts the test's `Cluster`, with the text of a `center.toml`. */
  startCluster: async ({ folder }, use, testInfo) => {
    const cluster = new Cluster(BINARY, folder);
    await use((center, settings) => cluster.start(center, settings).then(() => cluster));
    await stop([...cluster.nodes, ...cluster.edges], testInfo);
  },

  /** Opens a page with its own cookies and storage. List it last, so that the pages close before the nodes stop. */
  person: async ({ browser }, use) => {
    await use((viewport, options) => openPage(browser, viewport, options));
    await Promise.all(browser.contexts().map((context) => context.close()));
  },
});
