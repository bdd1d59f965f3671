// A customer rates a conversation from the links in an email.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { mailServer } from "../support/mail.mjs";

const PUBLIC_URL = "https://chat.example.com";
const tables = (smtp) => `
[service.rated]
title = "Northwind Wool"
unit = "demo"
queue = "support"
async = true
inbox = true
resume_email = true
ask_rating = true
timers.absent_after = "1s"
[mail]
smtp = "${smtp}"
from = "chat@example.com"
[messaging]
public_url = "${PUBLIC_URL}"
`;

async function call(url, token, body) {
  const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(url, { method: body ? "POST" : "GET", headers, body: JSON.stringify(body) });
  assert.ok(response.ok, url);
  return response.json();
}

test("only the button of the rating page stores a rating", async ({ startNode, person }) => {
  const { url, emails } = await mailServer();
  const demo = await readFile(path.join(import.meta.dirname, "../../../config/demo.toml"), "utf8");
  const node = await startNode(demo.replace("[queue.support]", "[queue.support]\npull = true") + tables(url));
  const { token } = await call(`${node.staff}/v1/sign-in`, "", { agent: "ann", password: "holdfast-demo", device: "test" });
  const question = { service: "rated", text: "Where is it?", contact: { email: "cora@example.com" } };
  const { session } = await call(`${node.public}/v1/sessions`, "", question);
  const staff = (route, body) => call(`${node.staff}/v1/sessions/${session}${route}`, token, body);
  await staff("/pull", {});
  await staff("/messages", { text: "It has shipped." });
  await expect.poll(() => emails.length).toBe(1);
  await staff("/messages", { text: "It arrives today." });
  await staff("/conclude", {});
  await expect.poll(() => emails.length).toBe(2);
  const links = emails[1].text.match(/https:\S+&score=\d/g).map((link) => link.replace(PUBLIC_URL, node.public));
  assert.equal(links.length, 5);

  const page = await person({ width: 390, height: 700 });
  const open = async (link) => {
    await page.goto("about:blank");
    await Promise.all([page.waitForResponse(/\/rating$/), page.goto(link)]);
  };
  const texts = async () => (await staff("/transcript")).events.filter((it) => it.type === "message").map((it) => it.text);
  const before = await texts();
  for (const [at, link] of links.entries()) {
    await open(link);
    await expect(page.getByRole("button", { pressed: true })).toHaveAccessibleName(`${at + 1} of 5 stars`);
    assert.doesNotMatch(page.url(), /rate=/);
  }
  await page.getByRole("button", { name: "4 of 5 stars" }).click();
  await page.getByLabel("Your comment").fill("Quick and kind");
  await look(page, "rating");
  assert.deepEqual(await texts(), before);

  await page.getByRole("button", { name: "Send" }).click();
  await page.getByText("Thank you for your rating.").waitFor();
  assert.deepEqual(await texts(), [...before, "4", "Quick and kind"]);
  await open(links[0]);
  await page.getByText("has already been rated").waitFor();
  await open(links[0].replace("rate=", "rate=A"));
  await page.getByText("This link is no longer valid").waitFor();
});
