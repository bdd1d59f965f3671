// Drives the admin console by its labels and roles, as a user would.

import { readFile } from "node:fs/promises";
import { Agent } from "../support/pages.mjs";

export const PASSWORD = "holdfast-demo";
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

  /** Follows a link of the console's navigation, and waits for its page. */
  async go(title) {
    await this.page
      .locator(".admin-nav")
      .getByRole("link", { name: new RegExp(`^${title}`) })
      .first()
      .click();
    await this.page.getByRole("heading", { level: 1, name: title }).waitFor();
  }

  /** Opens an entry of a section. */
  async edit(section, name) {
    await this.go(section);
    await this.page.getByRole("table").getByRole("link", { name, exact: true }).click();
    await this.form();
  }

  /** Adds an entry to the draft, and opens it. */
  async create(section, name) {
    await this.go(section);
    await this.press("New");
    await this.page.getByRole("dialog").getByRole("textbox").fill(name);
    await this.press("Continue");
    await this.form();
  }

  form() {
    return this.page.locator(".admin-form, .admin-flow").waitFor();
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

  /** Waits until the server has accepted the draft. */
  checked() {
    return this.change().getByText("Checked by the server: no errors").waitFor();
  }

  async apply(version) {
    await this.press(`Apply as version ${version}`);
    await this.change().getByText(`Applied as version ${version}.`).waitFor();
  }

  press(name) {
    return this.page.getByRole("button", { name, exact: true }).click();
  }
}
