// pages.mjs: drives the two pages as a person would: by labels, buttons and the keyboard. It never calls the API and
// never reads a page's variables.

import { until } from "./node.mjs";

const PATIENCE = 15_000;

/** What both pages have in common: a log of messages and a box to write in. */
class ChatPage {
  constructor(page, name) {
    this.page = page;
    this.name = name;
    this.errors = [];
    page.setDefaultTimeout(PATIENCE);
    page.on("pageerror", (error) => this.errors.push(`${name}: ${error}`));
    // Refused connections while the node is dead are reported as console errors; those are what the test is about.
    page.on("console", (line) => {
      if (line.type() === "error" && !/ERR_|WebSocket|Failed to load resource/.test(line.text())) this.errors.push(`${name}: ${line.text()}`);
    });
  }

  /** The messages that are certain, in the order in which the page shows them. */
  messages() {
    return this.log().locator(".message:not(.note, .shared)").evaluateAll((nodes) => nodes.map((n) => ({
      seq: Number(n.dataset.seq),
      text: n.querySelector(".text").textContent,
      whisper: n.classList.contains("whisper"),
    })));
  }

  async pending() {
    return this.panel().locator(".pending .message").allTextContents();
  }

  async sees(text) {
    await until(`${this.name} sees "${text}"`, PATIENCE, async () => (await this.messages()).some((m) => m.text === text));
  }

  /** Chooses a file in the dialog that the button opens. */
  async attach(name, mimeType, buffer) {
    const asked = this.page.waitForEvent("filechooser");
    await this.panel().getByRole("button", { name: "Attach a file" }).click();
    await (await asked).setFiles({ name, mimeType, buffer });
  }

  /** The names of the files in the log. */
  files() {
    return this.log().locator(".shared").evaluateAll((nodes) => nodes.map((n) => (n.querySelector("img")?.alt ?? n.querySelector(".cut")?.textContent)));
  }

  /** Waits until a picture is drawn, and answers how wide it is. */
  async picture(name) {
    const img = this.log().getByRole("img", { name });
    await img.waitFor();
    await until(`${this.name} is shown ${name}`, PATIENCE, () => img.evaluate((node) => node.complete && node.naturalWidth > 0));
    return img.evaluate((node) => node.naturalWidth);
  }

  async say(text) {
    await this.write(text);
    await this.page.keyboard.press("Enter");
  }

  async write(text) {
    await this.box().focus();
    await this.page.keyboard.insertText(text);
  }

  draft() { return this.box().inputValue(); }

  async connected() {
    await this.page.locator('#line[data-state="connected"]').waitFor();
  }

  async reload() {
    await this.page.reload();
    await this.connected();
  }
}

/** Pastes a picture named shot.png. */
export const paste = (box, bytes) =>
  box.evaluate(
    (target, png) => {
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File([Uint8Array.from(png)], "shot.png", { type: "image/png" }));
      target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    },
    [...bytes],
  );

export class Customer extends ChatPage {
  panel() { return this.page.locator("#chat"); }

  log() { return this.page.locator("#log"); }

  box() { return this.page.getByLabel("Message", { exact: true }); }

  async begin(url, nick, question, { hasHome = false } = {}) {
    await this.page.goto(`${url}/chat?service=support`);
    if (hasHome) await this.page.getByRole("button", { name: "Send us a message" }).click();
    await this.page.getByLabel("Your name").fill(nick);
    await this.page.getByLabel("Your question").fill(question);
    await this.page.getByRole("button", { name: "Start chat" }).click();
    await this.connected();
  }

  /** Told by the line below the log or by the flow in the log: either is being told. */
  async isTold(pattern) {
    await until(`${this.name} is told ${pattern}`, PATIENCE, async () => {
      const banner = await this.page.locator("#queue").textContent();
      return pattern.test(banner) || (await this.messages()).some((m) => pattern.test(m.text));
    });
  }

  async end() {
    await this.page.getByRole("button", { name: "Menu" }).click();
    await this.page.getByRole("button", { name: "End chat" }).click();
  }
}

export class Agent extends ChatPage {
  panel() { return this.page.locator(".panel"); }

  log() { return this.panel().locator(".log:not(.pending)"); }

  box() { return this.panel().locator("#write"); }

  async attach(name, mimeType, buffer) {
    await super.attach(name, mimeType, buffer);
    await this.panel().locator(".held").getByText(name).waitFor();
    await this.box().press("Enter");
  }

  async signIn(url, agent, password, { ready = true } = {}) {
    await this.page.goto(url);
    await this.page.getByLabel("Name").fill(agent);
    await this.page.getByLabel("Password").fill(password);
    await this.page.getByRole("button", { name: "Sign in" }).click();
    await this.connected();
    if (!ready) return;
    await this.page.getByRole("button", { name: "Unavailable" }).click();
    await this.page.locator('#ready[aria-pressed="true"]').waitFor();
  }

  async accept() {
    await this.page.getByRole("button", { name: "Accept" }).click();
    await this.phase("open");
  }

  phase(phase) {
    return this.page.locator(`.panel[data-phase="${phase}"]`).waitFor();
  }

  /** Shows a view of the inbox, such as "Team". */
  view(name) {
    return this.page.getByRole("navigation", { name: "Views" }).getByRole("link", { name }).click();
  }

  row(text) {
    return this.page.locator(".line", { hasText: text });
  }

  /** Opens the conversation with this customer. */
  async open(nick) {
    await this.page.locator(".line", { hasText: nick }).first().click();
    await this.page.locator(".sheet").getByRole("heading", { level: 2, name: nick }).waitFor();
  }

  async whisper(text) {
    await this.panel().getByRole("radio", { name: "Internal note" }).check();
    await this.say(text);
    await this.panel().getByRole("radio", { name: /^Reply to/ }).check();
  }

  /** Without `text`, only the dots. */
  async seesTyping(text) {
    await this.panel().locator(text ? ".writing .customer .preview" : ".writing .customer .dots", { hasText: text }).waitFor();
  }

  /** Hands on to a colleague or a queue, with a word for them. */
  async transfer(to, note) {
    await this.panel().getByRole("button", { name: "Transfer" }).first().click();
    await this.page.getByRole("combobox", { name: "Team or agent" }).fill(to);
    await this.page.keyboard.press("Enter");
    await this.page.getByLabel("Transfer note").fill(note);
    await this.page.locator("form.transfer").getByRole("button", { name: "Transfer" }).click();
  }

  async conclude(disposition, note) {
    // During wrap-up, the form replaces the message box.
    if (!(await this.panel().locator("form.conclude").isVisible())) await this.page.keyboard.press("Control+e");
    await this.panel().getByRole("combobox", { name: "Outcome" }).fill(disposition);
    await this.panel().getByLabel("Closing note").fill(note);
    await this.panel().locator("form.conclude").getByRole("button", { name: /^Complete/ }).click();
    await this.phase("done");
  }

  /** What shows of the desk while its tab is in the background. */
  sign() {
    return this.page.evaluate(() => [document.title, document.querySelector('link[rel="icon"]').href]);
  }
}
