// What `cargo xtask demo` starts is one shop: it has few services, and knows every order that it mentions.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { test } from "../support/fixtures.mjs";

const ROOT = path.join(import.meta.dirname, "../../..");
const TEXTS = [
  "crates/sample-data/morning.txt",
  "config/demo-mailbox/samples.py",
  "config/demo-articles.jsonl",
  "config/demo-responses.toml",
  "config/demo-shop/tables.toml",
  "docs/integration/sample-data.md",
];
const ORDER_NUMBER = /HF-\d+|\b\d{5}\b|(?<=order |as )\d{4}\b/gi;

/** Starts a mock that ends with this process, and returns its tables. */
function start(script, ...options) {
  const mock = spawn("python3", ["-B", path.join(ROOT, "config", script), "0", ...options], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  mock.unref();
  return text(mock.stdout);
}

test("the demo is one shop, in which every order number works", async ({ folder, startNode }) => {
  const [mailbox, shop] = await Promise.all([
    start("demo-mailbox/server.py", "http://127.0.0.1:7080", "--fill"),
    start("demo-shop/shop.py"),
  ]);
  const tables = path.join(folder, "tables.toml");
  await writeFile(tables, mailbox + shop);
  const history = ["--sample-data", "--sample-conversations", "30", "--sample-days", "1"];
  const node = await startNode(null, {}, [...history, "--sample-inbox", "--sample-tables", tables]);
  const sue = await Staff.signIn(node, "sue");
  const { entries } = await sue.call("GET", "admin/config/service");
  assert.deepEqual(entries.map(({ name, values }) => values.title ?? name).sort(), [
    "Customer care",
    "Online shop",
    "Orders and refunds",
    "support",
  ]);
  assert.equal((await (await fetch(`${node.public}/v1/services/sales`)).json()).reply_by_email, true);

  const texts = await Promise.all(TEXTS.map((file) => readFile(path.join(ROOT, file), "utf8")));
  const { records } = await sue.call("GET", "records?limit=100");
  for (const { session, service } of records) {
    assert.ok(
      entries.some(({ name }) => name === service),
      service,
    );
    texts.push(...(await sue.call("GET", `records/${session}/transcript`)).events.map((event) => event.text ?? ""));
  }
  // A color in an email is no order number.
  const numbers = new Set(texts.join("\n").replace(/#\w+/g, "").match(ORDER_NUMBER));
  assert.ok(numbers.has("48311") && [...numbers].some((number) => number.startsWith("HF-")));
  for (const order of numbers) {
    const body = JSON.stringify({ type: "action.call", action: "order_state", session: "test", arguments: { order } });
    assert.equal((await fetch(/url = "(.*\/actions)"/.exec(shop)[1], { method: "POST", body })).status, 200, order);
  }

  const first = async () => (await sue.call("GET", "inbox?view=unattended&order=priority")).entries.slice(0, 2);
  await expect.poll(first).toMatchObject([{ priority_tag: "vip" }, { priority_tag: "vip" }]);
  const { entries: open } = await sue.call("GET", "inbox?view=open");
  assert.ok(new Set(open.flatMap(({ language }) => language ?? [])).size > 1);

  const ann = await Staff.signIn(node, "ann");
  const { session } = open.find(({ nick }) => nick === "Hannah Weber");
  await ann.call("POST", `sessions/${session}/actions`, { id: "card", action: "orders" });
  await expect
    .poll(async () => JSON.stringify(await ann.call("GET", `sessions/${session}/events`)))
    .toContain("Cast iron pan, 28 cm");
});
