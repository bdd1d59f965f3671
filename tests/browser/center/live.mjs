// An agent's live chats are listed above every view of the inbox.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { LAPTOP, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

test("live chats are listed above every view, whatever its filter", async ({ startNode, person }) => {
  const node = await startNode(null, {}, ["--sample-inbox"]);
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const { page } = ann;
  await ann.setReady(true);
  const rosa = await Caller.come(node, "Rosa", "Is it in stock?");
  await ann.accept();
  await ann.say("Yes, we have three.");
  await ann.sees("Yes, we have three.");
  await Caller.come(node, "Cleo", "Where is my parcel?");
  await ann.accept();
  const names = page.locator(".lines section:is(.waiting, .answered) .name > b");
  for (const view of ["Follow-up", "Snoozed", "Open", "All", "Team", "Mine"]) {
    await ann.view(view);
    await expect(names).toHaveText(["Cleo", "Rosa"]);
  }
  for (const query of ["text=Hannah", "view=team&channel=none", "view=all&q=invoice"]) {
    await page.goto(`${node.staff}/?${query}`);
    await expect(names).toHaveText(["Cleo", "Rosa"]);
  }
  await page.locator(".hit").first().waitFor();
  await look(page, "live-all", { phone: true });

  await ann.view("Team");
  await ann.open("Lucy");
  await page.mouse.move(900, 400);
  await rosa.say("Any news?");
  await expect(ann.section("Live: needs reply")).toContainText("Any news?");
  await look(page, "live-team");
  await page.keyboard.press("Alt+1");
  await expect(page.locator(".sheet > header h2")).toContainText("Cleo");

  // A bulk action on a filtered list must not reach the chats above it.
  await page.goto(`${node.staff}/?text=Hannah`);
  await page.getByRole("checkbox", { name: /Hannah/ }).check();
  await ann.button("Select all").click();
  await expect(page.locator(".lines").getByRole("checkbox", { checked: true })).toHaveCount(1);

  await page.setViewportSize({ width: 390, height: 780 });
  await page.goto(`${node.staff}/?view=team`);
  await expect(ann.row("Rosa")).toBeInViewport();
  await expect(page.locator(".entries .line").first()).toBeInViewport();
  await look(page, "live-team-phone");
  assert.deepEqual(ann.errors, []);
});
