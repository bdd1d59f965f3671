// Creates an entry of each kind in the admin console, edits with two admins at once, and checks that no response
// contains a stored secret.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import http from "node:http";
import { expect } from "@playwright/test";
import { IS_BRIEF, look } from "../support/browser.mjs";
import { listen, SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { Admin, account, PASSWORD } from "./support.mjs";

let hook;
let hookCalls = 0;
const SIGNING_SECRET = Buffer.from("canary-signing-secret-0123456789").toString("base64");
const center = () => `${SHOP}${account("ann", "admin", "supervisor")}${account("bob", "admin")}${account("cy", "agent")}
[privacy]

# The CRM of the sales team.
[webhook.crm]
url = "${hook}/canary-path"
secret = "whsec_${SIGNING_SECRET}"
# previous_secret = "canary-commented-out"

[mail]
smtp = "${hook.replace("http://", "smtp://mailer:canary-smtp@")}"
from = "Shop <chat@example.com>"
`;
/** Parts of the stored secrets and hashes, and of those that the test types. */
const SECRETS = new RegExp(`canary|argon2id\\$|${SIGNING_SECRET.slice(0, 30)}`);

/** Collects the API responses that a page receives. */
function record(page, responses) {
  page.on("response", (response) => {
    if (response.url().includes("/v1/"))
      responses.push(
        response.text().then(
          (text) => [response.url(), text],
          () => ["", ""],
        ),
      );
  });
  return page;
}

async function createEachKind(ann, cluster) {
  await ann.create("Skills", "German");
  await ann.create("Tags", "VIP");
  await ann.create("Shared folders", "Follow-up");
  await ann.create("Opening hours", "Office");
  await ann.field("Date to add").fill("2030-12-25");
  await ann.press("Add to Holidays");
  await ann.create("Masks", "Order number");
  await ann.field("Pattern").fill("(");
  await ann.page.locator('[data-key="pattern"] .error').waitFor();
  await expect(ann.page.getByRole("button", { name: /^Apply/ })).toBeDisabled();
  await ann.seesNoKeys();
  await look(ann.page, "admin-error");
  await ann.field("Pattern").fill("ORD-[0-9]+");
  await ann.create("Teams", "Billing");
  await ann.select("Skills", "German");
  await ann.field("Level of German").selectOption("3");
  await ann.press("Deadlines and timers");
  await ann.field("Answer within").fill("1.5");
  await ann.field("Answer within: measured in").selectOption("m");
  await ann.press("Routing");
  await ann.press("Add to Overflow");
  await ann.field("Team").selectOption("desk");
  await ann.field("After waiting").fill("2");
  await ann.create("Agents", "Dee");
  await ann.field("Password").fill("canary password of Dee");
  await ann.select("Teams", "Billing");
  await ann.create("Services", "Invoices");
  await ann.field("Team").selectOption("billing");
  await ann.field("Greeting").fill("Hello <b>there</b>");
  await ann.field("Add a translation of Greeting").selectOption("de");
  await ann.field("Greeting in German").fill("Guten Tag");
  for (const group of ["Retention and masking", "Survey and wrap-up", "Deadlines and timers"]) await ann.press(group);
  await ann.select("Masks", "Order number");
  await ann.field("Outcomes 1").fill("paid");
  await ann.press("Timers");
  await ann.page.getByRole("checkbox", { name: "Off", exact: true }).check();
  await ann.create("Bots", "Helper");
  await ann.field("Kind").selectOption("llm");
  await ann.field("URL").fill(`${hook}/v1`);
  await ann.field("Key").fill("canary-model-key");
  await ann.field("Model").fill("small");
  await ann.field("System prompt").fill("Be brief.\nBe kind.");
  await ann.create("Webhooks", "Archive");
  await ann.field("URL").fill(`${hook}/archive`);
  await ann.press("Generate");
  await ann.field("Events 1").fill("closed");
  await ann.create("Channels", "Partner", "Custom (open API)", "Invoices");
  await ann.field("Public URL").fill(cluster.nodes[0].public);
  await ann.field("URL").fill(`${hook}/partner`);
  await ann.field("Secret").fill(`whsec_${SIGNING_SECRET}`);
  await ann.create("Sign-in providers", "Company");
  await ann.field("Issuer URL").fill(hook);
  await ann.field("Client ID").fill("holdfast");
  await ann.field("Secret").fill("canary-client-secret");
  await ann.field("Name of a new entry in Access by group").fill("Chat Team");
  await ann.press("Add to Access by group");
  await ann.select("Sees conversations of", "Shop");
  await ann.select("Roles", "Agent");
  await ann.create("API keys", "Deploy");
  await ann.select("Roles", "Admin");
  await ann.create("Company", "Outlet");
  await ann.checked();
  assert.doesNotMatch(await ann.page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /canary|whsec_|hk_/);
  await ann.apply(2);
  const key = await ann.page.getByRole("dialog").locator("code").textContent();
  await ann.press("Close");
  return key;
}

function assertCreated(text) {
  for (const line of [
    /# The CRM of the sales team/,
    /\[skill\.german]/,
    /\[tag\.vip]/,
    /\[workbin\.follow-up]/,
    /closed = \["2030-12-25"]/,
    /service_level = "90s"/,
    /german = 3/,
    /after = "2m"/,
    /de = "Guten Tag"/,
    /masks = \["card", "iban", "order-number"]/,
    /idle_alert_after = "off"/,
    /key = "canary-model-key"/,
    /events = \["closed"]/,
    /\[channel\.partner]/,
    /Chat Team/,
    /\[unit\.outlet]/,
  ]) {
    assert.match(text, line);
  }
}

async function openEverySection(ann, cluster) {
  const { sections } = await cluster.ask("staff", "/v1/admin/config");
  for (const { name, kind } of sections.filter(({ kind }) => kind !== "flows")) {
    const link = ann.page.locator(`ul a[href="?section=${name}"]`);
    const area = ann.page.locator(".admin-areas > li", { has: link });
    if (!(await area.locator(link).isVisible())) await area.getByRole("link").first().click();
    await area.locator(link).click();
    await ann.page.locator(`.admin-nav a[href="?section=${name}"][aria-current]`).waitFor();
    const { entries } = await cluster.ask("staff", `/v1/admin/config/${name}`);
    if (kind === "single" && entries.length === 0) await ann.press("Set up");
    else if (name === "rule") await ann.create("Rules", "First", "New rule");
    else if (kind === "named" && entries.length > 0) await ann.page.getByRole("table").getByRole("link").first().click();
    else if (kind === "named") await ann.create(await ann.page.getByRole("heading", { level: 1 }).textContent(), "First");
    await ann.form();
    const folded = ann.page.locator('.admin-form .admin-fold > [aria-expanded="false"]');
    while ((await folded.count()) > 0) await folded.first().click();
    await expect(ann.page.locator(".admin-field").first(), name).toBeAttached();
    await ann.checkpoint(`section-${name}`, { oneUnit: false });
  }
  await ann.press("Discard");
  await ann.press("Discard all edits?");
}

async function flow(ann) {
  await ann.create("Flows", "Night", "Welcome");
  await ann.press("Text");
  const text = ann.field("Steps as TOML");
  const steps = await text.inputValue();
  await text.fill(steps.replace('"agents"', '"agents"\non = { timeout = "missing" }'));
  await ann.page.getByRole("button", { name: /^Line \d/ }).waitFor();
  await look(ann.page, "admin-flow-text");
  await text.fill(steps.replace('"agents"', '"agents"\non = { timeout = "sorry" }'));
  await ann.press("Diagram");
  await ann.page.getByRole("list", { name: "Diagram of the steps" }).getByText("Waited too long → 3").waitFor();
  await ann.apply(3);
}

async function twoAdmins(ann, bob, stored) {
  await Promise.all([ann.edit("Teams", "desk"), bob.edit("Teams", "desk")]);
  await ann.field("Priority").fill("5");
  await ann.field("Title").fill("Front desk");
  await bob.field("Priority").fill("7");
  await bob.field("Longest queue").fill("20");
  await bob.edit("Webhooks", "crm");
  await bob.press("Replace Secret");
  await bob.field("Secret").fill("canary typed before a reload");
  await bob.field("Events 1").fill("message");
  await bob.page.reload();
  await bob.change().getByText("Enter them again").waitFor();
  await bob.checked();

  // Ann's version arrives between Bob's click and his request. The response to her first attempt is lost.
  const isApply = (url) => url.pathname.endsWith("/config/changes") && !url.search;
  const lose = async (route) => route.fetch().then(() => route.fulfill({ status: 503, json: {} }));
  await ann.page.route(isApply, lose, { times: 1 });
  await bob.page.route(isApply, (route) => ann.apply(4).then(() => route.continue()), { times: 1 });
  await bob.press("Apply changes");
  await bob.change().getByText("Someone else also changed “Priority”").waitFor();
  await bob.change().getByText("Team Front desk · Title: Front desk").waitFor();
  await look(bob.page, "admin-conflict");
  await bob.press("Keep mine: 7");
  await bob.apply(5);
  const text = await stored();
  for (const line of ['title = "Front desk"', "priority = 7", "limit = 20", 'events = ["message"]', "/canary-path"]) {
    assert.ok(text.includes(line), line);
  }
}

async function overwriteAndReapply(ann, cluster, stored, older) {
  await writeFile(`${cluster.folder}/older.toml`, older);
  await cluster.command(["apply", "--yes", "older.toml"]);
  await ann.page.goto(`${cluster.staff}/admin?page=versions&version=6`);
  await ann.press("Reapply the console's changes");
  await ann.press("Apply changes");
  await ann.page.getByRole("heading", { level: 1, name: "Version 7" }).waitFor();
  assert.match(await stored(), /priority = 7/);
}

async function entryActions(ann, cy, cluster) {
  await ann.edit("Webhooks", "crm");
  await ann.press("Test crm");
  await ann.page.getByText(/^The test passed/).waitFor();
  assert.ok(hookCalls > 0);
  await ann.edit("Channels", "partner");
  await ann.press("Failed deliveries");
  await ann.page.getByText("No conversation that you can see has a failed delivery").waitFor();
  await look(ann.page, "admin-channel");
  await ann.edit("Agents", "cy");
  await ann.press("Sign out everywhere");
  await ann.press("Sign out now");
  await cy.page.getByRole("button", { name: "Sign in" }).waitFor();
  await ann.press("Close");
  await ann.press("Set temporary password");
  await ann.press("Reset now");
  const password = await ann.page.getByRole("dialog").locator("code").textContent();
  await cluster.ask("staff", "/v1/sign-in", { token: null, body: { agent: "cy", password, device: "test" } });
  await ann.press("Close");
  await ann.edit("Tags", "vip");
  await ann.press("Delete");
  await ann.edit("Services", "support");
  await ann.press("Retention and masking");
  await ann.field("Keep conversations for").fill("30");
  await ann.change().getByText("conversations older than 30 days are permanently deleted").waitFor();
  await ann.apply(9);
  await ann.page.getByText("conversations of support are deleted after 30 days").waitFor();
  await ann.page.setViewportSize({ width: 420, height: 800 });
  await look(ann.page, "admin-narrow");
}

/** In German, on nodes that were restarted with `admin.console = "read-only"`. */
async function readOnly(browser, cluster) {
  for (const node of cluster.nodes) {
    node.env.HOLDFAST_ADMIN__CONSOLE = "read-only";
    await cluster.kill(node);
  }
  const page = await (await browser.newContext({ locale: "de" })).newPage();
  await page.goto(`${cluster.staff}/admin?section=queue&name=desk`);
  await page.getByLabel("Name").fill("ann");
  await page.getByLabel("Passwort").fill(PASSWORD);
  await page.keyboard.press("Enter");
  await page.getByLabel("Priorität", { exact: true }).fill("99999999999");
  await page.locator(".admin-notes").getByText("muss eine ganze Zahl von").waitFor();
  await page.getByLabel("Priorität", { exact: true }).fill("9");
  await page.getByText("Die Einheit, der das Team gehört.").waitFor();
  await page.getByLabel("Technische Details").check();
  await page.getByText("offer_timeout").waitFor();
  await page.getByRole("button", { name: "1 Änderung ansehen" }).click();
  await page.getByRole("figure").getByText("priority = 9").waitFor();
  await page.getByText("Die Konfiguration wird außerhalb der Konsole verwaltet").waitFor();
  assert.equal(await page.getByRole("button", { name: /anwenden/ }).count(), 0);
  await look(page, "admin-read-only");
}

test.skip(IS_BRIEF, "a long walkthrough; needs FULL_SWEEPS=1");

test("the admin console", async ({ startCluster, person }) => {
  hook = await listen(http.createServer((_, response) => response.end(JSON.stringify({ call: ++hookCalls }))));
  const cluster = await startCluster(center());
  const responses = [];
  const open = async (name) => Admin.open(record(await person(), responses), cluster.staff, name);
  const stored = async () => (await cluster.command(["export"])).stdout;
  const cy = await open("cy");
  await cy.page.getByRole("alert").getByText("Only admins can use the console").waitFor();
  assert.equal(await cy.page.getByRole("link", { name: "Admin" }).count(), 0);

  const ann = await open("ann");
  const key = await createEachKind(ann, cluster);
  assert.equal((await cluster.ask("staff", "/v1/admin/config", { token: key })).version, 2);
  assertCreated(await stored());
  await openEverySection(ann, cluster);
  await flow(ann);
  const older = await stored();
  const bob = await open("bob");
  await twoAdmins(ann, bob, stored);
  await overwriteAndReapply(ann, cluster, stored, older);
  await bob.page.goto(`${cluster.staff}/admin?page=versions&version=1`);
  await bob.press("Show as text");
  await bob.page.getByRole("figure").getByText("[webhook.crm]").waitFor();
  await entryActions(ann, cy, cluster);
  assert.doesNotMatch(await stored(), /tag\.vip/);

  const received = await Promise.all(responses);
  assert.ok(received.some(([, text]) => text.includes("(hidden")));
  for (const [url, text] of received) assert.doesNotMatch(text, SECRETS, url);
  assert.deepEqual([...ann.errors, ...bob.errors, ...cy.errors], []);
  await readOnly(ann.page.context().browser(), cluster);
  console.log(`the admin console: ok; ${received.length} responses without a secret`);
});
