// A supervisor goes through every view of the demo with key presses alone: nothing is clicked or focused by script.
// Each view is checked with axe and photographed, light and dark. It runs only with INSPECT_ALL=1.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { LAPTOP, look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

const TAB_STOPS_MAX = 120;
const SIZES = { phone: { width: 390, height: 780 }, laptop: LAPTOP };

/** The key that moves the focus toward an element, or nothing if it is there. */
function keyToward(element) {
  if (element === document.activeElement) return null;
  return document.activeElement.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_PRECEDING ? "Shift+Tab" : "Tab";
}

class Typist extends DeskUser {
  async tabTo(target) {
    await target.waitFor();
    for (let stops = 0; stops < TAB_STOPS_MAX; stops += 1) {
      const key = await target.evaluate(keyToward);
      if (!key) break;
      await this.page.keyboard.press(key);
    }
    await expect(target).toBeFocused();
    await expect(target).toBeInViewport();
  }

  async use(target) {
    await this.tabTo(target);
    await expect(target).not.toHaveCSS("outline-style", "none");
    await this.page.keyboard.press("Enter");
  }

  async enter(field, text, key = "Enter") {
    await this.tabTo(field);
    await this.page.keyboard.insertText(text);
    await this.page.keyboard.press(key);
  }

  go(name) {
    return this.use(this.page.getByRole("navigation").getByRole("link", { name }));
  }
}

/** For each view: a customer, their question, and a task. */
const VIEWS = {
  Team: [
    "Amira",
    /\?/,
    async (sue, inspect) => {
      await sue.use(sue.page.locator(".assign"));
      const field = sue.page.locator("#transfer input");
      await expect(field).toBeFocused();
      await inspect("assign");
      await sue.page.keyboard.press("Enter");
      await expect(sue.page.locator(".assign")).toHaveText("Sue");
    },
  ],
  Mine: [
    "Amira",
    /\?/,
    async (sue) => {
      await sue.use(sue.button("Complete"));
      await sue.phase("done");
    },
  ],
  Open: [
    "Lucy",
    "change the delivery address",
    async (sue) => {
      await sue.enter(sue.box(), "Yes, until noon.");
      await sue.sees("Yes, until noon.");
    },
  ],
  Snoozed: [
    "Marie",
    /./,
    async (sue, inspect) => {
      await sue.use(sue.button("Snooze"));
      await inspect("snooze");
      await sue.page.keyboard.press("Escape");
      await expect(sue.button("Snooze")).toBeFocused();
    },
  ],
  "Follow-up": ["Amira", /\?/, (sue) => sue.tabTo(sue.page.getByLabel("Your reply"))],
  All: [
    "Hannah",
    "Can it arrive by Friday?",
    async (sue, inspect) => {
      await sue.page.keyboard.press("Alt+p");
      await sue.tabTo(sue.button("Contact actions"));
      await inspect("contact");
      await sue.page.keyboard.press("Escape");
    },
  ],
};

test.skip(!process.env.INSPECT_ALL, "needs INSPECT_ALL=1");

for (const [size, viewport] of Object.entries(SIZES)) {
  test(`every view by keyboard on a ${size}`, async ({ startNode, person }) => {
    const [node, page] = await Promise.all([startNode(null, {}, ["--sample-inbox"]), person(viewport)]);
    const sue = new Typist(page, "Sue");
    const inspect = (name) => look(page, `keyboard-${size}-${name}`, { phone: false });
    await page.goto(node.staff);
    await sue.enter(page.getByLabel("Name"), "sue", "Tab");
    await sue.enter(page.getByLabel("Password"), "holdfast-demo");
    await sue.connected();
    for (const [view, [name, question, task]] of Object.entries(VIEWS)) {
      await sue.go(view);
      await sue.row(name).first().waitFor();
      if (size === "phone") await inspect(`${view}-list`);
      await sue.use(sue.row(name).first());
      await expect(page.locator(".sheet > header h2")).toContainText(name);
      await sue.box().waitFor();
      await expect(sue.log().locator(".text", { hasText: question }).last()).toBeInViewport();
      await inspect(view);
      await task(sue, inspect);
      if (size === "phone") await sue.use(page.getByRole("button", { name: /^Back to list/ }));
    }
    if (size === "phone") await expect(sue.row("Hannah").first()).toBeFocused();
    for (const [name, content] of Object.entries({ Contacts: "tbody button", Monitor: ".tiles", Reports: ".report-card" })) {
      await sue.go(name);
      await page.locator(content).first().waitFor();
      await inspect(name);
    }
    assert.deepEqual(sue.errors, []);
  });
}
