// Lists that are longer than a page, bulk actions on them, and the monitor's and reports' figures for the inbox.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { DeskUser } from "./setup.mjs";

const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const CENTER = `${DEMO}
[tag.outage]
[service.care]
unit = "demo"
queue = "support"
async = true
inbox = true
timers = { absent_after = "1s", leave_after = "2s" }
[rule.outage]
when = "message"
words = ["outage"]
add_tags = ["outage"]
assign = ["ann"]
[rule.doubt]
when = "message"
words = ["no outage"]
set = { "staff.topic" = "outage", "staff.level" = "1", "staff.doubt" = "yes" }
[rule.share]
when = "entered"
assign = ["ann"]
`;
const COUNT = 55;

async function post(node, path, body, token) {
  const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
  const response = await fetch(`${node.public}/v1/sessions${path}`, { method: "POST", headers, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

async function listed(api, query, cursor = "") {
  const page = await api.call("GET", `inbox?${query}&limit=50${cursor && `&cursor=${cursor}`}`);
  return page.cursor ? [...page.entries, ...(await listed(api, query, page.cursor))] : page.entries;
}

/** Customers whom a rule has tagged and given to Ann, oldest first. */
async function backlog(node, api, count) {
  const customers = [];
  for (let number = 1; number <= count; number += 1)
    customers.push(await post(node, "", { service: "care", nick: `Guest ${number}`, text: "Is there an outage?" }));
  await expect.poll(() => listed(api, "view=open&agent=ann"), { timeout: 30_000 }).toHaveLength(count);
  return customers;
}

async function selectAll(user) {
  await user.page.locator(".entries").getByRole("checkbox").first().check();
  await user.button("Select all").click();
}

test("sorting, Select all and Undo cover every page", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const api = await Staff.signIn(node, "sue");
  const customers = await backlog(node, api, COUNT);
  // The newest conversations, on the server's second page, are left with the longest waits.
  for (const { session, token } of customers.slice(0, -3)) {
    await api.call("POST", `sessions/${session}/messages`, { text: "It is repaired." });
    await post(node, `/${session}/messages`, { id: "again", text: "Mine is still down." }, token);
  }
  await api.call("POST", `sessions/${customers[0].session}/park`, { workbin: "agent:ann" });
  const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
  const { page } = sue;
  const [tools, results] = [page.locator(".list-tools"), page.locator(".bulk-results")];

  await page.goto(`${node.staff}/?view=open&agent=ann`);
  await expect.soft(page.locator(".entries .name > b").first()).toHaveText(`Guest ${COUNT - 2}`);
  await selectAll(sue);
  await expect.soft(tools).toContainText(`${COUNT} selected`);
  await look(page, "lists-selected");
  await sue.button("Assign", tools).click();
  await sue.dialog().getByRole("combobox").fill("Ben");
  await page.keyboard.press("Enter");
  await sue.dialog().getByRole("button", { name: "Assign" }).click();
  await results.getByText(/succeeded/).waitFor();
  await expect.soft.poll(() => listed(api, "view=mine&agent=ann")).toHaveLength(0);
  const snoozed = await api.call("GET", `inbox/${customers[0].session}`);
  expect.soft([snoozed.status, snoozed.agent]).toEqual(["parked", "ben"]);
  await api.call("POST", `sessions/${customers[0].session}/transfer`, { agent: "ben" });

  await page.goto(`${node.staff}/?view=open`);
  await selectAll(sue);
  await sue.button("Spam", tools).click();
  await results.getByText(/succeeded/).waitFor();
  const first = `sessions/${customers[1].session}`;
  await until("one of the first has closed", 20_000, async () => (await api.call("GET", first)).state !== "online");
  await sue.button("Undo", results).click();
  await expect(results).toContainText(`${COUNT} of ${COUNT} succeeded`);
  await expect.poll(() => listed(api, "view=open&agent=ben")).toHaveLength(COUNT);
});

test("a rule does not repeat what an agent has corrected", async ({ startNode }) => {
  const node = await startNode(CENTER);
  const api = await Staff.signIn(node, "ann");
  const [{ session, token }] = await backlog(node, api, 1);
  await api.call("POST", `sessions/${session}/tags`, { remove: ["outage"] });
  await api.call("POST", `sessions/${session}/data`, { set: { "staff.topic": "billing", "staff.level": "2" } });
  await api.call("POST", `sessions/${session}/data`, { remove: ["staff.level"] });
  await api.call("POST", `sessions/${session}/transfer`, { queue: "support" });
  await post(node, `/${session}/messages`, { id: "again", text: "So it is no outage?" }, token);
  const { tags, agent, preview } = await api.call("GET", `inbox/${session}`);
  assert.deepEqual([tags, agent, preview.text], [[], null, "So it is no outage?"]);
  const { events } = await api.call("GET", `sessions/${session}/events`);
  assert.deepEqual(events.findLast(({ type }) => type === "data").set, { "staff.doubt": "yes" });
});

test("the monitor and the reports count open conversations of the inbox", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const [api, ann] = await Promise.all(["sue", "ann"].map((name) => Staff.signIn(node, name)));
  const [{ session }] = await backlog(node, api, 4);
  await ann.call("POST", `sessions/${session}/messages`, { text: "It is repaired." });
  const today = new Date().toISOString().slice(0, 10);
  const report = `statistics?from=${today}&to=${today}&metrics=received,inbox_replies`;
  await expect
    .poll(async () => (await api.call("GET", report)).total.metrics, { timeout: 90_000 })
    .toEqual({ received: 4, inbox_replies: 1 });
  await DeskUser.arrive(await person(), node, "ann");
  const { page } = await DeskUser.arrive(await person(LAPTOP), node, "sue");

  await page.goto(`${node.staff}/watch`);
  await expect.soft(page.locator(".queues tr", { hasText: "Support" }).locator("td").first()).toHaveText("3");
  await expect.soft(page.locator(".agents")).toContainText("Waiting in the inbox: 3 · Replies today: 1");
  await look(page, "lists-monitor");
  for (const [tab, id] of Object.entries({ queues: "support", tags: "outage" })) {
    await page.goto(`${node.staff}/reports?tab=${tab}&from=${today}&to=${today}`);
    await expect.soft(page.locator(`tr[data-id="${id}"] [data-metric="received"]`)).toHaveText("4");
    await look(page, `lists-${tab}`);
  }
});
