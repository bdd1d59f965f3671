// Macros in the email editor, with the demo's mock mailbox, and in a live chat.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { hold, LAPTOP } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { addFile } from "./drafting.mjs";
import { DeskUser, PASSWORD_HASH } from "./setup.mjs";

const SERVER = path.join(import.meta.dirname, "../../../config/demo-mailbox/server.py");
const RESPONSES = `
response.done = { text = "It is settled.", add_tags = ["settled"], then = "complete" }
response.noted = { text = "I have made a note.", add_tags = ["noted"] }
response.kim = { text = "Kim will look after this.", agent = "kim" }
response.ben = { text = "Ben will call you.", add_tags = ["settled"], agent = "ben" }
response.later = { add_tags = ["gone"], agent = "ben", then = "snooze", snooze_hours = 720 }`;
const DISABLED = `[agent.kim]\nnick = "Kim"\nunits = ["demo"]\nroles = ["agent"]\ndisabled = true\n${PASSWORD_HASH}\n`;

test("macros in an email and in a chat", async ({ folder, startNode, person }) => {
  const server = spawn("python3", ["-B", SERVER, "0", "http://127.0.0.1:7080", "--fill"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  server.unref();
  const file = path.join(folder, "tables.toml");
  await writeFile(file, `${await text(server.stdout)}send_delay = "60s"\n[tag.settled]\n[tag.noted]\n${DISABLED}`);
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
    await expect(ann.box()).not.toHaveText(`/${name}`);
    await steps.waitFor();
  };
  await ann.view("Open");
  await ann.open("Jonas Keller");

  await test.step("the steps come and go with their text", async () => {
    await pick("done");
    await ann.write(" Thank you for waiting.");
    await expect(steps).toContainText("Complete");
    await ann.box().fill("It is not possible.");
    await expect(steps).toHaveCount(0);
    await ann.box().fill("It is settled.");
    await expect(steps).toContainText("Complete");
  });

  await test.step("undo takes the steps back, and returns them with the text", async () => {
    for (const [name, undo, text] of [
      ["done", "Undo", "It is settled."],
      ["ben", "Cancel sending", "Ben will call you."],
    ]) {
      await pick(name);
      await send();
      await ann.button("Remove tag Settled").waitFor();
      if (name === "ben") await expect(ann.page.locator(".assign")).toHaveText(/^Ben/);
      await ann.button(undo, ann.panel()).click();
      await expect(ann.button("Remove tag Settled")).toHaveCount(0);
      await expect(ann.page.locator(".assign")).not.toHaveText(/^Ben/);
      await expect(steps).toHaveText(/^Send will also:Tag Settled/);
      await expect(ann.box()).toHaveText(text);
    }
  });

  await test.step("nothing is sent if a step cannot be taken", async () => {
    await pick("kim");
    await expect(steps).toContainText("Assign to Kim (not available here)");
    await send();
    await ann.page.getByText("Nothing was sent, because a step is not possible: Assign to Kim").waitFor();
    await expect(ann.log()).not.toContainText("Kim will look");
  });

  await test.step("a macro without text waits for its removed tag to be skipped", async () => {
    await pick("later");
    await expect(steps).toContainText("Tag Gone (not available here)");
    await send();
    await ann.page.getByText("a step is not possible: Tag Gone").waitFor();
    await ann.button("Skip: Tag Gone").click();
    await send();
    await ann.button("Resume").waitFor();
    await expect(ann.page.locator(".assign")).toHaveText(/^Ben/);
  });

  await ann.setReady(true);
  const caller = await Caller.come(node, "Omar", "Is it settled?");
  await ann.offer("Omar").getByRole("button", { name: "Accept" }).click();
  await ann.sees("Is it settled?");
  const replies = async () => (await caller.texts()).filter((text) => text === "It is settled.").length;

  await test.step("what the agent types while a reply is on its way stays in the box", async () => {
    const release = await hold(ann.page, "**/messages");
    await ann.box().fill("Here is the form.");
    await addFile(ann, "form.txt");
    await ann.box().press("Enter");
    await ann.page.keyboard.type("Do not ");
    await addFile(ann, "later.txt");
    release();
    await expect(ann.page.locator(".composer .send")).not.toContainText("Sending");
    await ann.page.keyboard.type("pay twice.");
    await expect(ann.box()).toHaveValue("Do not pay twice.");
    assert.ok((await caller.texts()).includes("Here is the form."));
    await ann.page.getByRole("button", { name: /later\.txt/ }).click();
    await ann.box().fill("");
  });

  await test.step("a step that the server rejects holds back the reply and the other steps", async () => {
    await pick("done");
    await caller.say("One more thing.");
    await ann.sees("One more thing.");
    await send();
    await ann.page.locator(".composer").getByRole("alert").waitFor();
    await expect(ann.box()).toHaveValue("It is settled.");
    await expect(ann.button("Remove tag Settled")).toHaveCount(0);
    assert.equal(await replies(), 0);
  });

  await test.step("during an upgrade, the reply and its steps are sent one by one", async () => {
    const json = { code: "level_too_low", status: 409 };
    await ann.page.route("**/messages", (route) => route.fulfill({ status: 409, json }), { times: 1 });
    await pick("noted");
    await send();
    await ann.button("Remove tag Noted").waitFor();
    assert.ok((await caller.texts()).includes("I have made a note."));
    await pick("done");
  });

  await test.step("a live chat gets the reply once before it ends, although the response is lost", async () => {
    await ann.page.route("**/messages", (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await send();
    await ann.phase("done");
    await ann.button("Remove tag Settled").waitFor();
    assert.equal(await replies(), 1);
  });
  assert.deepEqual(ann.errors, []);
  server.kill();
});
