// Leave a message and the built-in survey, in a contact center that `holdfast init` and the console set up.
// libfaketime sets the node's clock, so that a night passes between its death and its restart.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { Admin, account, PASSWORD } from "./admin/support.mjs";
import { ReportsPage } from "./reports/page.mjs";
import { look } from "./support/browser.mjs";
import { clockAhead, FAKETIME } from "./support/clock.mjs";
import { SHOP } from "./support/cluster.mjs";
import { BINARY, test } from "./support/fixtures.mjs";
import { mailServer } from "./support/mail.mjs";
import { until } from "./support/node.mjs";
import { Agent, Customer } from "./support/pages.mjs";

const PHONE = { width: 390, height: 780 };
const LAPTOP = { width: 1366, height: 768 };
const ZONE = "Europe/Paris";
/** A Tuesday and a Wednesday. The console's default hours are Monday to Friday from 9:00. */
const NIGHT = Date.parse("2031-01-14T22:30:00+01:00");
const MORNING = Date.parse("2031-01-15T09:05:00+01:00");
const QUESTION = "Où est ma commande ?";
const REPLY = "Elle arrive demain.";

/** A clock that shows `time` now and runs on: as a node's environment, and as a function that opens a page. */
function clockAt(time, person) {
  const offset = Math.round((time - Date.now()) / 1000);
  return {
    env: clockAhead(offset),
    open: async (viewport, options) => {
      const page = await person(viewport, { timezoneId: ZONE, ...options });
      await page.clock.setSystemTime(Date.now() + offset * 1000);
      return page;
    },
  };
}

/** Touches neither leave a message nor the survey: a new service has both. */
async function setUp(page, node, smtp) {
  const ann = await Admin.open(page, node.staff, "ann");
  await ann.create("Teams", "Support");
  await ann.create("Opening hours", "Office");
  await ann.edit("Agents", "ann");
  await ann.select("Teams", "Support");
  await ann.go("Mail server");
  await ann.press("Set up");
  await ann.field("SMTP server").fill(smtp);
  await ann.field("Sender").fill("Boutique <chat@example.com>");
  await ann.go("Public URL");
  await ann.press("Set up");
  await ann.field("Public URL").fill(node.public);
  await ann.create("Services", "Support");
  await ann.press("Hours and availability");
  await ann.press("Survey and wrap-up");
  await ann.field("Opening hours").selectOption({ label: "Office" });
  await expect(ann.field("Leave a message")).toBeChecked();
  await expect(ann.field("Inbox")).toBeChecked();
  await expect(ann.field("Survey: stars and a comment")).toBeChecked();
  await ann.checked();
  await look(page, "offline-console");
  await ann.press("Deadlines and timers");
  await ann.press("Timers");
  await ann.field("Shown as away after").fill("1");
  await ann.field("Leave the chat after").fill("2");
  await page.getByLabel("Leave the chat after: measured in").selectOption("s");
  await ann.checked();
  await ann.apply(2);
  assert.deepEqual(ann.errors, []);
  await page.close();
}

async function writeAtNight(page, node) {
  const customer = new Customer(page, "Chloé");
  await page.goto(`${node.public}/chat?service=support`);
  await page.getByText("Nous vous répondrons demain à partir de 9:00").waitFor();
  await page.getByLabel("Votre question").fill(QUESTION);
  await page.getByLabel("Votre nom").fill("Chloé");
  await page.getByLabel("Votre adresse e-mail").fill("chloe@example.com");
  await look(page, "offline-form");
  await page.getByRole("button", { name: "Envoyer le message" }).click();
  await expect(page.locator("#queue")).toContainText(/demain à partir de 9:00.*chloe@example\.com/);
  await expect(page.locator("#queue")).not.toContainText("numéro");
  await look(page, "offline-left");
  assert.deepEqual(customer.errors, []);
  await page.close();
}

async function replyInTheMorning(ann, node) {
  await ann.signIn(node.staff, "ann", PASSWORD);
  await ann.view("Team");
  await ann.open("Chloé");
  await ann.sees(QUESTION);
  await ann.page.getByText("Left a message", { exact: true }).waitFor();
  await expect(ann.page.locator(".sheet .notice")).toContainText(/reply by email.*chloe@example\.com/);
  await ann.say(REPLY);
  await ann.sees(REPLY);
  await look(ann.page, "offline-desk");
  await ann.conclude("solved", "");
}

async function returnAndRate(page, link) {
  const customer = new Customer(page, "Chloé");
  await page.goto(link);
  await customer.sees(REPLY);
  const fourStars = page.getByRole("group", { name: "Votre note" }).getByRole("button", { name: "4 sur 5 étoiles" });
  await fourStars.hover();
  await look(page, "offline-stars");
  await fourStars.press("Enter");
  await page.getByLabel("Votre commentaire").fill("Très rapide");
  await look(page, "offline-comment");
  await page.getByRole("button", { name: "Envoyer", exact: true }).click();
  await customer.sees("Très rapide");
  await customer.log().getByText("Merci pour votre avis").waitFor();
  await expect(page.getByPlaceholder("Écrire un message")).toBeEditable();
  await look(page, "offline-rated");
  assert.deepEqual(customer.errors, []);
}

