// The mock mailbox of `cargo xtask demo`: a reply and its answer, the spam label, and a release from the junk folder.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

const SERVER = path.join(import.meta.dirname, "../../../config/demo-mailbox/server.py");

test("the demo's mailbox sends, receives and releases email", async ({ folder, startNode, person }) => {
  // It ends with this process.
  const server = spawn("python3", ["-B", SERVER, "0", "http://127.0.0.1:7080", "--fill"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  server.unref();
  const [tables, file] = [await text(server.stdout), path.join(folder, "tables.toml")];
  await writeFile(file, `${tables}send_delay = "0s"\n`);
  const node = await startNode(null, {}, ["--sample-inbox", "--sample-tables", file]);

  const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
  await sue.view("Team");
  await sue.open("Prize Office");
  await sue.page.getByText("Possible spam").waitFor();
  await sue.view("Follow-up");
  await sue.page.getByText("Check for spam").click();
  await sue.page.getByRole("button", { name: /^Release yuki/ }).click();
  await sue.page.getByText("Released.").waitFor();
  await look(sue.page, "email-spam");
  await sue.view("Team");
  await sue.open("Yuki Tanaka");
  await sue.open("Jonas Keller");

  const session = await sue.panel().getAttribute("data-session");
  await (await Staff.signIn(node, "sue")).call("POST", `sessions/${session}/messages`, {
    id: "reply",
    text: "Ja, **kostenlos**.",
  });
  const jonas = await person(LAPTOP);
  await jonas.goto(/read their email at (.*)/.exec(tables)[1]);
  await expect(jonas.frameLocator("iframe").getByText("kostenlos").first()).toBeVisible();
  const email = jonas.getByRole("article");
  await email.getByText("Reply", { exact: true }).click();
  await email.getByLabel("Text").fill("Bitte schicken Sie einen neuen.");
  await email.getByRole("button").click();
  await sue.log().getByText("Bitte schicken Sie einen neuen.").waitFor();
  assert.deepEqual(sue.errors, []);
  server.kill();
});
