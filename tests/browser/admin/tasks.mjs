// The usual set-up tasks after the checklist, in the order in which guide.mjs does them. None may show a key.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { activate } from "../support/browser.mjs";

async function apply(ann, version) {
  await ann.checked();
  await ann.review();
  await ann.seesNoKeys();
  await ann.apply(version);
}

/** Branding, a pre-chat question and the survey. The search and its result work by keyboard. */
export async function servicePage(ann, greeting) {
  const { page } = ann;
  const preview = page.frameLocator("iframe");
  await expect(page.locator(".admin-areas > li")).toHaveCount(10);
  await page.getByRole("searchbox").fill("hours");
  await page.keyboard.press("ArrowDown");
  await expect(page.locator(".admin-results a").first()).toBeFocused();
  await ann.checkpoint("admin-search");
  await ann.find("headline");
  await expect(ann.field("Headline")).toBeFocused();
  await page.keyboard.type("Ride on!");
  await preview.getByRole("heading", { name: "Ride on!" }).waitFor();
  await ann.field("Position").selectOption("Bottom left");
  await ann.field("Greeting").fill(greeting);
  await ann.checked();
  await ann.inspect("admin-service");
  await ann.field("Logo").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer: Buffer.from("no image") });
  await page.getByRole("alert").getByText("This file is not an image").waitFor();

  await ann.press("Pre-chat form");
  await ann.press("Add a question");
  await expect(ann.field("Label")).toBeFocused();
  await page.keyboard.type("Order number");
  await preview.getByLabel("Order number").waitFor();
  await preview.getByRole("button", { name: "Start chat" }).press("Enter");
  await ann.checkpoint("admin-question");
  await ann.find("survey stars");
  await expect(ann.field("Survey: stars and a comment")).toBeFocused();
  await expect(ann.field("Survey: stars and a comment")).toBeChecked();
  await page.keyboard.press("Space");
  await apply(ann, 4);
}

/** A skill, a second queue, agents, and a service with opening hours. */
export async function secondService(ann) {
  const { page } = ann;
  await ann.create("Skills", "Repairs");
  await ann.create("Teams", "Workshop");
  await ann.select("Skills", "Repairs");
  await ann.seesNoKeys();
  await ann.create("Agents", "Ben");
  await ann.change().getByText("Some required fields are still empty").waitFor();
  await expect(page.locator(".admin .error")).toHaveCount(0);
  await ann.press("Apply changes");
  await ann.change().getByRole("link", { name: "Agent Ben · Password" }).click();
  await expect(ann.field("Password")).toBeFocused();
  await ann.seesNoKeys();
  await page.keyboard.insertText("a long password for Ben");
  await ann.select("Teams", "Workshop");
  await ann.select("Skills", "Repairs");
  await ann.create("Services", "Repairs");
  await ann.field("Team").selectOption("Workshop");
  await ann.press("Hours and availability");
  await ann.press("New opening hours");
  await ann.field("Monday: closes at").fill("18:30");
  await ann.field("While closed").check();
  await page.frameLocator("iframe").getByRole("heading", { name: "Leave us a message" }).waitFor();
  await ann.checkpoint("admin-hours");
  await apply(ann, 7);
}

export async function importAndRetention(ann) {
  const { page } = ann;
  await ann.go("Import");
  const buffer = Buffer.from(
    "Name,Email,Role,Team\nCy Lee,cy@example.com,Agent,Support\nDee Roy,dee@example.com,Agent,Workshop\n",
  );
  await page.locator("input[type=file]").setInputFiles({ name: "team.csv", mimeType: "text/csv", buffer });
  await page.getByText("2 new, 0 changed").waitFor();
  await ann.seesNoKeys();
  await ann.press("Import 2 rows");
  await ann.press("Download the passwords");

  await ann.go("Retention");
  await page.getByRole("group", { name: "Service Plum Bikes" }).getByRole("textbox").fill("365");
  await ann.change().getByRole("link", { name: "Keep contacts for" }).click();
  await expect(ann.field("Keep contacts for")).toBeFocused();
  await ann.seesNoKeys();
  await page.keyboard.insertText("730");
  await ann.checked();
  await ann.review();
  await ann.checkpoint("admin-retention");
  await ann.apply(9);
  await ann.go("Agents");
  await page.getByRole("link", { name: "Dee Roy" }).waitFor();
  await ann.seesNoKeys();
  await ann.inspect("admin-team");
}

/** A question with two branches. One leads to a new queue, which needs an agent. */
export async function menu(ann) {
  await ann.create("Teams", "Продажи");
  await ann.page.getByText("Nobody is selected yet.").waitFor();
  await ann.find("menu");
  await ann.page.getByRole("heading", { level: 1, name: "Flows" }).waitFor();
  await ann.create("Flows", "Menu", "Route by topic");
  await expect(ann.field("Answer 2")).toHaveValue("Support");
  await ann.field("Answer 1").fill("Sales");
  await ann.press(/^2\. Team/);
  await ann.field("Team").selectOption("Продажи");
  await ann.press("Not used by a service yet");
  await ann.field("Plum Bikes").check();
  await ann.page.keyboard.press("Escape");
  await ann.press("Start the trial");
  await ann.press("Let time pass");
  await ann.page.getByText("Waiting for the team Продажи").waitFor();
  await ann.change().getByRole("link", { name: "Team Продажи" }).click();
  await ann.checkpoint("admin-queue");
  await ann.select("Members", "Cy Lee");
  await ann.change().getByText("it has no agents").waitFor({ state: "detached" });
  await apply(ann, 10);
}

