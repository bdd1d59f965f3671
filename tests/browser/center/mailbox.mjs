// An admin connects the Dovecot and Postfix of tests/interop/email by host and port.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { Admin } from "../admin/support.mjs";
import { look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers } from "../support/mail.mjs";
import { DeskUser } from "./setup.mjs";

const ORDER = `From: cora@customer.test
Subject: Order
Content-Type: text/html

Two items are missing.<table><tr><th>Item<th>Price<tr><td>Reading lamp<td>40<tr><td>Bulb<td>3</table>`;

test("a mailbox is set up in the console", async ({ startNode, person }) => {
  const { table, env, deliver, stop } = await mailboxServers(test, BINARY);
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const node = await startNode(
    `${demo}[storage]\nlevel = 5\n[service.mail]\nunit = "demo"\nqueue = "support"\nasync = true\n`,
    env,
  );
  const sue = await Admin.open(await person(), node.staff, "sue");
  await sue.create("Channels", "Help", "Email", "Mail");
  await sue.field("Sender").fill("Shop <help@shop.test>");
  // These drafts are only validated, so nothing connects to the providers.
  const presets = { gmail: ["Password"], microsoft: ["Directory (tenant) ID", "OAuth client ID", "OAuth client secret"] };
  for (const [provider, labels] of Object.entries(presets)) {
    await sue.field("Mail provider").selectOption(provider);
    for (const label of labels) await sue.field(label).fill("1234");
    await sue.checked();
  }
  await sue.field("Mail provider").selectOption("other");
  await sue.field("Send all email from this mailbox").check();
  for (const protocol of ["IMAP", "SMTP"]) {
    await sue.field(`${protocol} server`).fill("127.0.0.1");
    await sue.field(`${protocol} server: Port`).fill(new RegExp(`${protocol}.*:(\\d+)`, "i").exec(table)[1]);
  }
  await sue.field("Password").fill(/password = "(.*)"/.exec(table)[1]);
  await sue.press("Agent's name");
  await expect(sue.field("Signature")).toHaveValue("[Agent's name]");
  await sue.checked();
  await sue.field("Mail provider").scrollIntoViewIfNeeded();
  await look(sue.page, "mailbox-setup");
  await sue.press("Advanced");
  await expect(sue.field("Colleagues forward customer email")).toBeChecked();
  await sue.field("Check for email every").fill("1");
  await sue.checked();
  await sue.page.getByText("It is saved unencrypted").waitFor();
  await expect(sue.page.getByText(/warning|secrets\.directory/)).toHaveCount(0);
  await sue.apply(2);
  await sue.page.getByText("A test email was moved").waitFor();
  await sue.press("Hours and bot");
  await sue.press("New opening hours");
  await sue.field("Answer bot").check();
  await sue.checked();
  await look(sue.page, "mailbox-hours");
  await sue.press("Discard");
  await sue.press("Discard all edits?");
  await sue.go("Mail server");
  await expect(sue.field("Sender")).toHaveValue("Shop <help@shop.test>");

  deliver("Subject: Who am I\n\nHello");
  deliver(ORDER);
  const ann = await DeskUser.arrive(await person(), node, "ann");
  await ann.setReady(true);
  await ann.accept();
  await ann.log().getByRole("cell", { name: "Reading lamp" }).waitFor();
  await ann.view("Follow-up");
  await ann.page.getByText("Unreadable email").click();
  await ann.page.getByText("No sender address").waitFor();
  await look(ann.page, "email-table");
  await sue.edit("Channels", "help");
  await sue.page.getByText("Unreadable email").click();
  await sue.page.getByText("No sender address").waitFor();
  await sue.press("Replace Password");
  await sue.field("Password").fill("corrected");
  await expect(sue.field("Change it for the mail server too")).toBeChecked();
  await expect(sue.change()).toContainText(/Review 2 changes.*no errors/);
  assert.deepEqual([...sue.errors, ...ann.errors], []);
  await stop();
});
