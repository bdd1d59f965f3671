// Checks how messages are shown in Chromium: links, Markdown, authors, file links, the history list, and that
// the response picker and offers do not hide the agent's work.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { look } from "./support/browser.mjs";
import { Caller } from "./support/caller.mjs";
import { test } from "./support/fixtures.mjs";
import { until } from "./support/node.mjs";
import { Agent, Customer } from "./support/pages.mjs";

const PASSWORD = "holdfast-demo";
const QUESTION = "Is **this** covered (https://shop.example.com/p?id=7)?";
const ANSWER =
  "**Yes.**\n- Fill in [the form](https://shop.example.com/form)\n- ![photo](https://shop.example.com/a.png) <b>x</b>";

/** The same on every page: the customer's text is literal, and the agent's is formatted. */
async function checkFormatting(log) {
  await log.locator(".text strong").waitFor();
  assert.deepEqual(await log.locator(".text strong").allTextContents(), ["Yes."]);
  assert.deepEqual(await log.locator(".text li").allTextContents(), ["Fill in the form", "photo <b>x</b>"]);
  assert.equal(await log.locator(".text :is(img, b)").count(), 0);
  assert.ok((await log.locator(".text").allTextContents()).includes(QUESTION));
  assert.deepEqual(
    await log.locator(".text a").evaluateAll((links) => links.map((link) => `${link.target} ${link.href}`)),
    ["p?id=7", "form", "a.png"].map((page) => `_blank https://shop.example.com/${page}`),
  );
}

async function markdownAndLinks({ node, customer, agent }) {
  // The first request for the parser fails, as it would during a failover.
  await customer.page.route("**/assets/markdown.js", (route) => route.abort());
  await customer.begin(node.public, "Zoë", QUESTION);
  await agent.accept();
  await agent.say(ANSWER);
  await checkFormatting(customer.log());
  await checkFormatting(agent.log());
}

/** A link expires after five minutes, so a click must not reuse the one that loaded the picture. */
async function picturesOpenWithANewLink({ customer, agent }) {
  const { page } = customer;
  const loaded = new Set();
  page.context().on("request", (request) => request.resourceType() === "image" && loaded.add(request.url()));
  await agent.attach("label.png", "image/png", await page.screenshot({ clip: { x: 0, y: 0, width: 80, height: 60 } }));
  await customer.picture("label.png");
  const known = [...loaded];
  // Links contain their expiry time, so the test waits until the server issues a different one.
  await until("a click opens the picture with a new link", 10_000, async () => {
    const [tab] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("img", { name: "label.png" }).click()]);
    await tab.waitForURL(/\/v1\/files\//);
    const shown = await tab.evaluate(() => [document.images[0]?.naturalWidth, window.opener]);
    await tab.close();
    assert.deepEqual(shown, [80, null]);
    return !known.includes(tab.url());
  });
}

async function pickerLeavesTheLastMessageVisible({ customer, agent }) {
  await customer.say("When will it arrive?");
  await agent.sees("When will it arrive?");
  await agent.write("/");
  await agent.page.getByRole("listbox", { name: "Responses" }).getByRole("option").first().waitFor();
  const last = agent.log().getByText("When will it arrive?");
  await until("the last message is not covered", 5000, () =>
    last.evaluate((text) => {
      const { x, y, width, height } = text.getBoundingClientRect();
      return text.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    }),
  );
  await agent.box().fill("");
}

async function offersLeaveOpenChatsNearTheTop({ node, agent }) {
  for (const nick of ["Omar", "Priya", "Tom"]) await Caller.come(node, nick, `${nick} has a long question. `.repeat(8));
  await agent.page.locator(".offer").nth(2).waitFor();
  const { y } = await agent.page.locator(".line", { hasText: "Zoë" }).boundingBox();
  assert.ok(y < agent.page.viewportSize().height * 0.4, `the first open chat is at ${y} px`);
  await look(agent.page, "messages-offers");
  await agent.page.getByRole("button", { name: /^Accept .?Tom/ }).click();
  await agent.page.locator(".line", { hasText: "Tom" }).waitFor();
}

async function historyNamesCustomersAndAuthors({ node, agent, supervisor }) {
  await agent.open("Zoë");
  await agent.conclude("solved", "Covered");
  const { page } = supervisor;
  await supervisor.signIn(`${node.staff}/?view=all`, "sue", PASSWORD, { ready: false });
  // Omar came through the API with a nickname and no contact details.
  await page.locator(".hit", { hasText: "Omar has a long question." }).getByText("Omar", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Filter", exact: true }).click();
  await page.getByLabel("Exact email, phone or name").fill("Zoë");
  await page.keyboard.press("Enter");
  await until("only Zoë is listed", 5000, async () => (await page.locator(".hit").count()) === 1);
  await page.locator(".hit", { hasText: QUESTION }).click();
  const log = page.locator(".log");
  await checkFormatting(log);
  const authors = (await log.locator(".author:visible").allInnerTexts()).map((text) => text.replace(/\p{Cf}/gu, ""));
  // The automated message is the greeting. There is no survey, because Zoë's last question is unanswered.
  assert.deepEqual(authors.toSorted(), ["Ann · Agent", "Ann · Agent", "Automated message", "Zoë · Customer", "Zoë · Customer"]);
  await look(page, "messages-history");
}

async function csvExportHasOneByteOrderMark({ supervisor: { page } }) {
  await page.locator(".finder").getByRole("button", { name: "Export" }).click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.waitForRequest(/format=csv.*bom=true/),
    page.getByRole("button", { name: "All results as CSV" }).click(),
  ]);
  assert.match(await readFile(await download.path(), "utf8"), /^\ufeff[^\ufeff]+Zoë[^\ufeff]+$/);
}

async function responseSearchIgnoresAccents({ node, supervisor: { page } }) {
  await page.goto(`${node.staff}/responses`);
  await page.getByRole("button", { name: "New response" }).click();
  await page.getByLabel("Name").fill("shipping");
  await page.getByLabel("Text", { exact: true }).fill("Su envío sale hoy.");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await page.getByText("Agents can use it now").waitFor();
  await page.getByLabel("Search responses").fill("ENVIO");
  await until("only that response is listed", 5000, async () => (await page.locator(".entries li").count()) === 1);
}

const TESTS = [
  markdownAndLinks,
  picturesOpenWithANewLink,
  pickerLeavesTheLastMessageVisible,
  offersLeaveOpenChatsNearTheTop,
  historyNamesCustomersAndAuthors,
  csvExportHasOneByteOrderMark,
  responseSearchIgnoresAccents,
];

test("links, Markdown and history", async ({ startNode, person }) => {
  const node = await startNode();
  const customer = new Customer(await person(), "the customer");
  const agent = new Agent(await person(), "the agent");
  const supervisor = new Agent(await person(), "the supervisor");
  await agent.signIn(node.staff, "ann", PASSWORD);
  for (const check of TESTS) {
    await check({ node, customer, agent, supervisor });
    console.log(`messages: ok: ${check.name}`);
  }
  assert.deepEqual([...customer.errors, ...agent.errors, ...supervisor.errors], []);
});
