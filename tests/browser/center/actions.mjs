// docs/integration/actions.md as it is printed: the demo's shop, and then the guide's receiver in its place.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createHmac } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { Admin } from "../admin/support.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { freePorts, until } from "../support/node.mjs";
import { openSession } from "./drafting.mjs";
import { DeskUser, WidgetUser } from "./setup.mjs";

const ROOT = path.join(import.meta.dirname, "../../..");
const GUIDE = await readFile(path.join(ROOT, "docs/integration/actions.md"), "utf8");
const SECRET = /SHOP_SECRET=(\S+)/.exec(GUIDE)[1];

async function startReceiver(folder) {
  const [port] = await freePorts(1);
  const program = /```python\n(.*?)\n```/s.exec(GUIDE)[1];
  assert.ok(program.split("\n").length < 40);
  const options = { cwd: folder, env: { ...process.env, SHOP_SECRET: SECRET }, stdio: "ignore" };
  const receiver = spawn("python3", ["-c", program.replace("8000", port)], options);
  process.on("exit", () => receiver.kill());
  const url = `http://127.0.0.1:${port}`;
  await until("the receiver listens", 15_000, () => fetch(url).catch(() => null));
  return url;
}

function refundsIn(folder) {
  const query = "import sqlite3; print(sqlite3.connect('shop.db').execute('SELECT * FROM refunds').fetchall())";
  return execFileSync("python3", ["-c", query], { cwd: folder, encoding: "utf8" }).trim();
}

test("the guide's receiver acts once, and only on a fresh signature", async ({ folder }) => {
  const url = await startReceiver(folder);
  const body = JSON.stringify({ action: "refund", arguments: { order: "7", amount: 5 } });
  const post = async (id, { secret = SECRET, age = 0 } = {}) => {
    const at = Math.floor(Date.now() / 1000) - age;
    const mac = createHmac("sha256", Buffer.from(secret.slice(6), "base64")).update(`${id}.${at}.${body}`);
    const headers = { "webhook-id": id, "webhook-timestamp": at, "webhook-signature": `v1,${mac.digest("base64")}` };
    return (await fetch(url, { method: "POST", headers, body })).status;
  };
  const statuses = [await post("a"), await post("a"), await post("b", { secret: "whsec_AAAA" }), await post("c", { age: 600 })];
  assert.deepEqual(statuses, [200, 200, 401, 401]);
  assert.equal(refundsIn(folder), "[('7', 5)]");
});

test("from the demo's shop to a custom endpoint", async ({ folder, startNode, person }) => {
  // It ends with this process.
  const shop = spawn("python3", ["-B", path.join(ROOT, "config/demo-shop/shop.py"), "0"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  shop.unref();
  const tables = path.join(folder, "tables.toml");
  await writeFile(tables, await text(shop.stdout));
  const node = await startNode(null, {}, ["--sample-inbox", "--sample-tables", tables]);
  const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
  const { page } = sue;
  const cora = new WidgetUser(await person(), "Cora");
  const panel = sue.section("Actions");
  const refund = async (order, amount) => {
    await sue.button("Refund", panel).click();
    await panel.getByLabel("Order number").fill(order);
    await panel.getByLabel("Amount in euros").fill(amount);
    await sue.button("Review", panel).click();
    await expect(panel).toContainText("Already done in this conversation:Order number1002Amount in euros89");
    await expect(panel).toContainText(`another system:Order number${order}Amount in euros${amount.replace(",", ".")}`);
    await look(page, "actions-review");
    await sue.button("Run now").click();
  };

  await test.step("a customer asks for an order and confirms a refund, and an agent approves it", async () => {
    await sue.setReady(true);
    await cora.page.goto(`${node.public}/?service=orders`);
    await cora.page.getByLabel("Your name").fill("Cora");
    await cora.page.getByLabel("Your question").fill("Where is order 1002?");
    await cora.button("Start chat").click();
    await cora.sees("Order 1002 is delivered.");
    await cora.button("Refund this order").click();
    await cora.sees("Refund €89 for order 1002?");
    await cora.page.getByRole("button", { name: /^Yes/ }).click();
    await sue.accept();
    const card = page.getByRole("region", { name: /^Approval needed/ });
    await expect(card).toContainText("Order number1002Amount in euros89");
    await expect(panel).toContainText("Statusdelivered");
    await cora.sees("our team will check this request");
    await sue.button("Order status", panel).click();
    await panel.getByLabel("Order number").fill("1001");
    await sue.button("Look up").click();
    await expect(panel).toContainText("Order1001");
    await look(page, "actions-approval");
    await page.locator(".own.complete").getByRole("button").first().click();
    await page.getByText("Approve or decline it first.").first().waitFor();
    await look(page, "actions-still-open");
    await sue.button("Discard").click();
    const monitor = await page.context().newPage();
    await monitor.goto(`${node.staff}/watch?monitor=${await openSession(page)}`);
    const pending = monitor.locator(".seat").getByText(/^Approval needed/);
    await pending.waitFor();
    await look(monitor, "actions-monitor");
    await sue.button("Approve").click();
    await expect(pending).toBeHidden();
    await monitor.close();
    await expect(panel).toContainText("Refunded89");
    await expect(card).toBeHidden();
    await sue.say("I have refunded it.");
  });

  await test.step("an unknown outcome blocks writes until it is recorded, also after the close", async () => {
    await sue.write("That one is paid too.");
    await refund("1003", "34,5");
    await sue.button("It went through").waitFor();
    await sue.button("Send", sue.panel()).click();
    await page.getByText("Not sent: an action has failed").waitFor();
    await look(page, "actions-held-back");
    await sue.button("Discard").click();
    await refund("1003", "34,5");
    await panel.getByText("First record whether").waitFor();
    await look(page, "actions-unknown");
    await sue.conclude("", "");
    await sue.view("Follow-up");
    await page.reload();
    await sue.open("Cora");
    await sue.button("It went through").waitFor();
    await look(page, "actions-follow-up");
    await sue.button("It went through").click();
    await sue.sees("found that it went through");
    await expect(sue.row("Cora")).toBeHidden();
  });

  await test.step("the console points the webhook at the guide's receiver, and tries an action", async () => {
    const admin = new Admin(page, "sue");
    await page.goto(`${node.staff}/admin?section=webhook&name=shop`);
    await admin.press("Replace URL");
    await admin.field("URL").fill(await startReceiver(folder));
    await admin.apply(2);
    await admin.create("Actions", "Cancel order");
    await expect(page.locator(".verdict")).toHaveText("Some required fields are still empty");
    await admin.field("What it does").fill("Cancels an order.");
    await admin.field("Send to webhook").selectOption("shop");
    await admin.checked();
    await look(page, "actions-setup");
    await admin.apply(3);
    await admin.edit("Actions", "order_state");
    await admin.press("Try this action");
    await page.getByLabel("Order number").fill("7");
    await admin.press("Try");
    await expect(page.getByRole("form", { name: "Try this action" })).toContainText("Statuspacked");
    await look(page, "actions-test");
  });

  await test.step("reports count the outcomes", async () => {
    await page.goto(`${node.staff}/reports?range=7d`);
    await expect(async () => {
      await page.reload();
      await expect(page.getByRole("group", { name: "Actions by outcome" })).toContainText(/Done3.*Unclear.*1/, { timeout: 3000 });
    }).toPass({ timeout: 60_000 });
    await page.getByRole("group", { name: "Actions by outcome" }).scrollIntoViewIfNeeded();
    await look(page, "actions-report");
  });
  assert.deepEqual([...sue.errors, ...cora.errors], []);
  shop.kill();
});
