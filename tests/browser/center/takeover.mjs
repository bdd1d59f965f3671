// The team sees what the bot has and takes it over, and covers for a colleague who is away.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { SECRET, serve } from "../flows/outside.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { startSimulator } from "../support/simulator.mjs";
import { DeskUser } from "./setup.mjs";

const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const tables = (bot) => `[service.messages]
unit = "demo"
queue = "support"
async = true
inbox = true
flow = "messages"
[bot.robin]
url = "${bot}"
secret = "${SECRET}"
[[flow.messages]]
step = "robin"
bot = "robin"
[[flow.messages]]
step = "agent"
queue = "support"
`;

test("an agent takes over from the bot, and the team covers their absence", async ({ startNode, person }) => {
  const bot = await serve(({ event }) => ({ acts: event.text ? [] : [{ say: "What is your order number?" }] }));
  const { control } = await startSimulator(BINARY);
  const node = await startNode(`${DEMO}\n${tables(bot)}\n${await control("config?service=messages")}`);
  await control("nodes", [node.public]);
  const write = (text) => control("phones/whatsapp/1", { type: "text", text });
  await write("Where is my parcel?");
  const [ann, ben] = await Promise.all(["ann", "ben"].map(async (name) => DeskUser.arrive(await person(LAPTOP), node, name)));

  await ann.view("Team");
  await expect(ann.row("Where is my parcel?")).toContainText("With the bot");
  await ann.row("Where is my parcel?").click();
  await ann.sees("What is your order number?");
  await ann.page.getByText("Your reply takes over.").waitFor();
  await look(ann.page, "takeover-with-bot", { phone: true });
  await ann.say("It arrives today.");
  await expect(ann.page.locator(".assign")).toHaveText("Ann");
  await expect(ann.page.getByText("Your reply takes over.")).toHaveCount(0);

  await ann.button("Set status").click();
  await ann.button("Away until…").click();
  await ann.dialog().getByLabel("First day back").fill("2099-03-01");
  await look(ann.page, "takeover-away");
  await ann.button("Save", ann.dialog()).click();
  await expect(ann.page.locator("#ready")).toHaveText(/Away until .*2099/);

  await write("It has not arrived. Where is it?");
  await ben.view("Team");
  await ben.row("It has not arrived").click();
  await expect(ben.row("It has not arrived")).toHaveText(/Ann · Away until/);
  await ben.page.locator(".assign").click();
  await ben.button("Assign to me").click();
  await expect(ben.page.locator(".assign")).toHaveText("Ben");
  await ben.page.locator(".assign").click();
  await ben.page.getByRole("button", { name: /^Ann Away until/ }).waitFor();
  await look(ben.page, "takeover-assign");
  assert.deepEqual([...ann.errors, ...ben.errors], []);
});
