// The demo's inbox, and its figures in the reports and on the board.

import { expect } from "@playwright/test";
import { test } from "../support/fixtures.mjs";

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
  expect(await sue("/v1/board")).toMatchObject({ open: [], waiting: [] });

  const page = await person({ width: 1366, height: 768 });
  const shows = (address, cells) =>
    expect(async () => {
      await page.goto(node.staff + address);
      const email = page.getByRole("region", { name: "Inbox" }).getByRole("row", { name: "Email" });
      await expect(email.getByRole("cell")).toHaveText(cells, { timeout: 3000 });
    }).toPass({ timeout: 30_000 });
  await page.goto(`${node.staff}/reports`);
  await page.locator("input[autocomplete=username]").fill("sue");
  await page.locator("input[type=password]").fill("holdfast-demo");
  await page.keyboard.press("Enter");
  await page.locator(".report-body").waitFor();
  await shows("/reports", ["5", "3", "3", "75.0%", "1", "41:20 min"]);

  await node.kill();
  await node.start();
  const hannah = (await rows("mine")).find(({ subject }) => subject === "Wrong items in order 48213");
  expect(hannah.inbox.unread).toBe(true);
  const { seq } = await ann(`/v1/sessions/${hannah.session}/messages`, { text: "It will arrive on Thursday." });
  const later = async () => JSON.stringify(await ann(`/v1/sessions/${hannah.session}/events?from=${seq}`));
  await expect.poll(later).toContain('"sent"');
  await shows("/watch", ["5", "3", /%/]);
});
