// The widget's home: the article search, and a signed-in customer's earlier chats.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { Staff } from "./screenshots/shop.mjs";
import { look } from "./support/browser.mjs";
import { test } from "./support/fixtures.mjs";
import { KEY, sign } from "./support/identity.mjs";

const DEMO = await readFile(new URL("../../config/demo.toml", import.meta.url), "utf8");
const ARTICLES = await readFile(new URL("../../config/demo-articles.jsonl", import.meta.url));
const SIGNED = `unit = "demo", queue = "support", identity_key = "${KEY}", resume_by_identity = true, async = true`;
const CENTER = `${DEMO}
[service]
help = { title = "Kitchen & Co.", ${SIGNED}, answer_bot = true, fields = [{ name = "email", label = "Email" }] }
account = { ${SIGNED} }`;
const PHONE = { width: 390, height: 780 };

const button = (page, name) => page.getByRole("button", { name });

async function post(node, path, body, token) {
  const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
  return (await fetch(`${node.public}/v1/sessions${path}`, { method: "POST", headers, body: JSON.stringify(body) })).json();
}

/** Closed chats from another device. */
async function chatted(node, service, ...texts) {
  const customer = { service, identity: sign("alice") };
  for (const text of texts) {
    const { session, token } = await post(node, "", { ...customer, text });
    await post(node, `/${session}/close`, {}, token);
  }
  await expect.poll(async () => (await post(node, "/earlier", customer)).chats).toHaveLength(texts.length);
}

/** Opens the widget as an app does, and returns a function that signs a customer in. */
async function openInApp(node, page, service) {
  await page.addInitScript(() => {
    window.HoldfastHost = { postMessage: () => (window.isReady = true) };
  });
  await page.goto(`${node.public}/chat?service=${service}`);
  await page.waitForFunction(() => window.isReady);
  const send = (message) => page.evaluate((message) => postMessage(message, location.origin), message);
  await send({ holdfast: "shown", on: true });
  return (name) => send({ holdfast: "identify", known: { token: sign(name), name } });
}

test("a customer searches the articles, and then asks the same question", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const files = [{ name: "articles.jsonl", content: ARTICLES.toString("base64") }];
  await (await Staff.signIn(node, "sue")).call("POST", "knowledge/import", { files }, { "If-Match": "*" });
  await chatted(node, "help", "Do you ship to Norway?", "The lid of my casserole arrived with a crack. Can I get a new one?");
  const page = await person(PHONE);
  const signIn = await openInApp(node, page, "help");
  const search = page.getByLabel("Search for an answer");
  await expect(search).toBeVisible();
  await expect(page.getByLabel("Your question")).toBeHidden();
  await signIn("alice");
  await expect(page.locator("#chats .entry")).toHaveCount(2);
  await look(page, "widget-home");

  await search.fill("goodwill");
  await expect(page.locator("#articles")).toContainText("No article found");
  await page.route("**/articles?*", (route) => route.abort(), { times: 1 });
  await search.fill("return");
  await expect(page.locator("#articles")).toContainText("Search is not available");
  await search.fill("How do I return a pan?");
  await page.getByText("Returning an item", { exact: true }).click();
  await expect(page.locator("details[open] strong").first()).toHaveText("30 days");
  await look(page, "widget-articles");

  await button(page, "Send us a message").click();
  await expect(page.getByLabel("Your question")).toBeFocused();
  await expect(page.getByLabel("Your question")).toHaveValue("How do I return a pan?");
  await expect(page.getByLabel("Email")).toBeVisible();
  await expect(page.getByLabel("Your name")).toHaveCount(0);
  await look(page, "widget-home-form");
  await button(page, "Back").click();
  await expect(search).toHaveValue("How do I return a pan?");
  await button(page, "Send us a message").click();
  const [created] = await Promise.all([page.waitForRequest("**/v1/sessions"), button(page, "Start chat").click()]);
  assert.equal(created.postDataJSON().nick, "alice");
  await expect(page.locator("#log")).toContainText("How do I return a pan?");
  await expect(button(page, "Back")).toHaveCount(0);
});

test("only its customer sees an earlier chat, and can continue it", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  await chatted(node, "account", "Where is my <b>invoice</b>?", "Please change my address");
  const page = await person(PHONE);
  const signIn = await openInApp(node, page, "account");
  await expect(page.getByLabel("Your question")).toBeVisible();
  await signIn("alice");
  await expect(page.locator("#chats .entry")).toContainText(["Please change my address", "Where is my <b>invoice</b>?"]);
  await signIn("bob");
  await expect(page.getByLabel("Your question")).toBeVisible();
  await expect(page.locator("body")).not.toContainText("invoice");

  await signIn("alice");
  await button(page, "Please change my address").click();
  await expect(page.locator("#log")).toContainText("Please change my address");
  await look(page, "widget-earlier");
  await button(page, "Back").click();
  await button(page, "Where is my").click();
  await page.locator("#text").fill("It is still missing");
  await page.locator("#text").press("Enter");
  await expect(page.locator("#earlier")).toContainText("Where is my <b>invoice</b>?");
  await expect(page.locator("#log")).toContainText("It is still missing");
  await expect(button(page, "Back")).toHaveCount(0);
});
