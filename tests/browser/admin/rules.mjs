// A manager automates a new installation without the manual, and an agent uses the result.
// With INSPECT_ALL=1, each page is checked with axe and photographed.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { DeskUser } from "../center/setup.mjs";
import { look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { Admin, account, LAPTOP, PASSWORD } from "./support.mjs";

const CLICKS_MAX = 10;
const INCOMPLETE = "Some required fields are still empty";
/** What the first-run checklist adds. There are no tags. With nobody available, a customer leaves a message. */
const TEAM = `
[queue.desk]
unit = "main"
pull = true
[service.support]
unit = "main"
queue = "desk"
async = true
reply_target = "4h"
timers = { absent_after = "1s", leave_after = "2s" }
${account("Ben", "agent") + account("Kim", "agent") + account("Sue", "supervisor")}`
  .replaceAll('"shop"', '"main"')
  .replace(/agent\.\w+/g, (table) => table.toLowerCase());

/** Counts the clicks that the page receives. Typing goes where the focus is, so reaching a field counts too. */
async function countClicks(page) {
  let clicks = 0;
  await page.exposeFunction("countClick", () => (clicks += 1));
  await page.addInitScript(() => addEventListener("pointerdown", () => window.countClick(), true));
  return async (task, steps) => {
    clicks = 0;
    await steps();
    console.log(`${task}: ${clicks} clicks`);
    assert.ok(clicks > 0 && clicks <= CLICKS_MAX, `${task} took ${clicks} clicks`);
  };
}

async function type(field, text) {
  await field.click();
  await field.pressSequentially(text);
}

async function makeRules(ann, within) {
  const { page } = ann;
  const link = (name) => page.getByRole("link", { name, exact: true }).click();
  const example = async (title) => {
    await link("Automation");
    await ann.press(title);
    await expect(page.locator(".verdict")).toHaveText(INCOMPLETE);
    await expect(page.locator(".admin-notes .error")).toHaveCount(0);
  };
  await within("tag and share refunds", async () => {
    await example("Tag and share refunds");
    await ann.select("Share among", "Ben");
    await ann.select("Share among", "Kim");
    await ann.press("Try on last month");
    const result = page.getByText("It would have matched 1 of 1 conversation in the last 30 days.");
    await result.waitFor();
    await ann.checkpoint("rule");
    // A run that starts in the same frame as a change must finish too.
    const kim = page.getByRole("group", { name: "Share among", exact: true }).getByRole("checkbox", { name: "Kim" });
    const changeAndTry = async (checkbox) => {
      checkbox.click();
      await new Promise((resolve) => setTimeout(resolve));
      document.querySelector(".rule-test button").click();
    };
    for (const _ of ["off", "on"]) {
      await kim.evaluate(changeAndTry);
      await result.waitFor();
    }
    await ann.apply(2);
  });
  await within("report overdue replies", async () => {
    await example("Report overdue replies");
    await ann.select("Notify", "Sue");
    await ann.apply(3);
  });
  await link("See all reply targets, which decide when a reply is late");
  await link("Reply target in the inbox of Support: 4 hours");
  await expect(page.getByLabel("Reply target in the inbox").first()).toBeFocused();
  await within("file notices, without an example", async () => {
    await link("Automation");
    await ann.press("New rule");
    await type(page.getByRole("dialog").getByRole("textbox"), "Carrier notices");
    await ann.press("Continue");
    await ann.press("Sender");
    await type(page.getByRole("textbox", { name: "Sender" }), "news@carrier.example, parcels.example");
    await ann.press("Close without reply");
    await ann.apply(4);
  });
  await link("Automation");
  const sentences = [
    /^When a customer writes, if the message contains “refund”, .*: tag it Refund and assign it to Ben or Kim\.$/,
    "When a conversation enters the inbox, if it is tagged Refund: assign it to Ben or Kim.",
    "When a reply is overdue: notify Sue.",
    "When a conversation enters the inbox, if it is from news@carrier.example or parcels.example: close it without a reply.",
  ];
  await expect(page.locator(".rule-list > li > p")).toHaveText(sentences);
  await page.getByRole("button", { name: "Try on last month" }).first().click();
  await expect(page.getByRole("link", { name: "Example 1" })).toHaveAttribute("href", /open=[\w-]+$/);
  await ann.checkpoint("rules");
  await ann.press("Move Carrier notices up");
  await ann.press("Delete The reply to this customer is overdue");
  await ann.press("Move Carrier notices up");
  await ann.apply(5);
  await expect(page.locator(".rule-list > li > p")).toHaveText([sentences[0], sentences[3], sentences[1]]);

  await link("Share refunds");
  await ann.press("Reply automatically");
  const reply = page.getByRole("textbox", { name: "Reply automatically" });
  await reply.fill("Hello {Frist name}");
  await page.getByText("{Frist name} is not a placeholder").waitFor();
  await reply.fill("Hello ");
  await ann.press("First name");
  await reply.pressSequentially(", we are on it.");
  await expect(reply).toHaveValue("Hello {First name}, we are on it.");
  await ann.checkpoint("rule-reply");
  await ann.apply(6);
}

async function makeMacro(sue) {
  const { page } = sue;
  await sue.press("New response");
  await type(page.getByLabel("Name", { exact: true }), "paid");
  await type(page.getByLabel("Text", { exact: true }), "We have paid it back, {First name}.");
  await sue.press("Add a tag");
  await type(page.getByRole("textbox", { name: "Find a tag" }), "Paid back");
  await sue.press("Create the tag “Paid back”");
  await expect(page.getByRole("dialog").getByLabel("Priority")).toBeFocused();
  await page.keyboard.type("20");
  if (process.env.INSPECT_ALL) await look(page, "new-tag");
  await sue.press("Create");
  await page.getByRole("button", { name: "Remove tag Paid back" }).waitFor();
  await page.getByRole("radio", { name: "Complete" }).click();
  await sue.press("Save");
  await page.getByText("Saved. Agents can use it now.").waitFor();
}

async function useMacro(ben, kim, name) {
  for (const user of [ben, kim]) {
    await user.view("Open");
    await user.open(name);
  }
  await ben
    .log()
    .getByText(/Rule “\W?Share refunds\W?” ran/)
    .waitFor();
  await ben.sees("Hello Lena, we are on it.");
  await expect(ben.page.locator(".assign")).toHaveText(/^(Ben|Kim)/);
  await ben.box().fill("/paid");
  await ben.page.getByRole("option", { name: /paid it back/ }).click();
  await expect(ben.box()).toHaveValue("We have paid it back, Lena.");
  const steps = ben.page.locator(".macro");
  await expect(steps).toHaveText(/Send will also:\s*Tag Paid back\s*Complete/);

  await kim.say("I am checking your order.");
  await ben.sees("I am checking your order.");
  await ben.box().press("Enter");
  await ben
    .panel()
    .locator(".composer")
    .getByText(/colleague/)
    .waitFor();
  await expect(ben.box()).toHaveValue("We have paid it back, Lena.");
  await expect(steps).toHaveText(/Send will also:\s*Tag Paid back\s*Complete/);
  if (process.env.INSPECT_ALL) await look(ben.page, "macro-held");
  // A step that was wrongly queued would have been stored before this note.
  await ben.whisper("Kim was faster.");
  await kim.sees("Kim was faster.");
  await expect(kim.button("Remove tag Paid back")).toHaveCount(0);
  await kim.phase("open");

  await ben
    .panel()
    .getByRole("radio", { name: /^Reply to/ })
    .check();
  await ben.box().press("Enter");
  await kim.sees("We have paid it back, Lena.");
  await ben.phase("done");
  await kim.button("Remove tag Paid back").waitFor();
}

test("rules and macros take at most ten clicks each", async ({ folder, startNode, person }) => {
  await writeFile(path.join(folder, "password"), PASSWORD);
  await promisify(execFile)(BINARY, ["init", "--admin", "ann", "--password-file", "password"], { cwd: folder });
  const node = await startNode((await readFile(path.join(folder, "center.toml"), "utf8")) + TEAM);
  const write = async (nick, text) => {
    const body = JSON.stringify({ service: "support", nick, text, contact: { email: `${nick[0]}@customer.test` } });
    const headers = { "Content-Type": "application/json" };
    assert.ok((await fetch(`${node.public}/v1/sessions`, { method: "POST", headers, body })).ok);
  };
  await write("Omar Aziz", "Can I have my money back?");
  const page = await person(LAPTOP);
  const within = await countClicks(page);
  const ann = await Admin.open(page, node.staff, "ann");
  await makeRules(ann, within);
  await write("Lena Fox", "Where is my refund?");
  const sue = new Admin(await person(LAPTOP), "Sue");
  const withinForSue = await countClicks(sue.page);
  await sue.signIn(`${node.staff}/responses`, "sue", PASSWORD, { ready: false });
  await withinForSue("a supervisor's macro that replies, sets a new tag and completes", () => makeMacro(sue));
  if (process.env.INSPECT_ALL) await look(sue.page, "macro");
  await ann.edit("Tags", "paid-back");
  await expect(ann.field("Priority")).toHaveValue("20");
  const [ben, kim] = [await DeskUser.arrive(await person(), node, "ben"), await DeskUser.arrive(await person(), node, "kim")];
  await useMacro(ben, kim, "Lena Fox");
  assert.deepEqual([...ann.errors, ...sue.errors, ...ben.errors], []);
});
