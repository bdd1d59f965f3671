// Drives the admin console by its labels and roles, as a user would.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { LAPTOP, look } from "../support/browser.mjs";
import { Agent } from "../support/pages.mjs";

export const PASSWORD = "holdfast-demo";
export { LAPTOP };

const [HASH] = /password_hash = ".*"/.exec(await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8"));

/** The table of a staff member of the unit and queue in `SHOP`, who signs in with `PASSWORD`. */
export const account = (name, ...roles) =>
  `[agent.${name}]\nnick = "${name}"\nunits = ["shop"]\nroles = ${JSON.stringify(roles)}\nqueues = ["desk"]\n${HASH}\n`;

export class Admin extends Agent {
  /** Signs in at `/admin` of the staff listener `url`. `errors` collects script errors and policy violations. */
  static async open(page, url, name, password = PASSWORD) {
    const admin = new Admin(page, name);
    await admin.signIn(`${url}/admin`, name, password, { ready: false });
    return admin;
  }

  /** Opens the best match of the console's search. */
  async find(words) {
    await this.page.getByRole("searchbox", { name: "Find a setting" }).fill(words);
    await this.page.keyboard.press("Enter");
  }

  /** Opens a page of the console by its title. */
  async go(title) {
    await this.find(title);
    await this.page.getByRole("heading", { level: 1, name: title }).waitFor();
  }

  /** Opens an entry of a section, by the name that it has in the configuration. */
  async edit(section, name) {
    await this.go(section);
    await this.page
      .getByRole("table")
      .locator(`a[href$="name=${encodeURIComponent(name)}"]`)
      .click();
    await this.form();
  }

  /** Adds an entry to the draft, and opens it. Flows and channels start from a `tile`, and a channel joins `service`. */
  async create(section, name, tile = "New", service = undefined) {
    await this.go(section);
    await this.press(tile);
    await this.page.getByRole("dialog").getByRole("textbox").fill(name);
    if (service) await this.page.getByRole("dialog").getByLabel("Service").selectOption(service);
    await this.press("Continue");
    await this.form();
  }

  form() {
    return this.page.locator(".admin-form, .admin-flow").first().waitFor();
  }

  /** An input of the open form. */
  field(label) {
    return this.page.locator(".admin-sheet").getByLabel(label, { exact: true });
  }

  /** Selects a checkbox of a list. */
  select(group, name) {
    return this.page.getByRole("group", { name: group, exact: true }).getByRole("checkbox", { name, exact: true }).check();
  }

  /** The panel of the pending change. */
  change() {
    return this.page.getByRole("complementary");
  }

  /** Opens the list of pending changes. */
  review() {
    return this.change()
      .getByRole("button", { name: /^Review/ })
      .click();
  }

  /** Fails if the page shows a key, a table header or a command, or with `oneUnit` the word "unit". */
  async seesNoKeys({ oneUnit = true } = {}) {
    await expect(this.page.locator("main").getByText(/^Loading/)).toHaveCount(0);
    // These are claims of identity providers.
    const text = (await this.page.locator("main").innerText()).replace(/phone_number\b|realm_access/g, "");
    assert.deepEqual(text.match(/.*(\b[a-z]+_[a-z]|\[[a-z]|\w = |TOML|holdfast [a-z]).*/g), null);
    if (oneUnit) assert.deepEqual(text.match(/.*\bunits?\b.*/gi), null);
  }

  /** Checks the page on a laptop and on a phone, where nothing may scroll sideways. */
  async inspect(name) {
    await this.page.setViewportSize(LAPTOP);
    await look(this.page, name, { phone: true });
  }

  /** A stop on a manager's way. Inspecting each takes too long for CI, so it needs `INSPECT_ALL=1`. */
  async checkpoint(name, options) {
    await this.seesNoKeys(options);
    if (process.env.INSPECT_ALL) await this.inspect(name);
  }

  /** Waits until the server has accepted the draft. */
  checked() {
    return this.change().getByText("Checked by the server: no errors").waitFor();
  }

  async apply(version) {
    await this.page
      .getByText(`Version ${version - 1} is active`)
      .first()
      .waitFor({ state: "attached" });
    await this.press("Apply changes");
    await this.change().getByText(`Applied as version ${version}.`).waitFor();
  }

  press(name) {
    return this.page.getByRole("button", { name, exact: true }).click();
  }
}
