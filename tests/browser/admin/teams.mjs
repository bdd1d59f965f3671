// From `holdfast init`, a manager sets up two brands and three language teams by the console's own links.
// With INSPECT_ALL=1, each page is checked with axe and photographed.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { SHOP } from "../support/cluster.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { freePorts } from "../support/node.mjs";
import { startSimulator } from "../support/simulator.mjs";
import { Admin, account, LAPTOP, PASSWORD } from "./support.mjs";

const ACTIONS_MAX = 80;
const TEAMS = [
  { title: "Germany", language: "German", member: "Greta", zone: "Europe/Berlin" },
  { title: "France", language: "French", member: "Luc", zone: "Europe/Paris" },
  { title: "Poland", language: "Polish", member: "Ola", zone: "Europe/Warsaw" },
];

/** Counts each click, and each field that gets a value. */
class Manager extends Admin {
  actions = 0;

  async act(action) {
    await action;
    this.actions += 1;
  }

  press(name, within = this.page) {
    return this.act(within.getByRole("button", { name, exact: true }).click());
  }

  area(name) {
    return this.act(this.page.locator(".admin-areas").getByRole("link", { name, exact: true }).first().click());
  }

  dialog() {
    return this.page.getByRole("dialog");
  }

  async add(area, title) {
    await this.area(area);
    await this.press("New");
    await this.act(this.dialog().getByRole("textbox").fill(title));
    await this.press("Continue");
  }
}

async function checklist(ann) {
  await ann.act(ann.page.getByLabel("Name").fill("ann"));
  await ann.act(ann.page.getByLabel("Password").fill(PASSWORD));
  await ann.press("Sign in");
  await ann.act(ann.field("Company name").fill("Nordhaus"));
  await ann.press("Save and continue");
  for (const { member } of TEAMS) {
    await ann.press("Invite a colleague");
    await ann.act(ann.dialog().getByLabel("Email address").fill(`${member}@example.com`));
    await ann.act(ann.dialog().locator("[name=nick]").fill(member));
    await ann.press("Invite", ann.dialog());
    await ann.press("Close", ann.dialog());
  }
}

async function teams(ann) {
  for (const { title, language, member, zone } of TEAMS) {
    await ann.add("Teams and routing", title);
    await ann.act(ann.select("Members", member));
    await ann.act(ann.field("Add to Languages").selectOption(language));
    await ann.page.getByRole("link", { name: "Open the rule" }).waitFor();
    await ann.press("New opening hours");
    await ann.act(ann.field("Time zone").fill(zone));
  }
  await ann.act(ann.field("Reply target in the inbox").fill("90"));
  await ann.checkpoint("team");
}

async function secondBrand(ann, { url, control }) {
  const table = await control("config?service=any&channel=whatsapp");
  const value = (key) => new RegExp(`^${key} = "(.*)"`, "m").exec(table)[1];
  await ann.add("Chat and widget", "Lumo");
  await ann.act(ann.field("Team").selectOption("Support"));
  await ann.area("Channels");
  await ann.press(/^WhatsApp/);
  await ann.act(ann.dialog().getByLabel("Service").selectOption("Lumo"));
  await ann.checkpoint("channel-service");
  await ann.press("Continue");
  await ann.press(/^Advanced/);
  for (const [label, text] of Object.entries({
    "API URL": value("api_url"),
    "Public URL": url,
    "Business account ID": value("business_account_id"),
    "Phone number ID": value("phone_number_id"),
    "App secret": value("app_secret"),
    Token: value("token"),
  })) {
    await ann.act(ann.field(label).fill(text));
  }
}

async function checkPages(ann) {
  const { page } = ann;
  await ann.area("Teams and routing");
  const row = page.getByRole("row", { name: /^Poland/ });
  await expect(row.getByRole("cell")).toHaveText(["Polish", "Poland", "90 minutes", "As the service", "As the service", "5"]);
  await page.getByRole("link", { name: "Reply target in the inbox of Lumo: 8 hours" }).waitFor();
  await ann.checkpoint("teams");
  await ann.area("Automation");
  await page.getByText("When a customer writes, if the customer’s language is French: move it to France.").waitFor();
  await ann.press("Share new conversations");
  await row.getByRole("link", { name: "Poland", exact: true }).click();
  await expect(ann.field("Assignment limit")).toBeFocused();
  await ann.area("Automation");
  await ann.press("Route by language");
  await ann.field("Add to Language").selectOption("Dutch");
  await ann.field("Move to team").selectOption("Germany");
  await ann.checked();
  await ann.checkpoint("rule-language");
}

