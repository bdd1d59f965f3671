// Complete closes no unfinished work, and what fails afterward reaches staff.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { hold, LAPTOP, look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { freePorts } from "../support/node.mjs";
import { DeskUser } from "./setup.mjs";

const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const CENTER = `${DEMO}
[service.care]
unit = "demo"
queue = "support"
async = true
inbox = true
timers = { absent_after = "1s", leave_after = "2s" }
`;

async function call(node, path, token, body) {
  const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
  const method = body ? "POST" : "GET";
  const response = await fetch(`${node.public}/v1/sessions${path}`, { method, headers, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

test("Complete waits for a file on a slow link", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const { page } = ann;
  const { session, token } = await call(node, "", "", { service: "support", nick: "Cora", text: "Is there a manual?" });
  await ann.setReady(true);
  await ann.accept();
  let release;
  const link = new Promise((resolve) => (release = resolve));
  await page.route(/\/files\?/, (route) => link.then(() => route.continue()));
  const started = page.waitForRequest(/\/files\?/);
  await ann.attach("manual.txt", "text/plain", Buffer.from("Press the button."));
  await started;
  await page.locator(".own.complete").getByRole("button").first().click();
  await expect(page.getByText("as soon as your message and its files have been sent")).toBeVisible();
  await look(page, "closing-upload");
  release();
  await ann.phase("done");
  const { events } = await call(node, `/${session}/events`, token);
  const order = events.filter(({ type, kind }) => kind === "file" || type === "closed").map(({ type }) => type);
  assert.deepEqual(order, ["notice", "closed"]);
});

test("Complete gives up if a message on its way is rejected", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const page = await person(LAPTOP);
  let link = Promise.resolve();
  await page.routeWebSocket(/./, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((frame) => link.then(() => server.send(frame)));
  });
  const ann = await DeskUser.arrive(page, node, "ann");
  await call(node, "", "", { service: "support", nick: "Cora", text: "How do I pay?" });
  await ann.setReady(true);
  await ann.accept();
  let release;
  link = new Promise((resolve) => (release = resolve));
  await ann.say("Use the card 4111 1111 1111 1111.");
  await page.locator(".own.complete").getByRole("button").first().click();
  release();
  await page.getByText("Still open: a message or file was not sent").waitFor();
  await page.locator(".take-back").click();
  await expect(ann.box()).toHaveValue(/^Use the card/);
});

for (const [act, body] of Object.entries({ close: {}, transfer: { queue: "support" } })) {
  test(`a reply that a ${act} overtakes is shown as not sent`, async ({ startNode, person }) => {
    const node = await startNode(CENTER);
    const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
    const { session } = await call(node, "", "", { service: "support", nick: "Cora", text: "A label?" });
    await ann.setReady(true);
    await ann.accept();
    await ann.setReady(false);
    const release = await hold(ann.page, "**/messages");
    await ann.write("Here is your label.");
    await ann.attach("label.txt", "text/plain", Buffer.from("4711"));
    await (await Staff.signIn(node, "sue")).call("POST", `sessions/${session}/${act}`, body);
    release();
    await expect(ann.panel().locator(".unsent")).toContainText(/was not sent.*your label.*label.txt/s);
  });
}

for (const view of ["Open", "All"]) {
  test(`a bulk Complete in ${view} skips and names a customer who has written again`, async ({ startNode, person }) => {
    const node = await startNode(CENTER);
    const create = (nick) => call(node, "", "", { service: "care", nick, contact: { name: nick }, text: "Where is my parcel?" });
    const [cora] = [await create("Cora"), await create("Max")];
    const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
    const { page } = sue;
    await sue.view("Open");
    await expect(page.locator(".line", { hasText: "Where is my parcel?" })).toHaveCount(2, { timeout: 30_000 });
    if (view === "All") {
      await sue.view(view);
      await expect(page.locator(".finder .line")).toHaveCount(2);
    }
    for (const name of ["Cora", "Max"]) await page.getByRole("checkbox", { name }).check();
    await call(node, `/${cora.session}/messages`, cora.token, { id: "m2", text: "Cancel my order." });
    await sue.button("Complete", page.locator(".list-tools")).click();
    await sue.button("Complete", sue.dialog()).click();
    const results = page.locator(".bulk-results");
    await expect(results).toContainText("1 of 2 succeeded");
    await expect(results).toContainText(/Cora.*the customer has written again/s);
    await look(page, "closing-bulk");
  });
}

test("a delayed reply is listed, and a canceled forward returns to its source", async ({ startNode, person }) => {
  // Nothing listens there.
  const [port] = await freePorts(1);
  const channel = (name, delay) => `[channel.${name}]
kind = "email"
service = "care"
from = "${name}@shop.test"
imap = "imap://127.0.0.1:${port}?tls=none"
smtp = "smtp://127.0.0.1:${port}?tls=none"
imap_password = "secret"
since = "2020-01-01"
send_delay = "${delay}"
`;
  const node = await startNode(CENTER + channel("fast", "0s") + channel("slow", "60s"));
  const api = await Staff.signIn(node, "ann");
  const write = (channel, to, more) => api.call("POST", "sessions", { channel, to, subject: "Lid", text: "A new lid.", ...more });
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const { page } = ann;

  await test.step("the source says what woke it", async () => {
    const { session } = await call(node, "", "", { service: "care", nick: "Cora", text: "The lid is broken." });
    await ann.view("Open");
    await ann.open("Cora");
    await api.call("POST", `sessions/${session}/pull`, {});
    await api.call("POST", `sessions/${session}/park`, { due: new Date(Date.now() + 1500).toISOString() });
    await expect(ann.log()).toContainText("Open again: the snooze has ended");
    await ann.button("Forward by email").click();
    await ann.dialog().getByLabel("Channel").selectOption("slow");
    await ann.dialog().getByLabel("To", { exact: true }).fill("maker@customer.test");
    await ann.dialog().getByLabel("Subject").fill("Broken lid");
    await ann.dialog().getByRole("button", { name: "Send" }).click();
    await page.getByRole("link", { name: "Original conversation" }).waitFor();
    await api.call("POST", `sessions/${session}/park`, {});
    await ann.button("Cancel sending").first().click();
    await ann.open("Cora");
    await expect(ann.log()).toContainText("The forward did not reach its recipient");
    await expect(ann.row("maker")).toHaveCount(0);
    await look(page, "closing-forward");
  });

  await test.step("the reply that has not left is under Follow-up", async () => {
    const { session } = await write("fast", "max@customer.test", { nick: "Max" });
    await api.call("POST", `sessions/${session}/conclude`, {});
    await ann.view("Follow-up");
    await expect(ann.row("Max")).toContainText("Not delivered");
    await ann.open("Max");
    await expect(page.getByText("The reply has not been sent yet.")).toBeVisible();
    await look(page, "closing-delayed");
  });
});