test("a message left at night is answered by email and rated", async ({ folder, startNode, person }) => {
  test.skip(!FAKETIME, "libfaketime is not installed");
  const file = (name) => path.join(folder, name);
  await writeFile(file("password"), PASSWORD);
  await promisify(execFile)(BINARY, ["init", "--admin", "ann", "--password-file", "password"], { cwd: folder });
  const smtp = await mailServer();
  const night = clockAt(NIGHT, person);
  const node = await startNode(await readFile(file("center.toml"), "utf8"), night.env, ["--config", file("holdfast.toml")]);
  await setUp(await night.open(LAPTOP), node, smtp.url);
  await writeAtNight(await night.open(PHONE, { locale: "fr-FR" }), node);

  await node.kill();
  const morning = clockAt(MORNING, person);
  Object.assign(node.env, morning.env);
  await node.start();
  const ann = new Agent(await morning.open(LAPTOP), "Ann");
  await replyInTheMorning(ann, node);

  const email = await until("the reply's email", 30_000, () => smtp.emails.find(({ text }) => text.includes(REPLY)));
  assert.equal(email.to.text, "chloe@example.com");
  assert.equal(email.subject, "Votre message à Support");
  assert.match(email.text, /Poursuivre la conversation/);
  await returnAndRate(await morning.open(LAPTOP, { locale: "fr-FR" }), email.text.match(/http\S+resume=\S+/)[0]);

  const reports = new ReportsPage(await morning.open(LAPTOP), "Ann");
  await reports.open(node.staff, "ann", PASSWORD);
  await reports.tab("Satisfaction");
  await until("the report counts the rating", 30_000, async () => {
    await reports.loaded();
    if ((await reports.tile("survey_answers").locator(".value").allTextContents())[0] === "1") return true;
    await reports.page.reload();
  });
  await expect(reports.tile("mean_score").locator(".value")).toHaveText(/^4/);
  assert.deepEqual([...ann.errors, ...reports.errors], []);
});

const UNSTAFFED = `${SHOP}leave_message = true\n${account("ann", "agent")}`;

test("an unstaffed center asks for an address in the chat, and lets the customer correct it", async ({ startNode, person }) => {
  const smtp = await mailServer();
  const node = await startNode(`mail = { smtp = "${smtp.url}", from = "chat@example.com" }
messaging = { public_url = "https://chat.example.com" }
${UNSTAFFED}`);
  const page = await person(PHONE, { locale: "ar" });
  const customer = new Customer(page, "Noor");
  await page.goto(`${node.public}/chat?service=support`);
  await page.getByLabel("سؤالك").fill("أين طلبي؟");
  await page.getByLabel("اسمك").fill("نور");
  await page.getByRole("button", { name: "بدء المحادثة" }).click();
  const card = page.locator("#queue");
  await expect(card).toContainText("سنرد عليك في أقرب وقت ممكن");
  const give = async (address) => {
    await card.getByRole("textbox").fill(address);
    await page.keyboard.press("Enter");
  };
  await give("noor@");
  await expect(card.getByRole("textbox")).toHaveAttribute("aria-invalid", "true");
  await look(page, "offline-address");
  await give("nor@example.com");
  await expect(card.getByRole("status")).toContainText("nor@example.com");
  await card.getByRole("button").click();
  await give("noor@example.com");
  await expect(card.getByRole("status")).toContainText("noor@example.com");
  await customer.reload();
  await expect(card.getByRole("status")).toContainText("noor@example.com");
  await look(page, "offline-address-saved");
  assert.deepEqual(customer.errors, []);
});

test("without a mail server no email is promised, and a left message can be parked", async ({ startNode, person }) => {
  const node = await startNode(UNSTAFFED);
  const customer = new Customer(await person(PHONE), "Cleo");
  await customer.begin(node.public, "Cleo", "Where is my order?");
  await expect(customer.page.locator("#queue")).toContainText("Our reply will be here when you return");
  await expect(customer.page.locator("main")).not.toContainText(/e-?mail/i);
  const ann = new Agent(await person(LAPTOP), "Ann");
  await ann.signIn(node.staff, "ann", PASSWORD);
  await ann.accept();
  await ann.write("What is the order number?");
  await ann.page.keyboard.press("Control+Enter");
  await customer.sees("What is the order number?");
  await ann.page.getByRole("region", { name: "Snoozed" }).getByText("Cleo").waitFor();
});

test("after the survey, a goodbye starts no conversation and a question does", async ({ startNode, person }) => {
  const node = await startNode(`${SHOP}async = true\nreopen_within = "1h"\nask_rating = true\n${account("ann", "agent")}`);
  const customer = new Customer(await person(PHONE), "Cleo");
  const { page } = customer;
  let reopenings = 0;
  page.on("request", (request) => {
    if (request.url().endsWith("/reopen")) reopenings += 1;
  });
  await customer.begin(node.public, "Cleo", "Where is my order?");
  const ann = new Agent(await person(LAPTOP), "Ann");
  await ann.signIn(node.staff, "ann", PASSWORD);
  await ann.accept();
  await ann.say("It arrives today.");
  await customer.sees("It arrives today.");
  await ann.conclude("solved", "");
  await page.getByRole("button", { name: /^4 .* stars$/ }).click();
  await page.getByLabel("Your comment").fill("Fast and friendly");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await page.getByText("Thank you for your feedback").first().waitFor();
  await customer.say("Thanks, bye");
  await customer.sees("Thanks, bye");
  await expect(page.getByRole("textbox")).toHaveValue("");
  await look(page, "offline-goodbye");
  assert.equal(reopenings, 0);
  await customer.say("And my invoice?");
  await ann.accept();
  await ann.sees("And my invoice?");
});
