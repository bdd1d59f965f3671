// An agent answers an email in Chromium, with the Postfix and Dovecot of tests/interop/email.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers } from "../support/mail.mjs";
import { DeskUser } from "./setup.mjs";

const ROOT = path.join(import.meta.dirname, "../../..");
const SERVICE = '[service.mail]\nunit = "demo"\nqueue = "support"\nasync = true\n';

const email = (remote) => `From: Cora Lind <cora@customer.test>
To: help@shop.test
Cc: max@customer.test
Subject: Re: Order <b>1042</b>
Content-Type: text/html

<link rel="stylesheet" href="${remote}"><p>The lid is broken.<img src="${remote}"> ![photo](${remote})</p>
<div>On 4 Jan 2027 at 10:15, Shop &lt;help@shop.test&gt; wrote:</div>
<blockquote>Your order has shipped. &lt;img src="${remote}"&gt;</blockquote>`;

test("email on the desk", async ({ startNode, person }) => {
  const { table, env, deliver, stop } = await mailboxServers(test, BINARY);
  const demo = await readFile(path.join(ROOT, "config/demo.toml"), "utf8");
  const node = await startNode(demo + SERVICE + table, env);
  const ann = await DeskUser.arrive(await person(), node, "ann");
  const requests = [];
  ann.page.on("request", (request) => requests.push(request.url()));
  await ann.setReady(true);
  deliver(email(`${node.public}/tracker.png`));
  const offer = ann.page.getByRole("list", { name: "Offers" }).getByText("The lid is broken.");
  await expect(offer).not.toContainText("wrote:");
  await ann.accept();

  await expect(ann.page.locator(".sheet .topic")).toHaveText("Order <b>1042</b>");
  await expect(ann.log().locator(".email-card.received")).toContainText("Cc: max@customer.test");
  await ann.button("Show as text").click();
  await ann.log().getByText("The lid is broken.").waitFor();
  await expect(ann.log()).not.toContainText("has shipped");
  await ann.button("Show quoted text").click();
  await ann.log().getByText("Your order has shipped").waitFor();
  await ann.button("Add max@customer.test").waitFor();
  await ann.page.getByText("Unverified sender").waitFor();

  await expect(ann.page.locator(".about .address")).toHaveText("cora@customer.test");
  await expect(ann.page.locator(".email-header")).toContainText(/To: .cora@customer.test/);

  const field = ann.page.locator("#write");
  await field.pressSequentially("Hello,\nsorry!");
  await expect(field.locator("p")).toHaveText(["Hello,", "sorry!"]);
  await field.press("Alt+Enter");
  await ann.page.locator('.entry[data-status="sending"]', { hasText: "sorry!" }).waitFor();
  await look(ann.page, "email-desk");
  await ann.button("Cancel sending").click();
  await ann.page.locator('.entry[data-status="skipped"]').waitFor();
  assert.deepEqual([...requests.filter((url) => url.includes("tracker")), ...ann.errors], []);
  await stop();
});