/** Without its question, the menu leads to one team only, until that step gets a condition. */
async function checkFlow(ann) {
  const warning = ann.page.getByText(/^Nothing leads to step/);
  await ann.create("Flows", "Menu", /^Route by topic/);
  await ann.press("Remove step");
  await expect(warning).toHaveText("Nothing leads to steps 2, 3, 4, so they never run.");
  await ann.checkpoint("flow-unreachable");
  await ann.field("Run this step").selectOption("If the language is English");
  await expect(warning).toHaveText("Nothing leads to steps 3, 4, so they never run.");
  await ann.checked();
}

async function checkArticle(ann, node) {
  const { page } = ann;
  await page.goto(`${node.staff}/responses?tab=articles&view=new`);
  await page.getByLabel("Title", { exact: true }).fill("Lumo returns");
  await page.getByRole("textbox", { name: /^Text/ }).fill("Send it back within 30 days.");
  await page.getByRole("checkbox", { name: "Lumo" }).check();
  await ann.press("Save");
  await page.waitForURL(/article=lumo-returns/);
  await page.reload();
  await expect(page.getByRole("checkbox", { name: "Lumo" })).toBeChecked();
  await expect(page.getByRole("checkbox", { name: "Nordhaus" })).not.toBeChecked();
  await ann.checkpoint("article-brands");
}

/** A live chat of the first brand and a message to the second reach their teams. */
async function checkRouting(node, { control }) {
  const post = async (url, body) =>
    (await fetch(url, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) })).json();
  const { token } = await post(`${node.staff}/v1/sign-in`, { agent: "ann", password: PASSWORD, device: "test" });
  const text = "Guten Tag, meine Bestellung ist leider immer noch nicht angekommen. Können Sie mir bitte helfen?";
  await post(`${node.public}/v1/sessions`, { service: "support", nick: "Maria", text });
  await control("phones/whatsapp/1", {
    type: "text",
    text: "Bonjour, ma commande n'est toujours pas arrivée. Pouvez-vous me dire où elle se trouve, s'il vous plaît ?",
  });
  const listed = async (view) => {
    const response = await fetch(`${node.staff}/v1/inbox?view=${view}`, { headers: { Authorization: `Bearer ${token}` } });
    return (await response.json()).entries.map(({ service, queue }) => `${service} ${queue}`);
  };
  await expect
    .poll(async () => [...new Set([...(await listed("open")), ...(await listed("waiting"))])].sort())
    .toEqual(["lumo france", "support germany"]);
}

test("two brands and three language teams", async ({ folder, startNode, person }) => {
  await writeFile(path.join(folder, "password"), PASSWORD);
  await promisify(execFile)(BINARY, ["init", "--admin", "ann", "--password-file", "password"], { cwd: folder });
  const node = await startNode(await readFile(path.join(folder, "center.toml"), "utf8"));
  const simulator = await startSimulator(BINARY);
  await simulator.control("nodes", [node.public]);
  const ann = new Manager(await person(LAPTOP), "Ann");
  await ann.page.goto(`${node.staff}/admin`);
  await checklist(ann);
  await teams(ann);
  await secondBrand(ann, simulator);
  await ann.checked();
  await ann.press("Apply changes");
  await ann.change().getByText("Applied as version").waitFor();
  console.log(`the set-up took ${ann.actions} clicks and entries`);
  assert.ok(ann.actions <= ACTIONS_MAX, `the set-up took ${ann.actions} clicks and entries`);
  await checkRouting(node, simulator);
  await checkPages(ann);
  await checkFlow(ann);
  await checkArticle(ann, node);
  assert.deepEqual(ann.errors, []);
});

const mailbox = (port) => `title = "Nordhaus"
async = true
[channel.email]
kind = "email"
title = "Nordhaus mail"
service = "support"
from = "help@nordhaus.test"
imap = "imap://127.0.0.1:${port}?tls=none"
smtp = "smtp://127.0.0.1:${port}?tls=none"
password = "secret"
since = "2020-01-01"
[service_defaults]
leave_message = true
`;

test("a new brand is told that it has no mailbox, and can choose one", async ({ startNode, person }) => {
  const [port] = await freePorts(1);
  const node = await startNode(SHOP + mailbox(port) + account("ann", "admin", "agent"));
  const ann = await Admin.open(await person(LAPTOP), node.staff, "ann");
  const warning = ann.change().getByText(/web customers get no email/);
  await ann.create("Services", "Lumo");
  await warning.waitFor();
  await ann.apply(2);
  const notice = ann.page.getByText(/This brand has no mailbox/);
  await notice.waitFor();
  await ann.page.locator(".admin-sheet").getByText("Asynchronous chat", { exact: true }).click();
  await ann.field("Mailbox for replies").selectOption("Nordhaus mail");
  await ann.apply(3);
  await expect(notice).toHaveCount(0);
  assert.equal((await (await fetch(`${node.public}/v1/services/lumo`)).json()).reply_by_email, true);
});
