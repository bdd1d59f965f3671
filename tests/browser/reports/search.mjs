// Full-text search, its filters and the conversations behind a figure in the view All, in
// Chromium.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { DeskUser } from "../center/setup.mjs";
import { look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";

const KEY = `hk_${"7".repeat(64)}`;
const CENTER = `${await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8")}
[tag.damaged]
title = "Damaged"
[key.crm]
key_sha256 = "${createHash("sha256").update(KEY).digest("hex")}"
roles = ["supervisor"]
units = ["demo"]
`;
/** More rows than the timeline renders at first. */
const FILLERS = 130;

let node;

/** Calls the staff API with the key, and waits out its rate limit. */
async function api(where, body) {
  const headers = { Authorization: `Bearer ${KEY}`, "Content-Type": "application/json" };
  const request = body ? { method: "POST", headers, body: JSON.stringify(body) } : { headers };
  return until(where, 60_000, async () => {
    const response = await fetch(`${node.staff}/v1/${where}`, request);
    if ([429, 503].includes(response.status)) return null;
    assert.ok(response.ok, `${where}: ${response.status}`);
    return response.json();
  });
}

async function converse() {
  const nele = await Caller.come(node, "Nele", "Der Deckel „Steel lid 4B“ passt nicht auf die alte Mühle");
  const farid = await Caller.come(node, "Farid", "غطاء المطحنة (glass lid) مكسور، ماذا أفعل؟");
  const oskar = await Caller.come(node, "Oskar", "Is the <img src=x> lid sold without the grinder?");
  const priya = await Caller.come(node, "Priya", "Is my voucher still valid?");
  const leyla = await Caller.come(node, "Leyla", "The grinder came today, but the glass lid has a crack.", {
    contact: { name: "Leyla Demir", email: "leyla@example.com" },
  });
  const act = (name, body) => api(`sessions/${leyla.session}/${name}`, body);
  await act("data", { set: { "system.sample": "yes" } });
  for (let step = 1; step <= FILLERS; step += 1) await act("messages", { text: `Checking the order, step ${step}.` });
  await act("messages", { text: "Is a steel lid a valid replacement?", audience: "staff" });
  await act("messages", { text: "A **steel lid** leaves us this evening." });
  await act("tags", { add: ["damaged"] });
  for (const caller of [nele, farid, oskar, priya, leyla]) await caller.leave();
  await api("contacts/items", {
    identifiers: [{ kind: "email", value: "leyla@example.com" }],
    kind: "call",
    title: "Call about a delivery",
    text: "She asked when the new lid arrives. Promised a call back on Thursday.",
  });
  await until("everything is indexed", 60_000, async () => {
    const [records, items] = [await api("records?channel=web&state=closed"), await api("contacts/items")];
    return records.total === 5 && items.total === 1 && !records.complete_from;
  });
}

const highlighted = (page) => page.evaluate(() => [...(CSS.highlights.get("search-match") ?? [])].map(String));

async function search(page, text) {
  await page.getByRole("searchbox").fill(text);
  await page.keyboard.press("Enter");
}

async function findsAndStepsThroughMatches({ page, button }) {
  await search(page, 'lid"');
  await page.getByText("4 conversations, newest first").waitFor();
  assert.deepEqual(new Set(await page.locator(".hit mark").allInnerTexts()), new Set(["lid"]));
  await page.locator(".hit", { hasText: "<img src=x>" }).waitFor();
  await page.locator(".hit", { hasText: "Leyla" }).click();
  await page.getByText("Match 1 of 3").waitFor();
  const current = page.locator(".sheet .message[aria-current]");
  const isInView = (text) =>
    until(`${text} is in view`, 10_000, async () => {
      const box = await current.filter({ hasText: text }).boundingBox();
      return box.y > 0 && box.y + box.height < page.viewportSize().height;
    });
  await isInView("has a crack");
  await until("the words are highlighted", 10_000, async () => (await highlighted(page)).join() === "lid,lid,lid");
  await page.locator(".side").getByText("Sample data").waitFor();
  await look(page, "search-first-match");
  await button("Next match").click();
  await isInView("valid replacement");
  await button("Search tips").click();
  await page.getByText("This exact phrase").waitFor();
  await look(page, "search-tips");
  await page.keyboard.press("Escape");
  await button("Previous match").click();
  await isInView("has a crack");
}

async function filtersByTagChannelAndDeadline({ page, button }) {
  await button("Filter").click();
  await page.getByLabel("Tag", { exact: true }).selectOption("Damaged");
  await page.getByLabel("Channel", { exact: true }).selectOption("Web chat");
  await page.getByLabel("Missed deadline", { exact: true }).selectOption("None");
  await look(page, "search-filters");
  await button("Search", page.getByRole("form", { name: "Filter conversations" })).click();
  await page.getByText("1 conversation", { exact: true }).waitFor();
  await page.getByRole("button", { name: /Remove filter: Tag/ }).click();
  await page.getByText("4 conversations, newest first").waitFor();
  await search(page, "?!");
  await page.getByText("Enter at least one letter or digit").waitFor();
  await button("Clear filters").click();
}

async function findsOtherInteractions({ page, button }) {
  await search(page, "lid");
  await page.getByText("Other interactions").click();
  await page.locator(".hit", { hasText: "Call about a delivery" }).click();
  await page.locator(".sheet").getByText("Promised a call back").waitFor();
  await until("the word is highlighted", 10_000, async () => (await highlighted(page)).join() === "lid");
  await look(page, "search-items");
  await button("Contact").click();
  await page.getByRole("dialog").getByText("leyla@example.com").first().waitFor();
}

async function listsTheConversationsBehindAFigure({ page, button }) {
  const [from, to] = [-1, 1].map((days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10));
  const figure = `metric=messages&from=${from}&to=${to}&zone=UTC&channel=web`;
  await until(
    "the statistics are stored",
    60_000,
    async () => (await api(`statistics/conversations?${figure}`)).conversations.length === 5,
  );
  await page.goto(`${node.staff}/?view=all&${figure}&label=Messages`);
  await page.getByRole("heading", { name: "Messages" }).waitFor();
  await page.getByText("5 conversations, newest first").waitFor();
  await page.locator(".hit", { hasText: "Farid" }).click();
  await page.locator(".log").getByText("glass lid").waitFor();
  await look(page, "search-figure");
  await button("Search all").click();
  await page.getByRole("searchbox").waitFor();
}

async function explainsAReversedPeriod({ page }) {
  await page.goto(`${node.staff}/?view=all&q=refund&from=2026-12-26&to=2026-12-01`);
  await page.getByText("The end date is before the start date").waitFor();
  assert.equal(await page.locator(".count-line").textContent(), "");
  await page.goto(`${node.staff}/?view=all`);
}

async function explainsAnIncompleteOrMissingIndex({ page, button }) {
  // A real rebuild of five conversations ends before the page could show it, and all of them are counted.
  await page.route(
    /v1\/records\?q=/,
    async (route) => {
      const json = { ...(await (await route.fetch()).json()), complete_from: "2026-03-01T12:00:00.000Z" };
      // A full page keeps the end of the list, which would load the next one, out of view.
      json.records = Array.from({ length: 20 }, (_, row) => ({ ...json.records[0], session: String(row).padStart(32, "0") }));
      const isBounded = route.request().url().includes("exact_total=false");
      await route.fulfill({ json: { ...json, total: 12_345, total_is_minimum: isBounded, cursor: "0".repeat(48) } });
    },
    { times: 1 },
  );
  await search(page, "grinder");
  await page.getByText("At least 10,000 results, newest first").waitFor();
  await page.getByText("Older results may be missing").waitFor();
  await page.setViewportSize({ width: 360, height: 740 });
  await look(page, "search-incomplete-phone");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  await page.setViewportSize({ width: 1280, height: 860 });

  await node.kill();
  node.env.HOLDFAST_SEARCH__INDEX = "false";
  await node.start();
  await search(page, "lid");
  await page.getByText("Search is unavailable.").waitFor();
  await button("Retry").waitFor();
  await look(page, "search-unavailable");
  await search(page, "");
  await page.getByText("5 conversations, newest first").waitFor();
}

const TESTS = [
  findsAndStepsThroughMatches,
  filtersByTagChannelAndDeadline,
  findsOtherInteractions,
  listsTheConversationsBehindAFigure,
  explainsAReversedPeriod,
  explainsAnIncompleteOrMissingIndex,
];

async function story(person) {
  await converse();
  const sue = new DeskUser(await person(), "Sue");
  await sue.signIn(`${node.staff}/?view=all`, "sue", "holdfast-demo", { ready: false });
  for (const check of TESTS) {
    console.log(`search: ${check.name}`);
    await check({ page: sue.page, button: sue.button.bind(sue) });
  }
  assert.deepEqual(sue.errors, []);
}

test("search", async ({ startNode, person }) => {
  node = await startNode(CENTER);
  await story(person);
});
