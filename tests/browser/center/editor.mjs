// The email editor in Chromium: the draft with its files, undo, and one email for one Send.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers, mailServer } from "../support/mail.mjs";
import { paste } from "../support/pages.mjs";
import { DeskUser } from "./setup.mjs";

const service = (name) => `[service.${name}]\nunit = "demo"\nqueue = "support"\nasync = true\ninbox = true\n`;

async function addResponse(node) {
  const body = JSON.stringify({ agent: "sue", password: "holdfast-demo" });
  const signedIn = await fetch(`${node.staff}/v1/sign-in`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body,
  });
  const headers = { Authorization: `Bearer ${(await signedIn.json()).token}`, "If-Match": "0" };
  const put = await fetch(`${node.staff}/v1/responses`, {
    method: "PUT",
    headers,
    body: '[response.sorry]\ntext = "We are sorry."',
  });
  assert.ok(put.ok, await put.text());
}

const email = (name, headers, text) => `Authentication-Results: mx.shop.test; dmarc=pass header.from=customer.test
From: ${name} <${name.toLowerCase()}@customer.test>
To: help@shop.test
${headers}

${text}`;

const storedFiles = (page) =>
  page.evaluate(async () => {
    const resultOf = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await resultOf(indexedDB.open("holdfast.drafts"));
    return resultOf(database.transaction("files").objectStore("files").count());
  });

test("the email editor", async ({ startNode, person }) => {
  // Replies from help@ wait for a minute, and those from billing@ leave at once.
  const [servers, { url, emails }] = await Promise.all([mailboxServers(test, BINARY, "billing"), mailServer()]);
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const channels = servers.table.replace(/^smtp = .*/gm, `smtp = "${url}"`);
  const node = await startNode(demo + service("mail") + service("billing") + channels, servers.env);
  await addResponse(node);
  servers.deliver(
    email("Cora", "Subject: Broken lid\nMessage-ID: <lid@customer.test>\nCc: jess@customer.test", "The lid is broken."),
  );
  const ann = await DeskUser.arrive(await person(), node, "ann");
  const { page } = ann;
  const png = await page.screenshot({ clip: { x: 0, y: 0, width: 240, height: 60 } });
  const attach = (within, name, text) =>
    within.locator("input[type=file]").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  const files = page.locator(".held bdi");
  await ann.view("Open");
  await ann.open("Cora");

  await test.step("the draft survives a reload and a rejected file", async () => {
    await ann.button("Bold").click();
    await page.keyboard.insertText("Hello");
    await ann.button("Bold").click();
    await attach(ann.panel(), "setup.txt", "MZ\x90\0\x03\0 a program");
    await paste(ann.box(), png);
    await page.getByLabel("Add a hidden recipient").fill("boss@customer.test");
    await page.keyboard.press("Enter");
    await expect.poll(() => storedFiles(page)).toBe(2);
    await ann.reload();
    await expect(ann.box().getByRole("img")).toHaveJSProperty("naturalWidth", 240);
    await ann.box().press("Alt+Enter");
    await page
      .getByRole("alert")
      .getByText(/setup.txt.*not allowed/)
      .waitFor();
    await ann.button(/^Do not send .setup/).click();
    await expect(ann.box().locator("strong, img[alt]")).toHaveText(["Hello", ""]);
  });

  await test.step("a writer who would get nothing and our own mailbox are pointed out", async () => {
    await ann.button("Remove jess@customer.test").click();
    await ann.button("Add jess@customer.test").waitFor();
    servers.deliver(email("Jess", "Subject: Re: Broken lid\nIn-Reply-To: <lid@customer.test>", "Cora is on leave."));
    await page.getByText(/jess@customer.test.* will not get this reply/).waitFor();
    await page.getByLabel("Add an address").fill("billing@shop.test");
    await page.keyboard.press("Enter");
    await page.getByText("assign or transfer it instead").waitFor();
    await look(page, "email-editor");
    await ann.button("Add").click();
    await ann.button("Remove jess@customer.test").waitFor();
  });

  await test.step("an email that a mask would change stays a draft", async () => {
    await ann.write("Pay to DE89 3704 0044 0532 0130 00");
    await ann.button("Send").click();
    await ann.panel().locator(".composer").getByRole("alert").getByText("masked").waitFor();
    await ann.box().press("ControlOrMeta+z");
    await expect(ann.box()).toHaveText("Hello");
  });

  await test.step("undo returns the whole draft, also after Send and complete", async () => {
    for (const [send, undo] of [
      ["Send", "Cancel sending"],
      ["Send and complete", "Undo"],
    ]) {
      await ann.button(send).click();
      await expect(files).toHaveCount(0);
      await ann.button(undo, page.locator(".sheet")).first().click();
      await expect(ann.box().locator("strong, img[alt]")).toHaveText(["Hello", ""]);
      await expect(files).toHaveText(["shot.png"]);
      await ann.button("Remove boss@customer.test").waitFor();
    }
  });

  await test.step("a Bcc recipient who replies is offered only as Bcc", async () => {
    await ann.button("Remove boss@customer.test").click();
    servers.deliver(email("Boss", "Subject: Re: Broken lid\nIn-Reply-To: <lid@customer.test>", "Replace it."));
    await ann.button("Add as Bcc").click();
    await ann.button("Remove boss@customer.test", page.getByRole("group", { name: "Bcc" })).waitFor();
  });

  await test.step("a new message outlasts Escape, and leaves once although its response is lost", async () => {
    const dialog = ann.dialog();
    const text = dialog.getByLabel("Message", { exact: true });
    await ann.button("New message").first().click();
    await dialog.getByLabel("Channel").selectOption("billing");
    await dialog.getByLabel("To", { exact: true }).fill("max@customer.test");
    await dialog.getByLabel("Subject").fill("Your invoice");
    await ann.button("Signature", dialog).click();
    await dialog.getByLabel("Your signature for this mailbox").fill("**Ann** at the shop");
    await ann.button("Save", dialog).click();
    await dialog.getByRole("checkbox", { name: "Signature" }).waitFor();
    await text.fill("/sorry");
    await dialog.getByRole("option", { name: /sorry/ }).click();
    await expect(text).toHaveText("We are sorry.");
    // Undo removes only the picture, which is then not sent.
    await text.pressSequentially(" See:");
    await paste(text, png);
    await text.press("ControlOrMeta+z");
    await expect(text).toHaveText("We are sorry. See:");
    await expect(dialog.locator(".held bdi")).toHaveCount(0);
    await paste(text, png);
    await attach(dialog, "invoice.txt", "4711");
    await page.keyboard.press("Escape");
    await ann.button("New message").first().click();
    await look(page, "email-new");
    await page.route("**/v1/sessions", (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await ann.button("Send", dialog).click();
    await expect(page.locator(".sheet > header")).toContainText("Your invoice");
    await expect.poll(() => emails.length).toBe(1);
    assert.match(emails[0].html, /We are sorry.*<img.*<strong>Ann<\/strong>/s);
    assert.deepEqual(emails[0].attachments.map(({ filename }) => filename).sort(), ["invoice.txt", "shot.png"]);
  });

  await test.step("the browser keeps files only until the email has left, or until sign-out", async () => {
    await expect.poll(() => storedFiles(page)).toBe(1);
    await page.locator(".self > button").click();
    await ann.button("Sign out").click();
    await expect.poll(() => storedFiles(page)).toBe(0);
  });
  assert.deepEqual([emails.length, ann.errors], [1, []]);
  await servers.stop();
});
