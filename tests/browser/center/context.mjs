// What the desk shows and offers beside a conversation: orders, the language, the reference and Snooze.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { SECRET, serve } from "../flows/outside.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { KEY, sign } from "../support/identity.mjs";
import { DeskUser, PASSWORD_HASH } from "./setup.mjs";

const ORDERS = [
  {
    order: "1002",
    date: "2027-01-04",
    status: "shipped",
    total: "€89.00",
    tracking: "https://parcels.example/track/00340434161094042557",
    items: [
      { item: "Reading lamp", quantity: 2 },
      { item: "Spare shade", quantity: 1 },
    ],
  },
  { order: "1001", date: "2026-11-23", status: "delivered", total: "€34.50", invoice: "http://shop.example/1001" },
];

const agent = (nick) =>
  `[agent.${nick.toLowerCase()}]\nnick = "${nick}"\nunits = ["shop"]\nroles = ["agent"]\nqueues = ["desk"]\ncapacity = 3\n${PASSWORD_HASH}\n`;

/** Starts a node and its shop. `shop.calls` has the arguments of each lookup. */
async function open(startNode) {
  const shop = { calls: [], response: { orders: ORDERS } };
  const url = await serve((call) => (call.action ? shop.calls.push(call.arguments) && shop.response : 200));
  const node = await startNode(`
[service_defaults]
inbox = true
ask_rating = false
[unit.shop]
title = "Shop"
[queue.desk]
unit = "shop"
[service.support]
unit = "shop"
queue = "desk"
identity_key = "${KEY}"
[service.messages]
unit = "shop"
queue = "desk"
identity_key = "${KEY}"
async = true
timers = { absent_after = "1s", leave_after = "2s" }
[webhook.shop]
url = "${url}"
secret = "${SECRET}"
[action.orders]
title = "Orders"
description = "Lists the customer's orders."
webhook = "shop"
units = ["shop"]
effect = "read"
bind = { customer = "identity" }
${agent("Ann")}${agent("Ben")}`);
  return { node, shop };
}

/** The customer writes and goes, so that the conversation enters the inbox. */
const leaveMessage = (node, nick, text, more) =>
  Object.assign(new Caller(), { node }).ask("POST", "", { service: "messages", nick, text, ...more });

async function visit(user, nick) {
  await user.view("Open");
  await user.open(nick);
}

test("the order card loads once for two desks, and only for a verified customer", async ({ startNode, person }) => {
  const { node, shop } = await open(startNode);
  await leaveMessage(node, "Cora", "Where is my lamp?", { identity: sign("cora") });
  await leaveMessage(node, "Max", "Where is my order?");
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const ben = await DeskUser.arrive(await person(), node, "ben");
  const card = ann.section("Orders");
  await visit(ann, "Max");
  await expect(card).toContainText("Available once the customer is verified.");

  // Ben's desk asks first, but its request arrives after Ann's lookup has ended.
  const isRun = (request) => request.url().endsWith("/actions") && request.method() === "POST";
  await ben.page.route(/\/actions$/, async (route) => {
    if (isRun(route.request())) await card.getByRole("table").first().waitFor();
    await route.fallback();
  });
  const asked = ben.page.waitForRequest(isRun);
  await visit(ben, "Cora");
  await asked;
  await ann.open("Cora");
  assert.equal((await (await asked).response()).status(), 200);
  await ben.page.unrouteAll();
  await expect(ben.section("Orders").getByRole("status")).toContainText("As of");
  await expect(card.getByRole("row", { name: "1002 2027-01-04 shipped €89.00" })).toBeVisible();
  await expect(card.getByRole("cell", { name: "Reading lamp", exact: true })).toBeVisible();
  await expect(card.getByRole("link")).toHaveText(["parcels.example"]);
  await expect(ann.page.locator(".about .reference")).toHaveText(/^\d\w{3}-\w{4}$/);
  await look(ann.page, "context-orders");
  await ann.reload();
  await expect(card).toContainText("shipped");
  assert.deepEqual(shop.calls, [{ customer: "cora" }]);
  await ann.view("Mine");
  await ann.page.getByText("Nothing is assigned to you").waitFor();

  shop.response = 404;
  await ben.button("Refresh").click();
  await expect(ben.section("Orders")).toHaveText("OrdersRefreshFailed (the other system rejected it)");
  shop.response = { orders: [{ order: "1002", status: "delivered" }] };
  await ben.button("Refresh").click();
  await expect(ben.section("Orders").getByRole("row")).toHaveText(["OrderStatus", "1002delivered"]);
  assert.deepEqual([shop.calls.length, ...ann.errors, ...ben.errors], [3]);
});

test("the language is detected, and an agent's choice overrides it for everyone", async ({ startNode, person }) => {
  const { node } = await open(startNode);
  const question = "Guten Tag, meine Bestellung ist leider noch immer nicht angekommen. Können Sie bitte nachsehen, wo sie ist?";
  await leaveMessage(node, "Jonas", question, { data: { "customer.language": "en", "customer.language_guess": "en" } });
  const [ann, ben] = [await DeskUser.arrive(await person(), node, "ann"), await DeskUser.arrive(await person(), node, "ben")];
  const picker = (user) => user.side().getByRole("combobox", { name: "Language" });
  await visit(ann, "Jonas");
  await visit(ben, "Jonas");
  await expect(picker(ann).locator(":checked")).toHaveText("German (automatic)");
  await picker(ann).selectOption("de");
  await expect(picker(ben)).toHaveValue("de");
  await picker(ann).selectOption("French");
  await expect(picker(ben)).toHaveValue("fr");
  await picker(ben).selectOption("German (automatic)");
  await expect(picker(ann).locator(":checked")).toHaveText("German (automatic)");
  assert.deepEqual([...ann.errors, ...ben.errors], []);
});

test("a live chat can be snoozed if a later reply reaches its customer", async ({ startNode, person }) => {
  const { node } = await open(startNode);
  const ann = await DeskUser.arrive(await person(), node, "ann");
  await ann.setReady(true);
  await Caller.come(node, "Max", "Hello");
  await ann.accept();
  const cora = await Caller.come(node, "Cora", "Is the lamp in stock?", { identity: sign("cora") });
  await ann.accept();
  await ann.open("Cora");
  await ann.button("Snooze").waitFor();
  await ann.open("Max");
  await expect(ann.button("Snooze")).toBeHidden();
  await ann.open("Cora");
  await ann.write("I will ask the warehouse.");
  await look(ann.page, "context-live");
  await ann.button("Send and snooze").click();
  await ann
    .panel()
    .getByText(/^Snoozed until/)
    .last()
    .waitFor();
  await ann.view("Snoozed");
  await ann.open("Cora");
  await look(ann.page, "context-snoozed");
  await cora.say("Any news?");
  await ann.view("Mine");
  await ann.open("Cora");
  await ann.say("It is in stock.");
  await expect.poll(() => cora.texts()).toEqual(expect.arrayContaining(["I will ask the warehouse.", "It is in stock."]));
  assert.deepEqual(ann.errors, []);
});
