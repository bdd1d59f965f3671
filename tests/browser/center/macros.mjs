// Macros in the email editor, with the demo's mock mailbox, and in a live chat.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

const SERVER = path.join(import.meta.dirname, "../../../config/demo-mailbox/server.py");
const RESPONSES = `
response.done = { text = "It is settled.", add_tags = ["settled"], then = "complete" }
response.later = { add_tags = ["gone"], agent = "ben", then = "snooze", snooze_hours = 720 }`;

test("macros in an email and in a chat", async ({ folder, startNode, person }) => {
  const server = spawn("python3", ["-B", SERVER, "0", "http://127.0.0.1:7080", "--fill"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  server.unref();
  const file = path.join(folder, "tables.toml");
  await writeFile(file, `${await text(server.stdout)}send_delay = "60s"\n[tag.settled]\n`);
  const node = await startNode(null, {}, ["--sample-inbox", "--sample-tables", file]);
  const headers = { Authorization: `Bearer ${(await Staff.signIn(node, "sue")).token}`, "If-Match": "1" };
  const put = await fetch(`${node.staff}/v1/responses`, { method: "PUT", headers, body: RESPONSES });
  assert.ok(put.ok, await put.text());
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const steps = ann.page.locator(".macro");
  const send = () => ann.page.locator(".composer .send").click();
  const pick = async (name) => {
    await ann.box().fill(`/${name}`);
    await ann.page.getByRole("option", { name: new RegExp(`^${name}`) }).click();
    await steps.waitFor();
  };
  await ann.view("Open");
  await ann.open("Jonas Keller");

  await test.step("an email is sent, tagged and completed, and undo returns it", async () => {
    await pick("done");
    await send();
    await ann.button("Remove tag Settled").waitFor();
    await ann.button("Undo", ann.panel()).click();
    await expect(ann.box()).toHaveValue("It is settled.");
  });

  await test.step("a macro without text stops at a removed tag, and continues without it", async () => {
    await pick("later");
    await expect(steps).toContainText("Tag Gone (not available here)");
    await send();
    await expect(steps).toHaveText(/^Not done.*Tag Gone.*Assign to Ben.*Snooze for 30 days$/);
    await ann.button("Skip: Tag Gone").click();
    await send();
    await ann.button("Resume").waitFor();
    await expect(ann.page.locator(".assign")).toHaveText(/^Ben/);
  });

  await test.step("a live chat gets the reply before it ends", async () => {
    await ann.setReady(true);
    const caller = await Caller.come(node, "Omar", "Is it settled?");
    await ann.offer("Omar").getByRole("button", { name: "Accept" }).click();
    await ann.sees("Is it settled?");
    await pick("done");
    await send();
    await ann.phase("done");
    assert.ok((await caller.texts()).includes("It is settled."));
  });
  assert.deepEqual(ann.errors, []);
  server.kill();
});
