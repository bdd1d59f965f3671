// Cc, forward and compose in Chromium, and the link in the email for an ended chat.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { hold, look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers, mailServer } from "../support/mail.mjs";
import { DeskUser } from "./setup.mjs";

const tables = (smtp) => `[storage]
level = 5
[messaging]
public_url = "https://chat.shop.test"
[mail]
smtp = "${smtp}"
from = "help@shop.test"
[service.mail]
unit = "demo"
queue = "support"
async = true
inbox = true
leave_message = true
timers = { absent_after = "1s", leave_after = "2s" }
`;

const EMAIL = `Authentication-Results: mx.shop.test; dmarc=pass header.from=customer.test
From: Cora Lind <cora@customer.test>
To: help@shop.test
Cc: max@customer.test, eve@customer.test
Subject: Broken lid

The lid is broken.`;

test("Cc, forward, compose and the link to an ended chat", async ({ startNode, person }) => {
  const [{ table, env, deliver, stop }, { url, emails }] = await Promise.all([mailboxServers(test, BINARY), mailServer()]);
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const node = await startNode(demo + tables(url) + table, env);
  deliver(EMAIL);
  const body = JSON.stringify({
    service: "mail",
    nick: "Wendy",
    text: "Where is it?",
    contact: { email: "wendy@customer.test" },
  });
  await fetch(`${node.public}/v1/sessions`, { method: "POST", headers: { "Content-Type": "application/json" }, body });
  const ann = await DeskUser.arrive(await person(), node, "ann");
  const { page } = ann;
  await ann.view("Team");
  const release = await hold(page, "**/v1/sessions/*/channel");
  await ann.open("Cora Lind");
  await ann.phase("open");
  assert.equal(await ann.box().count(), 0, "an email has no composer until its recipients are known");
  release();
  await ann.button("Remove eve@customer.test").click();
  await ann.button("Add eve@customer.test").waitFor();
  await page.getByLabel("Add an address").fill("Lou Reed <lou@customer.test>");
  await page.locator("#write").fill("We will replace it.");
  await page.locator("#write").press("Alt+Enter");
  await ann.log().getByText("Cc: lou@customer.test, max@customer.test").waitFor();
  await look(page, "email-cc");

  const dialog = page.getByRole("dialog");
  const send = async (to) => {
    await dialog.getByLabel("To", { exact: true }).fill(to);
    await dialog.getByRole("button", { name: "Send" }).click();
  };
  await ann.button("Forward by email").click();
  await send("maker");
  await dialog.getByText("Enter one recipient's address").waitFor();
  await look(page, "email-forward");
  await send("maker@customer.test");
  await page.getByRole("link", { name: "Original conversation" }).waitFor();
  await expect(ann.log()).toContainText("The lid is broken.");
  await expect(ann.log()).not.toContainText("We will replace it.");
  await look(page, "email-forwarded");

  await ann.button("New message").first().click();
  await dialog.getByLabel("Subject").fill("Your lamp");
  await dialog.getByLabel("Message", { exact: true }).fill("It is late.");
  await send("new@customer.test");
  await expect(page.locator(".sheet > header")).toContainText("new@customer.testYour lamp");

  await ann.open("Wendy");
  await page.locator("#write").fill("On its way.");
  await ann.button("Send and complete").click();
  await ann.phase("done");
  // The chat ends when the time to undo has passed.
  await ann.button("Add a note").waitFor();
  await expect.poll(() => emails.length).toBe(1);
  const wendy = await person();
  await wendy.goto(node.public + /chat.shop.test(\S+)/.exec(emails[0].text)[1]);
  await wendy.getByText("On its way.").waitFor();
  await wendy.locator("#text").fill("Which carrier?");
  await wendy.locator("#text").press("Enter");
  await expect(wendy.locator("#log")).not.toContainText("On its way.");
  await expect(wendy.locator("#log").getByText("Which carrier?")).toHaveCount(1);
  assert.deepEqual(
    ann.errors.filter((error) => !String(error).includes("422")),
    [],
  );
  await stop();
});
