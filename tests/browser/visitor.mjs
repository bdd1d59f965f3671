// What an anonymous visitor and the staff see of each other: names, language, the queue, files and presence.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { account, PASSWORD } from "./admin/support.mjs";
import { look } from "./support/browser.mjs";
import { SHOP } from "./support/cluster.mjs";
import { test } from "./support/fixtures.mjs";
import { Agent, Customer } from "./support/pages.mjs";
import { Supervisor } from "./support/people.mjs";

const PHONE = { width: 390, height: 780 };
const LAPTOP = { width: 1366, height: 768 };
const HEBREW = "איפה ההזמנה שלי?";
const CENTER = `${SHOP}fields = [{ name = "order", label = "Order number" }]
timers = { leave_after = "7m" }
[service.messages]
unit = "shop"
queue = "desk"
async = true
${account("ann", "agent")}${account("sue", "supervisor")}`;

/** Starts a chat without giving a name. */
async function ask(page, node, question) {
  const customer = new Customer(page, "the visitor");
  await page.goto(`${node.public}/chat?service=support`);
  await page.getByLabel("Order number").fill("4711");
  await expect(page.getByLabel("Your name"), "a question of the service keeps the name field").toBeVisible();
  await page.getByLabel("Your question").fill(question);
  await page.getByRole("button", { name: "Start chat" }).click();
  await customer.connected();
  return customer;
}

/** The left edges of the first and the last character of a text's last line. */
function lastLineEdges(element) {
  const text = element.lastChild;
  const edge = (at) => {
    const range = new Range();
    range.setStart(text, at);
    range.setEnd(text, at + 1);
    return range.getBoundingClientRect().left;
  };
  return [edge(text.data.lastIndexOf("\n") + 1), edge(text.length - 1)];
}

test("anonymous visitors", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const visitor = await ask(await person(PHONE, { locale: "he-IL" }), node, `Order 4711\n${HEBREW}`);
  await ask(await person(), node, "Hello");
  const { page } = visitor;
  const ann = new Agent(await person(LAPTOP), "Ann");
  await ann.signIn(node.staff, "ann", PASSWORD, { ready: false });

  await test.step("the queue card states how long the position is kept", async () => {
    await expect(page.locator("#queue")).toContainText("return within 7 minutes");
    await look(page, "visitor-queue");
  });
  await test.step("an unavailable agent sees how many wait", async () => {
    await ann.page.getByRole("heading", { name: "2 live chats in the queue" }).waitFor();
    await look(ann.page, "visitor-desk-waiting");
  });
  await test.step("staff can tell visitors apart, by the same label on every page", async () => {
    const sue = new Supervisor(await person(LAPTOP), "Sue");
    await sue.signIn(node.staff, "sue", PASSWORD);
    const labels = (await sue.rows()).getByText(/^Visitor [0-9A-F]{4}$/);
    await expect(labels).toHaveCount(2);
    await ann.page.getByRole("button", { name: "Unavailable" }).click();
    await ann.accept();
    assert.ok((await labels.allTextContents()).includes(await ann.page.locator(".sheet > header h2").textContent()));
  });
  await test.step("a language without a translation is reported as it is, and runs right to left", async () => {
    await expect(ann.page.locator(".side select :checked")).toContainText("Hebrew");
    for (const log of [visitor.log(), ann.log()]) {
      const [first, last] = await log.locator(".text", { hasText: HEBREW }).evaluate(lastLineEdges);
      assert.ok(last < first, "the question mark ends the line on the left");
    }
  });
  await test.step("a sent file has a check mark, and its deletion is in a menu", async () => {
    await visitor.attach("invoice.txt", "text/plain", Buffer.from("4711"));
    const file = visitor.log().locator(".shared");
    await expect(file.locator(".mark")).toHaveText(/Sent|Read/);
    await expect(file.getByRole("button", { name: /Delete/ })).toHaveCount(0);
    await file.getByRole("button", { name: /^Options/ }).click();
    await look(page, "visitor-file");
    await look(ann.page, "visitor-desk");
    await file.getByRole("button", { name: "Delete for everyone?" }).click();
    await expect(file).toContainText("was deleted");
  });
  await test.step("the buttons of an ended chat fit a phone", async () => {
    await visitor.end();
    await expect(page.locator("#after").getByRole("button", { name: "Download transcript" })).toBeInViewport({ ratio: 1 });
    await look(page, "visitor-ended");
  });
  assert.deepEqual([...visitor.errors, ...ann.errors], []);
});

test("an agent who parked the chat is not shown as online", async ({ startNode, person }) => {
  const node = await startNode(CENTER.replace("[service.support]", "[service.live]").replace("messages]", "support]"));
  const ann = new Agent(await person(), "Ann");
  await ann.signIn(node.staff, "ann", PASSWORD);
  const customer = new Customer(await person(PHONE), "Cleo");
  const { page } = customer;
  await customer.begin(node.public, "Cleopatra Papadopoulou-Lindqvist", "Where is my parcel?");
  await ann.accept();
  await expect(page.locator("header")).toContainText(/ann.*online/);
  await ann.write("I will ask the carrier.");
  await ann.page.keyboard.press("Control+Enter");
  await expect(page.locator("#queue")).toContainText("We will reply as soon as we can");
  await customer.reload();
  await expect(page.locator("#queue")).toContainText("Our reply will be here when you return");
  await expect(page.locator("header")).not.toContainText(/ann|online/);
  await look(page, "visitor-parked");
  await test.step("the workbin shows the whole name", async () => {
    const name = ann.page.getByRole("region", { name: "Snoozed" }).getByText("Cleopatra");
    assert.ok(await name.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
    await look(ann.page, "visitor-workbin");
  });
});

test("a visitor whom an overloaded node rejects", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const page = await person(PHONE);
  const busy = { status: 503, headers: { "Retry-After": "1" }, json: { status: 503, code: "busy" } };
  await page.route("**/v1/sessions", (route) => route.fulfill(busy));
  const asking = ask(page, node, "Where is my order?");
  await expect(page.locator("#trouble.trouble")).toContainText("We are very busy right now.");
  await expect(page.getByLabel("Your question")).toHaveValue("Where is my order?");
  await look(page, "visitor-busy");
  await page.unroute("**/v1/sessions");
  await expect((await asking).log().getByText("Where is my order?")).toHaveCount(1);
  await expect(page.getByText("We are very busy right now.").filter({ visible: true })).toHaveCount(0);
});
