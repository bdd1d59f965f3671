// The demo's inbox, and its figures in the reports and on the board.

import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { daysAgo } from "./sample.mjs";

async function signIn(node, agent) {
  const headers = { "Content-Type": "application/json" };
  const call = async (path, body) => {
    const response = await fetch(node.staff + path, { method: body ? "POST" : "GET", headers, body: JSON.stringify(body) });
    expect(response.ok, path).toBe(true);
    return response.json();
  };
  headers.Authorization = `Bearer ${(await call("/v1/sign-in", { agent, password: "holdfast-demo", device: "test" })).token}`;
  return call;
}

test("the demo opens on a morning that can be worked, and that reports judge by channel", async ({ startNode, person }) => {
  const node = await startNode(null, {}, ["--sample-inbox"]);
  const ann = await signIn(node, "ann");
  const rows = async (view) => (await ann(`/v1/inbox?view=${view}`)).entries;
  const names = (view) => expect.poll(async () => (await rows(view)).map(({ nick }) => nick.split(" ")[0]).sort());
  await names("mine").toEqual(["Hannah", "Mateo", "Priya", "Tom"]);
  await names("unattended").toEqual(["Amira", "Best", "Greta", "Jonas", "Lucy"]);
  await names("parked").toEqual(["Marie", "Oliver"]);
  const sue = await signIn(node, "sue");
  await expect.poll(() => sue("/v1/board")).toMatchObject({ open: [], waiting: [] });
  const report = () => sue(`/v1/statistics?from=${daysAgo(3)}&to=${daysAgo(-1)}&metrics=started,inbox_replies,inbox_late`);
  await expect.poll(report).toMatchObject({ total: { metrics: { started: 12, inbox_replies: 7, inbox_late: 1 } } });
  await expect.poll(() => sue("/v1/inbox/counts")).toMatchObject({ open: 9, unattended: 5 });

  const page = await person({ width: 1366, height: 768 });
  const cells = (card, row) => page.getByRole("region", { name: card }).getByRole("row", { name: row }).getByRole("cell");
  const tiles = page.locator(".report-tiles .value");
  await page.goto(`${node.staff}/reports`);
  await page.locator("input[autocomplete=username]").fill("sue");
  await page.locator("input[type=password]").fill("holdfast-demo");
  await page.keyboard.press("Enter");
  await page.locator(".report-body").waitFor();
  // Counted by hand from morning.txt: of the twelve customers, Mateo, Oliver, Marie and Sam have their answer.
  await expect(tiles).toHaveText(["12", "1", "29 min 30 s", "87.5%", "8", "–"]);
  await expect(page.locator(".report-tiles")).toContainText("Oldest wait: 5 h");
  await expect(cells("Channel performance", "Email")).toHaveText(["", "6", "0", "45 min", "75.0%", "5", /^5 h 1\d min$/, "–"]);
  await expect(cells("Where customers wait", "In the inbox")).toHaveText(["", "8"]);
  await look(page, "morning-overview");
  await page.getByRole("link", { name: "Agents" }).click();
  await expect(cells("Agent performance", "Ben").nth(5)).toHaveText("2");
  await expect(tiles).toHaveText(["12", "1", "29 min 30 s", "87.5%", "8", "–"]);
  await expect(cells("Agent performance", "Unassigned or bot")).toHaveText(["", "4", "0", "", "", "4", "", "", "0"]);
  await expect(cells("Agent performance", "Total").nth(4)).toHaveText("87.5%");

  await node.kill();
  await node.start();
  const hannah = (await rows("mine")).find(({ subject }) => subject === "Wrong items in order 48213");
  expect(hannah.inbox.unread).toBe(true);
  const { seq } = await ann(`/v1/sessions/${hannah.session}/messages`, { text: "It will arrive on Thursday." });
  const later = async () => JSON.stringify(await ann(`/v1/sessions/${hannah.session}/events?from=${seq}`));
  await expect.poll(later).toContain('"sent"');
  await expect.poll(report).toMatchObject({ total: { metrics: { inbox_replies: 8 } } });
  await page.goto(`${node.staff}/watch`);
  await expect(page.locator(".tile", { hasText: "Oldest wait" })).toHaveText(/5 h 1\d min\s*Email/);
  await expect(cells("Backlog", "WhatsApp")).toHaveText(["2", "0", /min/, /%|–/]);
  await look(page, "morning-monitor");
  await page.goto(`${node.staff}/watch/wall`);
  await page.getByText("Oldest wait").waitFor();
  await look(page, "morning-wallboard");
});
