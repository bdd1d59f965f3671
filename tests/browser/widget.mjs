// The customer's page in every state, as somebody sees it who has only a keyboard, a screen reader, another tab or a
// site that changes its pages by itself.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import http from "node:http";
import { createRequire } from "node:module";
import { test } from "./support/fixtures.mjs";
import { until } from "./support/node.mjs";
import { Agent, Customer } from "./support/pages.mjs";

const AXE = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const step = (text) => console.log(`widget: ${text}`);

/** What a checker finds on the page as it is, in light and in dark. */
async function accessible(page, state) {
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.evaluate(AXE).catch(() => null);
    const { violations } = await page.evaluate(() => window.axe.run());
    const found = violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" ")}`);
    assert.deepEqual(found, [], `${state}, ${colorScheme}`);
  }
}

/** From the empty form to the answer and the end, without a mouse. */
async function byKeyboard(node, customer, agent) {
  const { page } = customer;
  const { keyboard } = page;
  await page.goto(`${node.public}/chat?service=support`);
  await page.locator("#welcome").waitFor();
  await accessible(page, "the form");
  await page.getByLabel("Your question").focus();
  await keyboard.type("Is this a question?");
  await keyboard.press("Tab");
  await keyboard.press("Enter");
  await until("the missing name is said", 5000, async () => (await page.locator("#trouble").textContent()) !== "");
  await accessible(page, "a form that lacks something");
  await keyboard.type("Maria");
  await keyboard.press("Enter");
  await customer.sees("Is this a question?");
  await accessible(page, "in line");
  await agent.accept();
  await agent.say("It is.");
  await customer.sees("It is.");
  // The composer has the focus by itself.
  await keyboard.type("Thank you");
  await keyboard.press("Enter");
  await agent.sees("Thank you");
  await accessible(page, "talking");
}

/** An Enter that ends a composition sends nothing; what is refused or comes too late is kept. */
async function nothingIsLost(customer, agent) {
  const { page } = customer;
  await customer.write("かな");
  await customer.box().evaluate((box) => {
    const enter = (more) => box.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true, cancelable: true, ...more }));
    enter({ isComposing: true });
    enter({ keyCode: 229 });
  });
  assert.equal(await customer.draft(), "かな", "an input method's Enter sent the message");
  await customer.box().fill("x".repeat(40_000));
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Edit" }).waitFor();
  await accessible(page, "a message that was refused");
  await page.reload();
  await page.getByRole("button", { name: "Edit" }).click();
  assert.equal((await customer.draft()).length, 40_000, "a refused message was lost by a reload");
  await customer.box().fill("half a sentence");
  await customer.end();
  await page.getByRole("button", { name: "Start a new chat" }).first().waitFor();
  await accessible(page, "the end");
  await page.locator("#again").click();
  assert.equal(await page.getByLabel("Your question").inputValue(), "half a sentence", "a draft was lost by the end of the chat");
  await agent.phase("wrap-up");
}

const shop = (tag) => `<!doctype html><html lang="en"><title>Shop</title><body><h1>Shop</h1>${tag}`;

/** A site that puts new bodies in place: the running chat is not loaded again, and its button is there once. */
async function siteThatChangesItsPages(node, page) {
  const tag = `<script src="${node.public}/chat.js?service=support"></script>`;
  const server = http.createServer((_, answer) => {
    answer.setHeader("Content-Security-Policy", `default-src 'none'; script-src ${node.public}; frame-src ${node.public}; require-trusted-types-for 'script'`);
    answer.setHeader("Content-Type", "text/html; charset=utf-8");
    answer.end(shop(tag));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  try {
    await page.goto(`http://localhost:${server.address().port}/`);
    await page.getByRole("button", { name: "Chat with us" }).click();
    const frame = page.frameLocator("iframe");
    await frame.getByLabel("Your question").fill("typed before the next page");
    await page.evaluate(() => {
      const next = document.createElement("body");
      next.append(Object.assign(document.createElement("h1"), { textContent: "Basket" }));
      document.body.replaceWith(next);
    });
    assert.equal(await frame.getByLabel("Your question").inputValue(), "typed before the next page");
    await frame.getByRole("button", { name: "Close" }).click();
    const button = page.getByRole("button", { name: "Chat with us" });
    await button.waitFor();
    assert.equal(await button.count(), 1, "the button is there once");
    const unread = page.evaluate(() => new Promise((done) => window.Holdfast.on("open", () => done("open"))));
    await page.evaluate(() => window.Holdfast.open());
    assert.equal(await unread, "open", "the site hears that its chat was opened");
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

test("the widget", async ({ startNode, person: open }) => {
  const node = await startNode();
  const person = () => open({ width: 1100, height: 900 });
  const customer = new Customer(await person(), "the customer");
  const agent = new Agent(await person(), "the agent");
  await agent.signIn(node.staff, "ann", "holdfast-demo");
  step("a whole conversation by the keyboard, looked at in each state");
  await byKeyboard(node, customer, agent);
  step("nothing that was typed is lost");
  await nothingIsLost(customer, agent);
  step("a site puts a new page in place");
  await siteThatChangesItsPages(node, await person());
  assert.deepEqual(customer.errors, [], "the page reported errors");
});
