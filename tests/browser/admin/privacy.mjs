// Redaction on the desk and in the history, and the Privacy page, in Chromium.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { Agent, Customer } from "../support/pages.mjs";
import { Admin, PASSWORD } from "./support.mjs";

const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const FORM = 'fields = [{ name = "name", label = { en = "Your name" } }, { name = "email", label = { en = "Email" } }]';
const CENTER = `${DEMO.replace("[service.support]", `[service.support]\nkeep = "730d"\n${FORM}`)}\n[privacy]\n`;

let node;

const button = (within, name) => within.getByRole("button", { name, exact: true });
const redactButton = (page, text) => button(page.locator(".entry", { hasText: text }), "Redact");
const openTab = (page, name) => page.locator(".privacy .switch").getByText(name, { exact: true }).click();

async function downloaded(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFile(await download.path());
}

async function redactOpen(kim, sue) {
  console.log("privacy: a selection is redacted on the desk, and the widget updates");
  const { page } = sue;
  const body = sue.log().locator(".text", { hasText: "hunter2" });
  await body.evaluate(({ firstChild: text }) => getSelection().setBaseAndExtent(text, 10, text, 17));
  await body.hover();
  await redactButton(page, "hunter2").click();
  await page.getByRole("dialog").getByText("😀😀 pass ******* ok").waitFor();
  await look(page, "privacy-redact");
  await button(page, "Redact selection").click();
  await Promise.all([kim, sue].map((person) => person.sees("😀😀 pass ******* ok")));
  await expect(page.locator("body")).not.toContainText("hunter2");

  console.log("privacy: by keyboard");
  await kim.say("My PIN 4711");
  await redactButton(page, "4711").press("Enter");
  await page.getByRole("dialog").waitFor();
  for (const key of ["End", ...Array(4).fill("Shift+ArrowLeft"), "x", "Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await kim.sees("My PIN ****");
  await kim.say("Born in Bonn");
  await sue.sees("Born in Bonn");
}

/** A request to the staff API as Sue. */
async function api(method, path, body, more = {}) {
  const send = async (method, path, body, headers) => {
    const options = { method, body: JSON.stringify(body), headers: { "content-type": "application/json", ...headers } };
    const response = await fetch(`${node.staff}/v1/${path}`, options);
    assert.ok(response.ok, `${path}: ${await response.clone().text()}`);
    return response.json();
  };
  api.token ??= (await send("POST", "sign-in", { device: "api", agent: "sue", password: PASSWORD })).token;
  return send(method, path, body, { authorization: `Bearer ${api.token}`, ...more });
}

async function redactOtherTexts(kim, { page }) {
  console.log("privacy: a link is redacted with its copy in userdata, and so is a consult's note");
  const session = `sessions/${(await api("GET", "records")).records[0].session}`;
  const url = "https://example.com/reset/opensesame";
  await api("POST", `${session}/notices`, { kind: "url", url });
  await api("POST", `${session}/data`, { set: { "customer.link": url, "customer.pet": "Rexford" } });
  await api("POST", `${session}/consults`, { queue: "support", mode: "consult", note: "Code swordfish" });
  await page.getByText("opensesame").nth(1).waitFor();
  for (const secret of ["opensesame", "swordfish"]) {
    await redactButton(page, secret).click();
    await button(page, "Redact whole text").click();
    for (const shown of [page, kim.page]) await shown.getByText(secret).first().waitFor({ state: "detached" });
  }
  await look(page, "privacy-other-texts");
}

async function showDuplicate({ page }) {
  console.log("privacy: the preview names a contact with the same address");
  const created = { identifiers: [{ kind: "customer", value: "C-1077" }], attributes: { name: "K. Twin" } };
  const { contact_id, version } = await api("POST", "contacts", created);
  const edit = { add_identifiers: [{ kind: "email", value: "kim@example.com" }] };
  await api("PATCH", `contacts/${contact_id}`, edit, { "if-match": String(version) });
  await page.reload();
  await page.getByRole("button", { name: /K\. Twin/ }).waitFor();
  await look(page, "privacy-duplicates");
}

async function redactArchived(sue) {
  console.log("privacy: a whole message is redacted in the history");
  const { page } = sue;
  await page.goto(`${node.staff}/?view=all`);
  await page.locator("a", { hasText: "Kim" }).first().click();
  await redactButton(page, "Bonn").click();
  await button(page, "Redact whole message").click();
  // The dialog previews the stars, and closes once the redaction is stored.
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await page.locator(".sheet").getByText("************", { exact: true }).waitFor();
  await page.reload();
  await page.locator(".sheet").getByText("************", { exact: true }).waitFor();
  await button(page, "Redact customer data").click();
  await look(page, "privacy-history");
  await page.getByRole("button", { name: /Rexford/ }).click();
  await button(page, "Redact whole text").click();
  await page.getByText("Rexford").first().waitFor({ state: "detached" });
}

async function holdAndExport(history) {
  console.log("privacy: a hold from the history blocks redaction");
  await button(history.locator(".record"), "Privacy").click();
  const [page] = await Promise.all([history.waitForEvent("popup"), button(history, "Hold").click()]);
  const admin = new Admin(page, "Sue's console");
  await page.getByLabel("Case reference").fill("<b>case 7");
  await admin.press("Place hold");
  await page.getByRole("cell", { name: "<b>case 7" }).waitFor();
  await look(page, "privacy-holds");
  await redactButton(history, "My PIN").click();
  await button(history, "Redact whole message").click();
  await history.getByText("A legal hold protects this data.").waitFor();
  await history.keyboard.press("Escape");

  console.log("privacy: retention and the access export");
  await openTab(page, "Retention");
  await page.getByRole("row", { name: /Conversations of Support.*730 days/ }).waitFor();
  await look(page, "privacy-retention");
  await openTab(page, "Access export");
  await page.getByLabel(/^Name, email/).fill("kim@example.com");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: /Kim/ }).click();
  await page.getByRole("cell", { name: "Unverified, on legal hold" }).waitFor();
  await look(page, "privacy-export");
  assert.ok((await downloaded(page, "Download ZIP file")).includes("transcript.html"));
  return admin;
}