/** From the provider's tile to a received test message. */
export async function whatsApp(ann, node, { url, control }) {
  await control("nodes", [node.public]);
  const table = await control("config?service=any&channel=whatsapp");
  const value = (key) => new RegExp(`^${key} = "(.*)"`, "m").exec(table)[1];
  const enter = (name) => activate(ann.page, name);
  const shows = (text) => ann.page.getByText(text).waitFor();
  await ann.go("Channels");
  await shows("Add a channel");
  await ann.checkpoint("channel-tiles");
  await enter("WhatsApp");
  await ann.page.getByRole("dialog").getByLabel("Service").selectOption("Plum Bikes");
  await enter("Continue");
  await ann.checkpoint("channel-account");
  await enter(/^Advanced/);
  await ann.field("API URL").fill(value("api_url"));
  await ann.field("Public URL").fill(url);
  await ann.field("Business account ID").fill(value("business_account_id"));
  await ann.field("Phone number ID").fill(value("phone_number_id"));
  await ann.field("App secret").fill(value("app_secret"));
  await ann.field("Token").fill("mistyped");
  await ann.apply(11);

  await shows("Checking the credentials failed");
  await enter("Edit the account");
  await enter("Replace Token");
  await ann.field("Token").fill(value("token"));
  await ann.apply(12);
  await enter("Next: Connect");
  await enter("Register at the provider");
  await shows("The channel is registered");
  const copied = (name) => ann.page.getByRole("group", { name }).locator("code").textContent();
  const challenge = `hub.mode=subscribe&hub.challenge=42&hub.verify_token=${await copied("Verify token")}`;
  assert.equal(await (await fetch(`${await copied("Webhook URL")}?${challenge}`)).text(), "42");
  // No check for keys: the names of Meta's webhook fields look like them.
  if (process.env.INSPECT_ALL) await ann.inspect("channel-connect");

  await enter("Next: Templates");
  await ann.page.locator(".channel-template").getByRole("checkbox").first().press("Space");
  await ann.apply(13);
  await ann.checkpoint("channel-templates");
  await enter("Next: Test message");
  await control("phones/whatsapp/1", { type: "text", text: await copied("Test message") });
  await shows("The channel works.");
  assert.ok((await control("phones/whatsapp/1")).messages.some(({ text }) => text.includes("your test message")));
  await ann.checkpoint("channel-test");
  await ann.create("Channels", "Mailbox", "Email", "Plum Bikes");
  await ann.checkpoint("channel-email");
  await ann.press("Discard");
  await ann.press("Discard all edits?");

  // The public URL has changed since the page was loaded.
  await ann.edit("Services", "support");
  await ann.page.frameLocator(`iframe[src^="${url}"]`).getByRole("heading", { name: "Ride on!" }).waitFor();
}

export async function secondUnit(ann) {
  await ann.find("business unit");
  await ann.press("New");
  await ann.page.getByRole("dialog").getByRole("textbox").fill("Rentals");
  await ann.press("Continue");
  await ann.select("Staff", "ann");
  await ann.checkpoint("admin-unit", { oneUnit: false });
  await ann.apply(14);
  await ann.go("Audit log");
  await ann.page.getByText("Agent ann, Unit Rentals").waitFor();
}

/** The customer of the first chat gave only her name, so she has no contact. */
export async function erasure(ann) {
  const { page } = ann;
  await ann.find("erase");
  await page.getByLabel("Name, email").fill("Maria");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: /^Maria/ }).waitFor();
  await ann.checkpoint("admin-erasure-search");
  await ann.press(/^Maria/);
  await ann.press("Erase…");
  await page.getByRole("dialog").getByLabel("Reference").fill("Ticket 7");
  await page.getByRole("dialog").getByRole("textbox").last().fill("1");
  await ann.press("Erase permanently");
  await page.getByRole("table").getByText("Ticket 7").waitFor();
}

/** Checks the exported configuration. */
export function assertStored(text) {
  for (const line of [
    /\[agent\.ann]\n(.+\n)*capacity = 3/,
    /\[reports]\nzone = "Europe\/Berlin"/,
    /\[queue\.support]\n(.+\n)*pull = true/,
    /units = \["main", "rentals"]/,
    /queues = \["support", "queue"]/,
    /dispositions = \["solved"/,
    /\[service\.support]\n(.+\n)*async = true/,
    /name = "order-number"/,
    /ask_rating = false/,
    /"mon 09:00-18:30", "tue-fri 09:00-17:00"/,
    /hours = "repairs"/,
    /dee@example\.com"]\n(.+\n)*capacity = 3/,
    /\nkeep = "365d"/,
    /contacts_keep = "730d"/,
  ]) {
    assert.match(text, line);
  }
}
