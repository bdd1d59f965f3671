// Undoing one version, disabled accounts, and what the desk adds to the audit log, in Chromium.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers, mailServer } from "../support/mail.mjs";
import { Agent } from "../support/pages.mjs";
import { Admin, account, PASSWORD } from "./support.mjs";

const CENTER = `
[unit.shop]
title = "Shop"
[queue.desk]
unit = "shop"
pull = true
[service.support]
unit = "shop"
queue = "desk"
async = true
inbox = true
timers = { absent_after = "1s", leave_after = "2s" }
${account("ann", "admin")}${account("bob", "agent")}`;

async function post(url, body, headers = {}) {
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify(body),
  });
  assert.ok(response.ok, `${url}: ${response.status}`);
  return response.json();
}

test("one version is undone, and a disabled account stays disabled", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const ann = await Admin.open(await person(), node.staff, "ann");
  const { page } = ann;
  const dialog = page.getByRole("dialog");
  await ann.edit("Services", "support");
  await ann.field("Greeting").fill("A mistake");
  await ann.apply(2);
  await ann.edit("Agents", "bob");
  await ann.field("Disabled").check();
  await ann.apply(3);
  await page.getByText("This account is disabled, and cannot sign in.").waitFor();
  await ann.press("Account access");
  await dialog.getByText("The account is disabled").waitFor();
  await look(page, "admin-disabled");

  await page.goto(`${node.staff}/admin?page=versions&version=2`);
  await ann.press("Undo only version 2");
  await dialog.getByText("Greeting: no longer set").waitFor();
  await look(page, "admin-undo");
  await ann.press("Apply changes");
  await page.getByRole("heading", { level: 1, name: "Version 4" }).waitFor();
  await page.goto(`${node.staff}/admin?page=versions&version=1`);
  await ann.press("Roll back to version 1");
  await dialog.getByText(/is not restored, because/).waitFor();
  await look(page, "admin-withheld");
  await page.keyboard.press("Escape");

  await ann.edit("Services", "support");
  await ann.field("Greeting").fill("Welcome");
  await ann.apply(5);
  await page.goto(`${node.staff}/admin?page=versions&version=4`);
  await ann.press("Undo only version 4");
  await dialog.getByText(/conflicts with a later change/).waitFor();
  await look(page, "admin-undo-conflict");
  await page.keyboard.press("Escape");
  await ann.go("Agents");
  await expect(page.getByRole("row", { name: /bob/ })).toContainText("disabled");
  await look(page, "admin-disabled-list");
});

test("an agent's page does not ask for the contact of an email that they started", async ({ startNode, person }) => {
  const { table, env, stop } = await mailboxServers(test, BINARY);
  const node = await startNode(CENTER.replace("service.support", "service.mail") + table, env);
  const { token } = await post(`${node.staff}/v1/sign-in`, { agent: "bob", password: PASSWORD });
  const email = { channel: "help", to: "cora@customer.test", subject: "Your parcel", text: "It is late." };
  await post(`${node.staff}/v1/sessions`, email, { authorization: `Bearer ${token}` });
  const page = await person();
  const history = page.waitForResponse(/\/v1\/records\?.*contact_id=/);
  await new Agent(page, "bob").signIn(`${node.staff}/`, "bob", PASSWORD, { ready: false });
  await Promise.all([history, page.getByText("cora@customer.test").first().click()]);
  assert.deepEqual(await rejections(node), []);
  await stop();
});

test("a reply opens the contact in an agent's page only if it proves the identifier", async ({ startNode, person }) => {
  const [{ table, env, deliver, stop }, { url, emails }] = await Promise.all([mailboxServers(test, BINARY), mailServer()]);
  const channel = table.replace(/^smtp = .*/m, `smtp = "${url}"`).replace(/^send_delay = .*/m, `send_delay = "0s"`);
  const node = await startNode(CENTER.replace("service.support", "service.mail") + channel, env);
  const { token } = await post(`${node.staff}/v1/sign-in`, { agent: "bob", password: PASSWORD });
  const page = await person();
  await new Agent(page, "bob").signIn(`${node.staff}/`, "bob", PASSWORD, { ready: false });
  for (const [name, contact] of [
    ["max", { email: "vera@customer.test" }],
    ["cora", {}],
  ]) {
    const to = `${name}@customer.test`;
    const email = { channel: "help", to, contact, subject: `Parcel of ${name}`, text: "It is late." };
    await post(`${node.staff}/v1/sessions`, email, { authorization: `Bearer ${token}` });
    await page.getByText(email.subject).first().click();
    const sent = () => emails.find(({ subject }) => subject === email.subject);
    await expect.poll(sent).toBeTruthy();
    const headers = `From: ${to}\nTo: help@shop.test\nSubject: Re: ${email.subject}\nIn-Reply-To: ${sent().messageId}`;
    deliver(`Authentication-Results: mx.shop.test; dmarc=pass header.from=customer.test\n${headers}\n\nThis is ${name}.`);
    await page.locator(".email-card.received", { hasText: `This is ${name}.` }).waitFor();
  }
  await page.locator(".contact-profile[data-contact]").waitFor();
  assert.deepEqual(await rejections(node), []);
  await stop();
});

test("an agent's page does not ask for a contact that they may not open", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const { session, token } = await post(`${node.public}/v1/sessions`, { service: "support", nick: "Cora" });
  const message = { id: "m1", text: "Where is my parcel?" };
  await post(`${node.public}/v1/sessions/${session}/messages`, message, { authorization: `Bearer ${token}` });
  const page = await person();
  const bob = new Agent(page, "bob");
  await bob.signIn(`${node.staff}/`, "bob", PASSWORD, { ready: false });
  await bob.view("Team");
  // The list shows the text once the customer has left, and the conversation is in the inbox.
  const row = page.getByText(message.text).first();
  await row.waitFor();
  await Promise.all([page.waitForResponse(/\/v1\/records\?.*contact_id=/), row.click()]);
  assert.deepEqual(await rejections(node), []);
});

async function rejections(node) {
  const admin = await post(`${node.staff}/v1/sign-in`, { agent: "ann", password: PASSWORD });
  const audit = await fetch(`${node.staff}/v1/admin/audit`, { headers: { authorization: `Bearer ${admin.token}` } });
  return (await audit.json()).entries.filter(({ outcome }) => outcome === "rejected");
}
