// Follows docs/administration/first-contact-center.md from `holdfast init`, without editing a file.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import http from "node:http";
import path from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { ReportsPage } from "../reports/page.mjs";
import { look } from "../support/browser.mjs";
import { listen } from "../support/cluster.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Agent } from "../support/pages.mjs";
import { startSimulator } from "../support/simulator.mjs";
import { Admin, LAPTOP } from "./support.mjs";
import { assertStored, erasure, importAndRetention, menu, secondService, secondUnit, servicePage, whatsApp } from "./tasks.mjs";

const GUIDE = await readFile(new URL("../../../docs/administration/first-contact-center.md", import.meta.url), "utf8");
const PASSWORD = "a long password for Ann";
const GREETING = "Welcome to the shop!";
const [COLOR, RGB] = ["#7a1fa2", "rgb(122, 31, 162)"];
const ACTIONS_MAX = 20;

/** A label that the guide tells the reader to look for. */
function named(label) {
  assert.ok(GUIDE.replace(/\s+/g, " ").includes(`**${label}**`), `the guide does not mention ${label}`);
  return label;
}

/** From the sign-in page to an answered chat. Each click, entry and change of tab goes through `act`. */
async function firstChat(ann, act) {
  const { page } = ann;
  await act(page.getByLabel("Name").fill("ann"));
  await act(page.getByLabel("Password").fill(PASSWORD));
  await act(ann.press("Sign in"));
  await act(ann.field(named("Company name")).fill("Plum Bikes"));
  await ann.checkpoint("setup-company");
  await act(ann.press(named("Save and continue")));
  await expect(page.getByRole("heading", { name: "Who answers chats?" })).toBeFocused();
  await ann.checkpoint("setup-team");
  await act(ann.press(named("Continue")));

  await act(ann.field(named("Logo")).setInputFiles(path.join(import.meta.dirname, "logo.svg")), 2);
  const widget = page.frameLocator("iframe");
  await widget.locator(".logo").waitFor();
  await act(ann.field(named("Color")).fill(COLOR));
  await expect(widget.getByRole("button", { name: "Start chat" })).toHaveCSS("background-color", RGB);
  await ann.seesNoKeys();
  await ann.inspect("setup-widget");
  await act(ann.press("Save and continue"));

  const [tab] = await Promise.all([
    page.waitForEvent("popup"),
    act(page.getByRole("link", { name: named("Open the inbox") }).click()),
  ]);
  const desk = new Agent(tab, "Ann's desk");
  await desk.connected();
  await act(tab.getByRole("button", { name: "Unavailable" }).click());
  await tab.locator('#ready[aria-pressed="true"]').waitFor();
  await act(page.bringToFront());
  await expect(widget.locator(".logo")).toHaveJSProperty("naturalHeight", 72);
  await expect(widget.locator(".logo")).toHaveAttribute("src", /^data:image\/png/);
  await act(widget.getByLabel("Your question").fill("Where is my order?"));
  await act(widget.getByLabel("Your name").fill("Maria"));
  await act(widget.getByRole("button", { name: "Start chat" }).click());
  await act(tab.bringToFront());
  await act(desk.accept());
  await act(desk.say("It arrives tomorrow."));
  await widget.getByText("It arrives tomorrow.").first().waitFor();
  await ann.checkpoint("setup-test");
  await widget.getByRole("button", { name: "Menu" }).click();
  await widget.getByRole("button", { name: "End chat" }).click();
  await widget.getByRole("button", { name: /^5/ }).click();
  await page.getByText("Your first chat has reached an agent.").waitFor();
  await desk.conclude("solved", "");
  assert.deepEqual(desk.errors, []);
  await tab.close();
}

async function widgetSnippet(ann, node) {
  const snippet = await ann.page.getByRole("group", { name: "Widget snippet" }).locator("code").textContent();
  assert.ok(GUIDE.includes(snippet.replace(node.public, "http://127.0.0.1:7080")), snippet);
  await ann.page.getByText("This address works only on the computer").waitFor();
  const policy = async (page) => (await fetch(node.staff + page)).headers.get("content-security-policy");
  assert.ok((await policy("/admin")).includes(`frame-src ${node.public}`));
  assert.match(await policy("/reports"), /frame-src 'self';/);
  return snippet;
}

