// The usual set-up tasks after the checklist, in the order in which guide.mjs does them. None may show a key.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";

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
  await ann.create("Queues", "Workshop");
  await ann.select("Skills", "Repairs");
  await ann.seesNoKeys();
  await ann.create("Agents", "Ben");
  await ann.change().getByText("Some required fields are still empty").waitFor();
  await expect(page.locator(".admin .error")).toHaveCount(0);
  await ann.press("Apply as version 7");
  await ann.change().getByRole("link", { name: "Agent Ben · Password" }).click();
  await expect(ann.field("Password")).toBeFocused();
  await ann.seesNoKeys();
  await page.keyboard.insertText("a long password for Ben");
  await ann.select("Queues", "Workshop");
  await ann.select("Skills", "Repairs");
  await ann.create("Services", "Repairs");
  await ann.field("Queue").selectOption("Workshop");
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

/** Checks the exported configuration. */
export function assertStored(text) {
  for (const line of [
    /\[agent\.ann]\n(.+\n)*capacity = 3/,
    /\[reports]\nzone = "Europe\/Berlin"/,
    /dispositions = \["solved"/,
    /name = "order-number"/,
    /ask_rating = false/,
    /"mon 09:00-18:30", "tue-fri 09:00-17:00"/,
    /hours = "repairs"/,
    /dee@example\.com/,
    /\nkeep = "365d"/,
    /contacts_keep = "730d"/,
  ]) {
    assert.match(text, line);
  }
}
