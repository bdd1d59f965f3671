// Two agents work through the demo's inbox together, in Chromium.
// With INSPECT_ALL=1, every view is checked with axe and photographed on a laptop and a phone, light and dark.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { activate, hold, IS_BRIEF, LAPTOP, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

const inspect = ({ page }, name) => process.env.INSPECT_ALL && look(page, `workspace-${name}`);
const keys = async ({ page }, ...all) => {
  for (const key of all) await page.keyboard.press(key);
};

const STEPS = {
  async "reading shows the question, has a URL, and clears the unread mark"({ ann }) {
    await expect(ann.row("Hannah")).toContainText(/Unread.*\d+ min.*Wrong items in order 48213.*Please send the pan/);
    await inspect(ann, "start");
    await ann.row("Hannah").press("Enter");
    await expect(ann.log().getByText("Can it arrive by Friday?")).toBeInViewport();
    await expect(ann.row("Hannah")).not.toContainText("Unread");
    await ann.write("Yes, it ships today.");
    await ann.reload();
    await expect(ann.box()).toHaveValue("Yes, it ships today.");
    await ann.log().locator("details.events").first().waitFor();
    await look(ann.page, "workspace-mine");
  },

  async "one key sends and completes, or sends and snoozes"({ ann }) {
    await ann.box().press("Control+Shift+Enter");
    await ann.phase("done");
    await ann.sees("Yes, it ships today.");
    await ann.row("Hannah").waitFor({ state: "detached" });
    await ann.open("Tom");
    await ann.sees("they don't have it");
    await ann.write("I am asking the courier.");
    await keys(ann, "Control+Enter");
    await ann.row("Tom Becker").waitFor({ state: "detached" });
    await ann.view("Snoozed");
    await ann.row("Tom Becker").waitFor();
    await inspect(ann, "snoozed");
  },

  async "a late response does not change the open conversation"({ ann }) {
    const release = await hold(ann.page, "**/pull");
    await activate(ann.page, "Resume");
    await ann.open("Marie");
    const response = ann.page.waitForResponse("**/pull");
    release();
    await (await response).finished();
    await ann.row("Tom Becker").waitFor({ state: "detached" });
    await expect(ann.page.locator(".sheet > header h2")).toContainText("Marie");
  },

  async "spam leaves with one click, and needs no follow-up"({ ann }) {
    await ann.view("Team");
    // The composer appears late, and leaves the focus where the agent has put it.
    const release = await hold(ann.page, "**/channel");
    await ann.open("Best Rank");
    await ann.button("Mark as spam").focus();
    release();
    await ann.button("Attach a file").waitFor();
    await expect(ann.button("Mark as spam")).toBeFocused();
    await keys(ann, "Enter");
    await ann.row("Best Rank").waitFor({ state: "detached" });
    await ann.open("Amira");
    await expect(ann.box()).toBeFocused();
    await keys(ann, "Control+e");
    await inspect(ann, "complete");
    await keys(ann, "Control+e");
    await ann.view("Follow-up");
    await expect(ann.page.locator(".line .name > b")).toHaveText(["Amira Haddad"]);
    await ann.page.getByLabel("Your reply").waitFor();
    await inspect(ann, "follow-up");
  },

  async "colleagues see who is replying, and the second reply is held back"({ ann, ben }) {
    for (const user of [ann, ben]) {
      await user.view("Team");
      await user.open("Lucy");
      await user.sees("change the delivery address");
    }
    await ben.write("Yes, what is the new one?");
    await expect(ann.page.locator(".replying")).toHaveText(/Ben\W* is replying/);
    await inspect(ann, "team");
    await ann.page.context().setOffline(true);
    await ann.say("No, sorry.");
    await keys(ann, "Alt+ArrowUp");
    await keys(ben, "Enter");
    await expect(ben.page.locator(".assign")).toHaveText("Ben");
    await ann.page.context().setOffline(false);
    await ann.page.getByRole("button", { name: /^Not saved: \W?Lucy/ }).click();
    await ann.page.getByText("a colleague has just replied").waitFor();
    await ann.page.locator(".take-back").click();
    await expect(ann.box()).toHaveValue("No, sorry.");
  },

  async "a reply that arrives during a draft holds it back once, also after a reload"({ ann, ben }) {
    await ben.say("I can change it until noon.");
    await ann.sees("until noon");
    await ann.reload();
    await ann.sees("until noon");
    await ann.box().press("Enter");
    await ann.page.getByText("a colleague has just replied").waitFor();
    await activate(ann.page, "Send anyway");
    await ben.sees("No, sorry.");
  },

  async "a reply that arrives while a file waits for Send holds it back"({ ann, ben }) {
    const [chooser] = await Promise.all([ann.page.waitForEvent("filechooser"), ann.button("Attach a file").click()]);
    await chooser.setFiles({ name: "form.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF-1.4\n") });
    await ann.button(/^Do not send .form.pdf/).waitFor();
    await ben.say("We can, in fact.");
    await ann.sees("We can, in fact.");
    await ann.box().press("Enter");
    await ann.page.getByText("a colleague has just replied").waitFor();
    await inspect(ann, "file");
    await ann.page.locator(".files .why button").first().click();
    await ben.log().getByText("form.pdf").waitFor();
  },

  async "a mention and an assignment arrive under Mine"({ ann, ben }) {
    await ben.view("Mine");
    await ann.view("Open");
    await ann.open("Jonas");
    await expect(ann.box()).toBeFocused();
    await keys(ann, "Alt+w");
    await ann.write("Is this covered, @b");
    await ann.page.getByRole("option", { name: "Ben" }).waitFor();
    await inspect(ann, "open");
    await keys(ann, "Enter", "?", "Enter");
    await Promise.all([ben.page.waitForResponse("**/seen"), ben.row(/Jonas.*Mentioned/).press("Enter")]);
    await ben.sees("Is this covered, @Ben");
    await expect(ben.page.getByRole("radio", { name: "Internal note" })).toBeChecked();
    await expect(ben.page.locator(".assign")).toHaveText("Assign");
    await ann.open("Mateo");
    await expect(ann.box()).toBeFocused();
    await keys(ann, "Alt+t");
    await inspect(ann, "assign");
    await keys(ann, "b", "e", "n", "Enter");
    await ben.row(/Mateo.*Unread/).press("Enter");
    await ben.row("Jonas").waitFor({ state: "detached" });
  },

  async "the addresses of the earlier pages are forwarded"({ ben, node }) {
    const session = await ben.panel().getAttribute("data-session");
    await ben.page.goto(`${node.staff}/#inbox/parked/${session}`);
    await expect(ben.page).toHaveURL(`${node.staff}/?view=snoozed&open=${session}`);
    await ben.page.goto(`${node.staff}/?view=all&state=closed&open=${session}`);
    await ben.sees("steel wok");
    await ben.open("Sam");
    await ben.button("Reopen").waitFor();
    await inspect(ben, "all");
    await ben.page.goto(`${node.staff}/#session=${session}`);
    await ben.page.locator(".embedded #write").waitFor();
  },

  async "a colleague who is mentioned in a live chat sees the customer's history, and answers by note"({ ann, ben, node }) {
    const options = { service: "care", contact: { email: "rosa@example.com" } };
    const [earlier, sue] = await Promise.all([Caller.come(node, "Rosa", "Is it in stock?", options), Staff.signIn(node, "sue")]);
    await sue.call("POST", `sessions/${earlier.session}/conclude`, { dismiss: true });
    await ben.page.goto(node.staff);
    await ben.setReady(true);
    const rosa = await Caller.come(node, "Rosa", "Hello", options);
    await ben.accept();
    await ben.whisper("@Ann do you know her?");
    await ann.view("Mine");
    await ann.open("Rosa");
    await ann.say("She asked before.");
    await ben.sees("She asked before.");
    assert.ok(!(await rosa.texts()).includes("She asked before."));
    await inspect(ann, "guest");
    await ann.side().locator(".past button").click();
    await ann.sees("Is it in stock?");
    return { rosa };
  },

  async "a snoozed live chat continues in the inbox, and a long message is shown from its start"({ ben, rosa }) {
    const text = `Can I return it?${"\nA line of the signature".repeat(60)}`;
    await activate(ben.page, "Snooze");
    await ben.page
      .getByRole("button", { name: /^Snooze until/ })
      .first()
      .press("Enter");
    await ben.button("Resume").waitFor();
    await rosa.say(text);
    await ben.sees("Can I return it?");
    await expect(ben.page.locator(".assign")).toHaveText("Ben");
    await ben.reload();
    const [message, roll] = [ben.log().getByText("Can I return it?"), ben.page.locator(".roll")];
    await expect.poll(async () => Math.abs((await message.boundingBox()).y - (await roll.boundingBox()).y)).toBeLessThan(50);
  },

  async "a customer's message during a draft keeps the conversation open"({ ben, rosa }) {
    for (const button of ["Send and snooze", "Send and complete"]) {
      await ben.write(`Reply by ${button}`);
      await rosa.say(`Question before ${button}`);
      await ben.sees(`Question before ${button}`);
      await activate(ben.page, button);
      await ben.sees(`Reply by ${button}`);
      await ben.page.getByText("Still open: the customer has just written").waitFor();
      await ben.page.locator(".throw-away").click();
    }
    await activate(ben.page.locator(".sheet > header"), "Complete");
    await ben.phase("done");
  },

  async "a phone shows one pane, and Back returns to the list"({ ann }) {
    const { page } = ann;
    await page.setViewportSize({ width: 390, height: 780 });
    await page.getByRole("button", { name: /^Back to list/ }).click();
    for (const view of ["All", "Follow-up", "Snoozed", "Open", "Team"]) {
      await ann.view(view);
      await page.locator(".line").first().waitFor();
      await inspect(ann, `list-${view}`);
    }
    await ann.open("Greta");
    await expect(ann.log().getByText("reissue invoice")).toBeInViewport();
    await expect(ann.row("Greta")).toBeHidden();
    await page.goBack();
    await expect(ann.row("Greta")).toBeVisible();
    await expect(page.locator(".rail").getByText("Contacts")).toBeInViewport();
    await expect(page.locator("kbd:visible")).toHaveCount(0);
  },
};

test.skip(IS_BRIEF, "a long walkthrough; needs FULL_SWEEPS=1");

test("the team's workspace", async ({ startNode, person }) => {
  const node = await startNode(null, {}, ["--sample-inbox"]);
  const [ann, ben] = await Promise.all(["ann", "ben"].map(async (name) => DeskUser.arrive(await person(LAPTOP), node, name)));
  const shared = { ann, ben, node };
  for (const [name, step] of Object.entries(STEPS)) Object.assign(shared, await test.step(name, () => step(shared)));
  assert.deepEqual([...ann.errors, ...ben.errors], []);
});