async function erase(admin, history) {
  console.log("privacy: an erasure waits for the hold, and ends with a certificate");
  const { page } = admin;
  await openTab(page, "Erasure");
  await admin.press("Erase…");
  await page.getByLabel("Case reference").fill("request 9");
  assert.ok(await button(page, "Erase permanently").isDisabled());
  await page.getByLabel(/^To confirm/).fill("1");
  await look(page, "privacy-confirm");
  await admin.press("Erase permanently");
  await page.getByText("Waiting for a legal hold").waitFor();
  await openTab(page, "Legal holds");
  await admin.press("Release");
  await admin.press("Release hold");
  await page.getByText("There are no legal holds.").waitFor();
  await openTab(page, "Erasure");
  await page.getByText("Complete", { exact: true }).waitFor();
  await admin.press("Certificate");
  await page
    .getByRole("dialog")
    .getByText(/^Conversations: \d+, messages and events: \d+/)
    .waitFor();
  await look(page, "privacy-certificate");
  await page.emulateMedia({ media: "print" });
  assert.ok((await page.getByText("What erasure does not remove").isVisible()) && (await page.locator(".admin-nav").isHidden()));
  await page.emulateMedia({ media: "screen" });
  assert.match(JSON.parse(await downloaded(page, "Download the signed file")).certificate, /^eyJ/);
  await admin.press("Close");
  assert.match(String(await downloaded(page, "Public key")), /BEGIN PUBLIC KEY/);
  await look(page, "privacy-erasure");
  await page.setViewportSize({ width: 390, height: 800 });
  await look(page, "privacy-narrow");
  await history.reload();
  await history.getByText("This conversation was erased.").waitFor();
}

async function story(person) {
  const [kim, sue] = [new Customer(await person(), "Kim"), new Agent(await person(), "Sue")];
  await sue.signIn(node.staff, "sue", PASSWORD);
  await kim.page.goto(`${node.public}/chat?service=support`);
  await kim.page.getByLabel("Your name").fill("Kim");
  await kim.page.getByLabel("Email").fill("kim@example.com");
  await kim.page.getByLabel("Your question").fill("😀😀 pass hunter2 ok");
  await button(kim.page, "Start chat").click();
  await sue.accept();
  await redactOpen(kim, sue);
  await redactOtherTexts(kim, sue);
  await kim.end();
  await sue.phase("wrap-up");
  await sue
    .panel()
    .locator("form.conclude")
    .getByRole("button", { name: /^Complete/ })
    .click();
  await sue.phase("done");
  await redactArchived(sue);
  const admin = await holdAndExport(sue.page);
  await showDuplicate(admin);
  await erase(admin, sue.page);
  assert.deepEqual([...kim.errors, ...sue.errors, ...admin.errors], []);
}

test("redaction and the Privacy page", async ({ startNode, person }) => {
  node = await startNode(CENTER);
  await story(person);
});
