// Undo, late notes and tags, reopening, merging and the answer to a forward in Chromium.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers, mailServer } from "../support/mail.mjs";
import { DeskUser } from "./setup.mjs";

const TABLES = `[tag.refund]
title = "Refund"
[service.mail]
unit = "demo"
queue = "support"
async = true
inbox = true
`;

const email = (
  name,
  headers,
  text,
  dmarc = "pass",
) => `Authentication-Results: mx.shop.test; dmarc=${dmarc} header.from=customer.test
From: ${name} <${name.toLowerCase()}@customer.test>
To: help@shop.test
${headers}

${text}`;

test("an agent corrects mistakes", async ({ startNode, person }) => {
  const [{ table, env, deliver, stop }, { url, emails }] = await Promise.all([mailboxServers(test, BINARY), mailServer()]);
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const channel = table.replace(/^smtp = .*/m, `smtp = "${url}"`).replace(/^send_delay = .*/m, `send_delay = "0s"`);
  const node = await startNode(demo + TABLES + channel, env);
  deliver(email("Cora", "Subject: Broken lid", "The lid of order 7 is broken."));
  deliver(email("Cora", "Subject: Photo of the lid", "It has a crack on the left.", "none"));
  deliver(email("Max", "Subject: Invoice", "Please send my invoice."));
  deliver(email("Eve", "Subject: Opening hours", "Are you open on Monday?"));
  const ann = await DeskUser.arrive(await person(), node, "ann");
  const { page } = ann;
  const [header, results] = [page.locator(".sheet > header"), page.locator(".bulk-results")];
  const row = (text) => page.locator(".line", { hasText: text });
  // Without a page load, which would discard the results of a bulk action.
  const visit = (url) =>
    page.evaluate((address) => {
      history.pushState(null, "", address);
      dispatchEvent(new PopStateEvent("popstate"));
    }, url);
  await ann.view("Open");

  await test.step("Spam is undone, also in bulk", async () => {
    await row("Invoice").click();
    await ann.button("Mark as spam", header).click();
    await expect(row("Invoice")).toHaveCount(0);
    await ann.button("Undo").click();
    await ann.phase("open");
    for (const name of ["Max", "Eve"]) await page.getByRole("checkbox", { name }).check();
    await ann.button("Spam", page.locator(".list-tools")).click();
    await results.getByText("2 of 2 succeeded").waitFor();
    await expect(row("Opening hours")).toHaveCount(0);
    await ann.button("Undo", results).click();
    await expect(results.getByText("Open again")).toHaveCount(2);
    await row("Opening hours").waitFor();
    // This one closes while the next steps run.
    await page.getByRole("checkbox", { name: "Eve" }).check();
    await ann.button("Spam", page.locator(".list-tools")).click();
    await results.getByText("1 of 1 succeeded").waitFor();
    await row("Invoice").click();
    await ann.box().fill("Here is your invoice.");
    await ann.button("Send and complete").click();
    await ann.button("Undo", page.locator(".sheet")).waitFor();
    await look(page, "corrections-undo");
  });
  const completed = page.url();

  await test.step("two emails are merged", async () => {
    await row("Photo of the lid").click();
    await ann.button("Merge", header).click();
    await expect(ann.dialog().getByRole("radio", { name: "Broken lid" })).toBeChecked();
    await page.keyboard.press("Escape");
    await ann.box().fill("Thank you for the photo.");
    await ann.box().press("Alt+Enter");
    await ann.side().getByText("Broken lid").waitFor();
    await ann.button("Merge", header).click();
    await expect(ann.dialog().getByRole("radio", { name: "Broken lid" })).toBeChecked();
    await ann.dialog().getByRole("checkbox").check();
    await look(page, "corrections-merge");
    await ann.button("Merge", ann.dialog()).click();
    await ann.sees("The lid of order 7 is broken.");
    await expect(ann.log()).toContainText(/Merged: .*crack on the left.*Thank you for the photo/s);
    await expect(row("Photo of the lid")).toHaveCount(0);
  });

  await test.step("the answer to a forward appears in its source", async () => {
    const source = page.url();
    await ann.button("Forward by email").click();
    await ann.dialog().getByLabel("To", { exact: true }).fill("maker@customer.test");
    await ann.dialog().getByRole("button", { name: "Send" }).click();
    await page.getByRole("link", { name: "Original conversation" }).waitFor();
    await ann.side().locator(".people").getByText("Recipient").waitFor();
    await expect(ann.button("Forward by email", header)).toBeVisible();
    await expect(ann.button("Merge", header)).toHaveCount(0);
    await visit(source);
    const forward = () => emails.find(({ to }) => to.text.includes("maker"));
    await expect.poll(forward).toBeTruthy();
    deliver(email("Maker", `Subject: Re: Fwd: Broken lid\nIn-Reply-To: ${forward().messageId}`, "We ship a new lid today."));
    await ann.sees("The forward was answered");
    await ann.sees("We ship a new lid today.");
    await look(page, "corrections-linked");
  });

  await test.step("a closed conversation takes a note and a tag, and is reopened", async () => {
    await visit(completed);
    await ann.button("Add a note").click();
    await ann.dialog().getByLabel("Internal note").fill("The invoice had the wrong address.");
    await ann.button("Add a note", ann.dialog()).click();
    await ann.sees("The invoice had the wrong address.");
    await page.locator(".about").getByRole("button", { name: "Add tag" }).click();
    await ann.button("Refund").click();
    await page.locator(".about .chip", { hasText: "Refund" }).waitFor();
    await look(page, "corrections-closed");
    await ann.button("Reopen without a message").click();
    await ann.phase("open");
    await expect(ann.log()).toContainText(/Before reopening.*Please send my invoice.*wrong address/s);
    await page.locator(".about .chip", { hasText: "Refund" }).waitFor();
    await look(page, "corrections-reopened");
  });

  await test.step("a late undo reopens", async () => {
    await ann.button("Undo", results).click();
    await row("Opening hours").waitFor();
  });
  assert.equal(emails.length, 3);
  assert.deepEqual(
    ann.errors.filter((error) => !/40[349]/.test(String(error))),
    [],
  );
  await stop();
});
