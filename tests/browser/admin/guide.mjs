// Follows docs/getting-started/first-contact-center.md from `holdfast init`, without editing a file.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import http from "node:http";
import path from "node:path";
import { promisify } from "node:util";
import { ReportsPage } from "../reports/page.mjs";
import { look } from "../support/browser.mjs";
import { listen } from "../support/cluster.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Agent } from "../support/pages.mjs";
import { Admin } from "./support.mjs";

const GUIDE = await readFile(new URL("../../../docs/getting-started/first-contact-center.md", import.meta.url), "utf8");
const PASSWORDS = { ann: "a long password for Ann", ben: "a long password for Ben" };
const GREETING = "Welcome to the shop!";

/** A label that the guide tells the reader to look for. */
function named(label) {
  assert.ok(GUIDE.replace(/\s+/g, " ").includes(`**${label}**`), `the guide does not mention ${label}`);
  return label;
}

async function describeCenter(ann) {
  await look(ann.page, "admin-home");
  await ann.create(named("Queues"), "Support");
  await ann.create(named("Opening hours"), "Office");
  await ann.field("Monday: closes at").fill("18:30");
  await ann.change().getByText("mon 09:00-18:30, tue-fri 09:00-17:00").waitFor();
  await look(ann.page, "admin-hours");
  await ann.press(named("Always open"));
  await ann.create(named("Agents"), "Ben");
  await ann.field(named("Password")).fill(PASSWORDS.ben);
  await ann.select("Queues", named("Support"));
  await ann.create("Services", "Support");
  await ann.field(named("Greeting")).fill(GREETING);
  await ann.field("Opening hours").selectOption({ label: named("office") });
  await ann.checked();
  await look(ann.page, "admin-draft");
  await ann.apply(2);
}

/** Returns the snippet, after the preview has shown the widget. */
async function widgetSnippet(ann, node) {
  const snippet = await ann.page.getByRole("group", { name: "Widget snippet" }).locator("code").textContent();
  assert.ok(GUIDE.includes(snippet.replace(node.public, "http://127.0.0.1:7080")), snippet);
  await ann.press("Live preview");
  await ann.page.frameLocator("iframe").getByRole("button", { name: "Start chat" }).waitFor();
  const policy = async (page) => (await fetch(node.staff + page)).headers.get("content-security-policy");
  assert.ok((await policy("/admin")).includes(`frame-src ${node.public}`));
  assert.doesNotMatch(await policy("/history"), /frame-src/);
  return snippet;
}

/** Starts a chat on the site, and returns the widget. */
async function visit(page, site, question) {
  await page.goto(site);
  await page.getByRole("button", { name: "Chat with us" }).click();
  const widget = page.frameLocator("iframe");
  await widget.getByLabel("Your name").fill("Maria");
  await widget.getByLabel("Your question").fill(question);
  await widget.getByRole("button", { name: "Start chat" }).click();
  return widget;
}

async function chat(ben, widget) {
  await widget.getByText(GREETING).first().waitFor();
  await ben.accept();
  await ben.sees("Where is my order?");
  await ben.say("It arrives tomorrow.");
  await widget.getByText("It arrives tomorrow.").first().waitFor();
  await widget.getByRole("button", { name: "Menu" }).click();
  await widget.getByRole("button", { name: "End chat" }).click();
  await ben.conclude("solved", "");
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
    if ((await reports.tile("offered").locator(".value").allTextContents())[0] === "1") return true;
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
  await ann.apply(3);
  await ann.go(named("Versions"));
  await ann.page.getByRole("link", { name: named("Version 3") }).click();
  await ann.press(named("Roll back to version 2"));
  await ann.page.getByRole("dialog").getByText(`Greeting: “${GREETING}” instead of “A greeting by mistake”`).waitFor();
  await look(ann.page, "admin-rollback");
  await ann.press(named("Apply as version 4"));
  await ann.page.getByRole("heading", { level: 1, name: "Version 4" }).waitFor();
}

test("the getting-started guide", async ({ folder, startNode, person }) => {
  const file = (name) => path.join(folder, name);
  await writeFile(file("password"), PASSWORDS.ann);
  const { stdout } = await promisify(execFile)(BINARY, ["init", "--admin", "ann", "--password-file", "password"], {
    cwd: folder,
  });
  for (const printed of ["holdfast serve --center center.toml", "http://127.0.0.1:7081/admin"]) {
    assert.ok(stdout.includes(printed) && GUIDE.includes(printed), `init and the guide must both say ${printed}`);
  }
  const node = await startNode(await readFile(file("center.toml"), "utf8"), {}, ["--config", file("holdfast.toml")]);
  let snippet = "";
  const site = http.createServer((_, response) =>
    response.setHeader("Content-Type", "text/html").end(`<!doctype html><title>Shop</title><h1>Shop</h1>${snippet}`),
  );
  const siteUrl = await listen(site);
  const ann = await Admin.open(await person(), node.staff, "ann", PASSWORDS.ann);
  await ann.page.getByRole("heading", { name: "Set up your contact center" }).waitFor();
  await describeCenter(ann);
  snippet = await widgetSnippet(ann, node);
  const ben = new Agent(await person(), "Ben");
  await ben.signIn(node.staff, "ben", PASSWORDS.ben);
  await chat(ben, await visit(await person(), siteUrl, "Where is my order?"));
  await report(ann.page);
  await changeAndRollBack(ann);
  const next = await visit(await person(), siteUrl, "Hello again");
  await next.getByText(GREETING).first().waitFor();
  assert.deepEqual([...ann.errors, ...ben.errors], []);
});
