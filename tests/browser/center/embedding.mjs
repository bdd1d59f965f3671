// Holdfast inside other sites, in Chromium. A shop has the widget, and
// another desktop frames one conversation.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import http from "node:http";
import { look, PICTURES } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";

const TIMEOUT_MS = 30_000;
const SERVICE = 'unit = "demo"\nfields = [{ name = "email", label = "Email" }]';
const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const CENTER = `${DEMO}
[accounts]
share_sign_in = true
[queue.contracts]
unit = "demo"
[agent.eva]
nick = "Eva"
units = ["demo"]
roles = ["agent"]
queues = ["contracts"]
capacity = 6
${/^password_hash = ".*"/m.exec(DEMO)[0]}
[service.contracts]
${SERVICE}
queue = "contracts"
track_page = true
flow = "contracts"
[[flow.contracts]]
step = "topic"
ask = "What would you like to do?"
choices = ["Change my contract", "Cancel my contract"]
[[flow.contracts]]
step = "agent"
queue = "contracts"
[service.messages]
${SERVICE}
queue = "support"
async = true`;

let node;
let origin;

const site = http.createServer((request, response) => {
  const [, kind, name] = new URL(request.url, "http://site").pathname.split("/");
  const frame = `<iframe title="Chat" width="1200" height="760" src="${node.staff}/#session=${name}"></iframe>`;
  const widget = `<script src="${node.public}/chat.js" data-service="${name}" data-label="Ask us"></script>`;
  response.setHeader("Content-Type", "text/html; charset=utf-8");
  response.end(`<!doctype html><title>A site</title><h1>A site</h1>${kind === "crm" ? frame : widget}`);
});

/** Signs in, and returns a function that calls the staff API. */
async function staff(agent) {
  let token;
  const ask = async (route, body) => {
    const response = await fetch(node.staff + route, {
      headers: { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) },
      ...(body && { method: "POST", body: JSON.stringify(token ? { id: randomUUID(), ...body } : body) }),
    });
    assert.ok(response.ok, `${route}: ${response.status} ${await response.clone().text()}`);
    return response.json();
  };
  ({ token } = await ask("/v1/sign-in", { agent, password: "holdfast-demo", device: "host" }));
  return ask;
}

async function startChat(page, service, query = "") {
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(`${origin}/shop/${service}${query}`);
  await page.getByRole("button", { name: "Ask us" }).click();
  const chat = page.frameLocator('iframe[title="Ask us"]');
  await chat.getByLabel("Email").fill("kim@example.com");
  await chat.getByLabel("Your name").fill("Kim");
  await chat.getByLabel("Your question").fill("Hello");
  const created = page.waitForResponse((response) => response.url().endsWith("/v1/sessions"));
  await chat.getByRole("button", { name: "Start chat" }).click();
  return { chat, session: (await (await created).json()).session };
}

async function send(frame, text) {
  await frame.locator('textarea[name="text"]').fill(text);
  await frame.locator('textarea[name="text"]').press("Enter");
}

