// people.mjs: two more people for the browser tests: a customer whose chat is framed by another site, and a supervisor. Like pages.mjs, they
// use labels, buttons and the keyboard only.

import { until } from "./node.mjs";
import { Customer } from "./pages.mjs";

/** A customer on somebody else's page, where the chat lives in a frame. */
export class Visitor extends Customer {
  constructor(page, name, site) {
    super(page, name);
    this.site = site;
  }

  frame() { return this.page.frameLocator('iframe[title="Ask us"]'); }

  panel() { return this.frame().locator("#chat"); }

  log() { return this.frame().locator("#log"); }

  box() { return this.frame().getByLabel("Message", { exact: true }); }

  connected() { return this.frame().locator('#line[data-state="connected"]').waitFor(); }

  async begin(question) {
    await this.page.goto(this.site);
    await this.page.getByRole("button", { name: "Ask us" }).click();
    await this.frame().getByLabel("Your name").fill("Maria");
    await this.frame().getByLabel("Your question").fill(question);
    await this.frame().getByRole("button", { name: "Start chat" }).click();
    await this.connected();
  }
}

export class Supervisor extends Customer {
  panel() { return this.page.locator(".seat"); }

  /** Of what is followed on the watch, or of a record. */
  log() { return this.page.locator(".seat .log, .panel .log"); }

  box() { return this.panel().locator('textarea[name="text"]'); }

  async signIn(url, agent, password) {
    await this.page.goto(`${url}/watch`);
    await this.page.getByLabel("Name").fill(agent);
    await this.page.getByLabel("Password").fill(password);
    await this.page.getByRole("button", { name: "Sign in" }).click();
    await this.page.locator(".tiles").waitFor();
  }

  /** The rows of the view Open, to which the monitor links. */
  async rows() {
    if (this.page.url().includes("/watch")) await this.page.getByRole("link", { name: "Open conversations" }).click();
    return this.page.locator(".line");
  }

  /** The list has somebody, and says where they are. */
  async person(name, where) {
    const row = (await this.rows()).filter({ hasText: name });
    await this.page.locator(".lines section", { has: row, hasText: where }).waitFor();
  }

  /** Looks into a conversation, unseen. */
  async look(name) {
    await (await this.rows()).filter({ hasText: name }).click();
    await this.page.getByRole("link", { name: "Monitor or coach" }).click();
    await this.panel().getByRole("radio", { name: "Monitor", checked: true }).waitFor();
  }

  async coach() {
    await this.panel().getByText("Coach", { exact: true }).click();
    await this.box().waitFor();
  }

  /** Finds the newest conversation that ended so, and opens it. */
  async findRecord(url, result) {
    const hit = this.page.locator(".hit", { hasText: result });
    // The list may lag behind the conversation by a moment.
    await until(`a record with the result ${result}`, 10_000, async () => {
      await this.page.goto(`${url}/?view=all`);
      await this.page.locator(".hit").first().waitFor();
      return (await hit.count()) > 0;
    });
    await hit.first().click();
    await this.log().locator(".message").first().waitFor();
  }
}