/** A site with a strict policy gets the stored appearance, unless its snippet has attributes. */
async function visit(page, node, snippet) {
  const policy = `default-src 'none'; script-src ${node.public}; frame-src ${node.public}; require-trusted-types-for 'script'`;
  const site = http.createServer(({ url }, response) => {
    const tag = url === "/own" ? snippet.replace("async", 'data-accent="#8a3f22" data-side="end"') : snippet;
    response
      .writeHead(200, { "Content-Type": "text/html", "Content-Security-Policy": policy })
      .end(`<!doctype html><h1>Shop</h1>${tag}`);
  });
  const url = await listen(site);
  const [button, widget] = [page.getByRole("button", { name: "Chat with us" }), page.frameLocator("iframe")];
  for (const [address, color, side] of [
    ["/", RGB, "left"],
    ["/own", "rgb(138, 63, 34)", "right"],
  ]) {
    await page.goto(url + address);
    const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.ok(await button.isVisible(), "the button waits for nothing but its script");
    assert.deepEqual(loaded, [`${node.public}/chat.js`]);
    await expect(button).toHaveCSS("background-color", color);
    await expect(button).toHaveCSS(side, "24px");
    await button.click();
    await widget.getByRole("heading", { name: "Ride on!" }).waitFor();
    await widget.getByText(GREETING).waitFor();
    await widget.getByLabel("Order number").waitFor();
    await expect(widget.getByRole("button", { name: "Start chat" })).toHaveCSS("background-color", color);
    await page.evaluate(() => window.Holdfast.close());
  }
  if (!process.env.INSPECT_ALL) return;
  // Axe does not enter frames of another origin.
  for (const accent of ["7a1fa2", "ffcc00"]) {
    await page.goto(`${node.public}/chat?accent=${accent}`);
    await page.getByRole("heading", { name: "Ride on!" }).waitFor();
    await look(page, `widget-${accent}`);
  }
}

async function report(page) {
  const reports = new ReportsPage(page, "Ann");
  await page
    .locator(".rail")
    .getByRole("link", { name: named("Reports") })
    .click();
  await page.waitForURL("**/reports*");
  await until("the report counts the chat", 30_000, async () => {
    await reports.loaded();
    if ((await reports.tile("received").locator(".value").allTextContents())[0] === "1") return true;
    await page.reload();
  });
}

async function changeAndRollBack(ann) {
  await ann.page
    .locator(".rail")
    .getByRole("link", { name: named("Admin") })
    .click();
  await ann.edit("Services", "support");
  await ann.field("Greeting").fill("A greeting by mistake");
  await ann.apply(5);
  await ann.go(named("Versions"));
  await ann.page.getByRole("link", { name: "Version 5" }).click();
  await ann.press(`${named("Roll back")} to version 4`);
  await ann.page.getByRole("dialog").getByText(`Greeting: “${GREETING}” instead of “A greeting by mistake”`).waitFor();
  await look(ann.page, "admin-rollback");
  await ann.press(`${named("Apply")} changes`);
  await ann.page.getByRole("heading", { level: 1, name: "Version 6" }).waitFor();
}

test.skip(!process.env.FULL_SWEEPS, "a long walkthrough; needs FULL_SWEEPS=1");

test("the getting-started guide", async ({ folder, startNode, person }) => {
  const file = (name) => path.join(folder, name);
  await writeFile(file("password"), PASSWORD);
  const { stdout } = await promisify(execFile)(BINARY, ["init", "--admin", "ann", "--password-file", "password"], {
    cwd: folder,
  });
  for (const printed of ["holdfast serve --center center.toml", "http://127.0.0.1:7081/admin"]) {
    assert.ok(stdout.includes(printed) && GUIDE.includes(printed), `init and the guide must both say ${printed}`);
  }
  // The path in holdfast.toml is relative to the working directory.
  const settings = { HOLDFAST_DECISION_LOG__URL: file("holdfast-decisions") };
  const node = await startNode(await readFile(file("center.toml"), "utf8"), settings, ["--config", file("holdfast.toml")]);
  const ann = new Admin(await person(LAPTOP, { timezoneId: "Europe/Berlin" }), "Ann");
  ann.page.on("response", (response) => response.status() >= 400 && ann.errors.push(`${response.status()} ${response.url()}`));
  await ann.page.goto(`${node.staff}/admin`);
  let actions = 0;
  await firstChat(ann, (action, count = 1) => action.then(() => (actions += count)));
  assert.ok(actions <= ACTIONS_MAX, `the first chat took ${actions} clicks and entries`);
  const snippet = await widgetSnippet(ann, node);
  await ann.press(named("Finish"));
  await servicePage(ann, GREETING);
  await report(ann.page);
  await changeAndRollBack(ann);
  await visit(await person(), node, snippet);
  await secondService(ann);
  await importAndRetention(ann);
  await menu(ann);
  await whatsApp(ann, node, await startSimulator(BINARY));
  await secondUnit(ann);
  await erasure(ann);
  const key = (await readFile(file("admin.key"), "utf8")).trim();
  assertStored((await promisify(execFile)(BINARY, ["export", "--ops", node.ops], { env: { HOLDFAST_KEY: key } })).stdout);
  assert.deepEqual(ann.errors, []);
  console.log(`the first answered chat took ${actions} clicks and entries`);
});