const TESTS = {
  async "the widget reports the page without its query, and only if the service asks"(person, sue) {
    const stored = async (session) => JSON.stringify(await sue(`/v1/sessions/${session}/events`));
    const page = await person();
    const { session } = await startChat(page, "contracts", "?token=secret#secret");
    await page.evaluate(() => history.pushState(null, "", "/shop/contracts/cart?token=secret"));
    await until("the new page is stored", TIMEOUT_MS, async () => (await stored(session)).includes("/cart"));
    assert.ok((await stored(session)).includes(`"${origin}/shop/contracts"`));
    assert.doesNotMatch(await stored(session), /secret/);
    assert.doesNotMatch(await stored((await startChat(page, "messages")).session), /customer\.page/);
  },

  async "a message after the close continues the thread"(person, sue) {
    const page = await person();
    const { chat, session } = await startChat(page, "messages");
    await sue(`/v1/sessions/${session}/close`, {});
    await chat.getByText("The chat has ended").waitFor();
    await page.screenshot({ path: `${PICTURES}/center-widget-closed.png` });
    await send(chat, "One more thing");
    const message = chat.locator("#log .message.mine[data-seq]", { hasText: "One more thing" });
    await message.waitFor();
    await page.reload();
    await message.waitFor();
    assert.equal(await chat.locator('textarea[name="text"]').inputValue(), "");
    assert.equal((await sue(`/v1/threads/${session}`)).records.length, 2);
  },

  async "a framed conversation shows its own offer and messages only"(person, sue) {
    const [mine, other] = [
      await Caller.come(node, "Leyla", "My parcel", { service: "sales" }),
      await Caller.come(node, "Omar", "My bill", { service: "sales" }),
    ];
    const page = await person();
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${origin}/crm/${mine.session}`);
    const frame = page.frameLocator("iframe");
    await frame.getByLabel("Name").fill("ann");
    await frame.getByLabel("Password").fill("holdfast-demo");
    await frame.getByRole("button", { name: "Sign in" }).click();
    await frame.getByText("appears here when it is offered").waitFor();
    await frame.locator('#line[data-state="connected"]').waitFor();
    await sue("/v1/agents/ann/state", { state: "ready" });
    await frame.locator(".offer", { hasText: "Leyla" }).waitFor();
    await page.screenshot({ path: `${PICTURES}/center-embedded-offer.png` });
    await frame.getByRole("button", { name: "Accept" }).click();
    await send(frame, "It arrives today");
    await until("the customer has the reply", TIMEOUT_MS, async () => (await mine.texts()).includes("It arrives today"));
    await frame.locator(".side").getByText("Leyla").first().waitFor();
    assert.equal(await frame.getByText("Omar").count(), 0);
    await page.screenshot({ path: `${PICTURES}/center-embedded.png` });

    await page.locator("iframe").evaluate((element, src) => (element.src = src), `${node.staff}/#session=${other.session}`);
    await frame.locator(".offer", { hasText: "Omar" }).waitFor();
    await page.setViewportSize({ width: 480, height: 700 });
    await page.goto(`${node.staff}/#session=${mine.session}`);
    await page.getByText("It arrives today").first().waitFor();
    await look(page, "center-embedded-narrow");
  },

  async "the widget shows the estimated wait"(person, sue) {
    // Two answers give the queue an estimate.
    await sue("/v1/agents/ann/state", { state: "not_ready" });
    const eva = await staff("eva");
    await eva("/v1/agents/me/state", { state: "ready" });
    for (const nick of ["One", "Two"]) {
      const caller = await Caller.come(node, nick, undefined, { service: "contracts" });
      await caller.say("Change my contract");
      const { session } = caller;
      const offered = async () => (await sue(`/v1/sessions/${session}/events`)).events.find(({ type }) => type === "offered");
      const { reservation } = await until(`${nick} is offered`, TIMEOUT_MS, offered);
      await eva(`/v1/offers/${reservation}/accept`, { session });
    }
    await eva("/v1/agents/me/state", { state: "not_ready" });
    const page = await person();
    const { chat } = await startChat(page, "contracts");
    await chat.getByRole("button", { name: "Change my contract" }).click();
    await chat.getByText(/Estimated wait: about .?1.? min/).waitFor();
    await page.screenshot({ path: `${PICTURES}/center-widget-estimate.png` });
  },
};

test("embedded pages", async ({ startNode, person }) => {
  await once(site.listen(0, "127.0.0.1"), "listening");
  origin = `http://127.0.0.1:${site.address().port}`;
  node = await startNode(CENTER, { HOLDFAST_LISTEN__STAFF__FRAME_ANCESTORS: origin });
  const sue = await staff("sue");
  for (const [name, check] of Object.entries(TESTS)) {
    console.log(`embedding: ${name}`);
    await check(person, sue);
  }
});
