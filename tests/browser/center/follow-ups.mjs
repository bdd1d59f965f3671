// The list "Needs follow-up" on the desk and the board, and the reply in the widget, in Chromium.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser, WidgetUser } from "./setup.mjs";

const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const CENTER = `${DEMO}
[service.night]
unit = "demo"
queue = "support"
timers = { longest_wait = "1s" }
fields = [{ name = "name", label = "Your name" }, { name = "details", label = "Details", kind = "long" }]
`;

async function ask(page, node, name, fields) {
  const customer = new WidgetUser(page, name);
  await page.goto(`${node.public}/chat?service=night`);
  for (const [label, text] of Object.entries({ "Your name": name, ...fields })) await page.getByLabel(label).fill(text);
  await customer.button("Start chat").click();
  await page.locator("#after").waitFor();
  return customer;
}

test("an unanswered customer is listed, answered once, and finds the reply", async ({ startNode, person: open }) => {
  const node = await startNode(CENTER);
  const cleo = await ask(await open(), node, "Cleo", { "Your question": "Where is my <b>parcel</b>?" });
  await ask(await open(), node, "Dan", { Details: "My invoice is wrong." });
  const [ann, sue] = await Promise.all(["ann", "sue"].map(async (name) => DeskUser.arrive(await open(), node, name)));
  const entry = (user, name) => user.section("Needs follow-up").getByRole("link", { name });

  const board = sue.page;
  await board.goto(`${node.staff}/watch`);
  await board.locator(".tile", { hasText: "Needs follow-up" }).getByText("2", { exact: true }).waitFor();
  await look(board, "follow-ups-board");
  await board.goto(node.staff);

  for (const user of [sue, ann]) {
    await user.view("Follow-up");
    await entry(user, "Cleo").click();
    await user.page.locator(".log").getByText("Where is my <b>parcel</b>?").waitFor();
    await user.page.getByText("only if they return to the chat").waitFor();
  }
  await ann.page.getByLabel("Your reply").fill("It arrives today.");
  await look(ann.page, "follow-ups-desk");
  await ann.button("Send reply").click();
  await ann.sees("It arrives today.");
  await sue.page.getByText("A colleague has already replied").waitFor();
  assert.equal(await sue.button("Send reply").count(), 0);

  await cleo.page.reload();
  await cleo.sees("It arrives today.");
  await cleo.page.getByRole("textbox").fill("Wonderful");
  await cleo.page.keyboard.press("Enter");
  await ann.sees("Wonderful");
  await look(cleo.page, "follow-ups-widget");

  await entry(ann, "Dan").click();
  await ann.page.getByText("My invoice is wrong.").waitFor();
  await ann.page.setViewportSize({ width: 420, height: 800 });
  await look(ann.page, "follow-ups-narrow");
  await ann.button("Dismiss").click();
  await sue.section("Needs follow-up").waitFor({ state: "detached" });
  assert.deepEqual([...ann.errors, ...cleo.errors], []);
});
