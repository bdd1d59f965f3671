// The inbox, the contacts page, availability in Transfer, reply notifications and survey comments, in Chromium.
// With INSPECT_ALL=1, every view is checked with axe and photographed on a laptop and a phone.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { SECRET, serve } from "../flows/outside.mjs";
import { center, Staff } from "../screenshots/shop.mjs";
import { hold, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { DeskUser } from "./setup.mjs";

const LAPTOP = { width: 1366, height: 768 };
const COMMENT = "Quick and friendly. The <new> lid fits.";
const NAMES = ["Hannah Weber", "Diego Álvarez", "Mei Chen", "Sean Murphy", "Priya Nair", "Tom Becker"];

const tables = (url) => `
[tag.refund]
title = "Refund"
[workbin.returns]
unit = "demo"
title = "Returns"
[queue.support]
unit = "demo"
pull = true
[service.orders]
unit = "demo"
queue = "support"
async = true
ask_rating = true
dispositions = ["solved"]
[messaging]
public_url = "${url}"
[channel.app]
kind = "open"
service = "orders"
url = "${url}"
secret = "${SECRET}"
`;

const inspect = (page, name) => process.env.INSPECT_ALL && look(page, name);

/** Uses only the keyboard. */
class InboxUser extends DeskUser {
  go(name) {
    return this.page.getByRole("link", { name: new RegExp(`^${name}`) }).press("Enter");
  }

  list() {
    return this.page.locator(".lines");
  }

  lists(names) {
    return expect(this.list().locator(".name > b")).toHaveText(names);
  }

  read(name) {
    return this.row(name).press("Enter");
  }

  press(name, within = this.list()) {
    return this.button(name, within).and(this.page.locator(":enabled")).press("Enter");
  }

  async act(action, ...names) {
    for (const name of names) await this.list().getByLabel(`Select ${name}`).press("Space");
    await this.press(action);
  }

  async assign(name, target, keptHours) {
    await this.act("Assign", name);
    await this.dialog().getByRole("combobox").fill(target);
    await this.page.keyboard.press("Enter");
    if (keptHours) await this.dialog().getByLabel("Handover").selectOption(keptHours);
    await inspect(this.page, `inbox-assign-${target}`);
    await this.press("Assign", this.dialog());
  }

  results(...texts) {
    return expect(this.page.locator(".bulk-results li")).toHaveText(texts);
  }
}

const STEPS = {
  async "an agent sees and changes only what the policy allows"({ ann, sue, api }) {
    for (const user of [ann, sue]) {
      await user.go("Inbox");
      await user.go("My teams");
    }
    await sue.lists([...NAMES.slice(0, 4), "Yuki Sato"]);
    await ann.lists(NAMES.slice(0, 4));
    await sue.list().getByText("Do you ship to Japan?").waitFor();
    // A reload that began before the selection ends while its dialog is open.
    const release = await hold(sue.page, /view=waiting/);
    await sue.page.keyboard.press("Shift");
    await sue.page.waitForRequest(/view=waiting/);
    await sue.list().getByLabel("Select Hannah Weber").press("Space");
    await ann.read("Mei Chen");
    await ann.page.getByText("Take this conversation to read it.").waitFor();
    await expect(ann.row("Mei Chen")).toBeFocused();
    await ann.act("Tag", "Hannah Weber");
    await ann.press("Add tag", ann.dialog());
    await ann.results("Hannah Weber: Take this conversation first.");
    await ann.act("Take", "Diego Álvarez");
    await ann.results("Hannah Weber: Taken", "Diego Álvarez: Taken");
    await sue.press("Complete");
    await expect.poll(async () => (await api.call("GET", "inbox?view=waiting")).entries).toHaveLength(3);
    release();
    await sue.lists(["Hannah Weber", "Mei Chen", "Sean Murphy", "Yuki Sato"]);
    await inspect(sue.page, "inbox-close");
    await sue.press("Complete", sue.dialog());
    await sue.results(/Hannah Weber: \W?Ann\W? has taken/);
    await ann.go("Mine");
    await ann.lists(NAMES.slice(0, 2));
  },

  async "each conversation of a bulk action has its own result"({ ann, sue }) {
    await sue.go("All");
    await sue.act("Tag", "Tom Becker", "Hannah Weber");
    await sue.press("Add tag", sue.dialog());
    await sue.results("Tom Becker: Tagged Refund", "Hannah Weber: Tagged Refund");
    await sue.assign("Tom Becker", "Ann");
    await sue.results(/Kept for \W?Ann/);
    await sue.assign("Yuki Sato", "Support");
    await sue.results(/Transferred to \W?Support/);
    await sue.act("Take", "Sean Murphy", "Mei Chen");
    await sue.results(/Mei Chen: You do not have enough free capacity/, "Sean Murphy: Taken");
    await expect(sue.list().locator(".hit", { hasText: "Sean Murphy" })).toContainText("Open · Sue");
    await look(sue.page, "inbox-bulk", { phone: true });
    await sue.press("Complete");
    await sue.dialog().getByLabel("Outcome").selectOption("solved");
    await sue.press("Complete", sue.dialog());
    await sue.results("Mei Chen: Completed");
    await ann.go("My teams");
    await ann.go("Mine");
    await ann.lists([...NAMES.slice(0, 2), "Tom Becker"]);
  },

  async "a parked conversation is resumed, and a follow-up is read and dismissed"({ ann }) {
    await ann.go("Follow-up");
    await ann.read("Omar Haddad");
    await ann.page.getByLabel("Your reply").waitFor();
    await inspect(ann.page, "inbox-follow-up");
    await ann.press("Close", ann.page.locator(".follow-up"));
    await ann.act("Complete", "Omar Haddad");
    await ann.press("Complete", ann.dialog());
    await ann.results("Omar Haddad: Follow-up dismissed");
    await ann.go("Snoozed");
    await ann.read("Priya Nair");
    await ann.sees("Where is my order?");
    await inspect(ann.page, "inbox-reader");
    await ann.press("Resume", ann.panel());
    await ann.phase("open");
  },

  async "Transfer shows who is available"({ ann }) {
    const { page } = ann;
    await page.keyboard.press("Alt+t");
    await page.keyboard.press("ArrowDown");
    await expect(page.getByRole("option", { name: /^Sue/ })).toContainText("Unavailable · load 1 of 1");
    await expect(page.getByRole("option", { name: /^Ben/ })).toContainText("Signed out");
    await look(page, "inbox-transfer");
    await page.getByRole("option", { name: /^Sales.*0 available/ }).click();
    await page.getByText("Nobody in this team can accept now.").waitFor();
    await page.keyboard.press("Escape");
  },

  async "a reply shows a notification that opens its conversation"({ ann, customers }) {
    await ann.go("Contacts");
    await ann.page.evaluate(() => {
      document.hasFocus = () => false;
      window.Notification = class {
        static permission = "granted";
        constructor(title, { body }) {
          window.note = Object.assign(this, { title, body });
        }
        close() {
          this.isClosed = true;
        }
      };
    });
    await customers[4].say("Any news?");
    await ann.page.waitForFunction(() => /New message: \W?Priya Nair/.test(window.note?.title) && !window.note.body);
    await ann.page.evaluate(() => window.note.onclick());
    await ann.sees("Any news?");
    await ann.page.waitForFunction(() => window.note.isClosed);
  },

  async "a closed conversation on a channel is reopened"({ ann, node }) {
    const api = await Staff.signIn(node, "ann");
    const first = await api.call("POST", "sessions", { channel: "app", to: "lena", nick: "Lena", text: "It has shipped." });
    await api.call("POST", `sessions/${first.session}/conclude`, {});
    await ann.go("Inbox");
    await ann.go("All");
    await ann.read(/Lena.*Completed/);
    await ann.press("Reopen", ann.page);
    await ann.page.getByLabel("Your reply").fill("Did it arrive?");
    await ann.press("Send reply", ann.page);
    await ann.sees("Did it arrive?");
    await ann.page.getByText("Earlier in this thread").waitFor();
  },

  async "supervisors browse contacts, and agents search them"({ ann, sue, api, customers: [hannah] }) {
    // The statistics count this answer while the step runs.
    await ann.open("Hannah Weber");
    await ann.say("A new lid is on its way.");
    await ann.sees("A new lid is on its way.");
    await api.call("POST", `sessions/${hannah.session}/conclude`, {});
    await hannah.say("5");
    await hannah.say(COMMENT);

    await sue.go("Contacts");
    await expect(sue.page.locator("tbody button")).toContainText(NAMES.toSorted());
    await look(sue.page, "contacts");
    await ann.go("Contacts");
    await ann.page.locator(".list-sheet").getByLabel("Search").fill("Murph");
    await expect(ann.page.locator("tbody button")).toHaveText(["Sean Murphy"]);
    await sue.press("Sean Murphy", sue.page);
    await sue.dialog().getByText("Contact history").waitFor();
    await inspect(sue.page, "contacts-dialog");
  },

  async "the satisfaction report shows comments"({ sue, node, api }) {
    const day = (offset) => new Date(Date.now() + offset * 86_400_000).toISOString().slice(0, 10);
    const period = `from=${day(-1)}&to=${day(1)}`;
    const report = () => api.call("GET", `statistics?${period}&metrics=survey_answers`);
    await until("the answer is counted", 30_000, async () => (await report()).total.metrics.survey_answers);
    await sue.page.goto(`${node.staff}/reports?tab=satisfaction&${period}`);
    const comment = sue.page.locator(".survey-comments li");
    await expect(comment).toContainText(`Score 5${COMMENT}Ann`);
    await comment.scrollIntoViewIfNeeded();
    await look(sue.page, "reports-comments");
  },

  async "a closed web chat is reopened from a report, in the same tab"({ sue, api, customers }) {
    await api.call("POST", `sessions/${customers[3].session}/park`, {});
    await sue.page.locator(".survey-comments a").press("Enter");
    await sue.phase("reading");
    await inspect(sue.page, "inbox-history");
    await sue.press("Reopen", sue.page);
    await expect(sue.page.getByLabel("Your reply")).toBeFocused();
    await expect(sue.page.getByRole("link", { name: "Monitor" })).toHaveJSProperty("target", "");
    await sue.page.keyboard.insertText("Glad to hear it.");
    await inspect(sue.page, "inbox-reopen");
    await sue.press("Send reply", sue.page);
    await sue.phase("open");
    await expect(sue.page.getByRole("link", { name: "Monitor" })).toHaveJSProperty("target", "holdfast-beside");
    await inspect(sue.page, "inbox-desk");
  },

  async "a conversation that is assigned to an absent agent waits in their workbin"({ sue, node }) {
    await Caller.come(node, "Ravi Rao", "Do you ship to India?", { service: "sales" });
    await sue.go("Inbox");
    await sue.go("All");
    await sue.assign("Diego Álvarez", "Ben", "4");
    await sue.results(/Kept for \W?Ben/);
    await sue.assign("Ravi Rao", "Ben");
    await sue.results(/Queued for \W?Ben/);
    if (!process.env.INSPECT_ALL) return;
    await sue.page.goto(`${node.staff}/?view=open`);
    await sue.page.getByText("Ravi Rao").waitFor();
    await inspect(sue.page, "inbox-monitor");
  },
};

test("the inbox and the contacts page", async ({ startNode, person }) => {
  const shop = (await center()).replace('[queue.support]\nunit = "demo"', "");
  const node = await startNode(shop + tables(await serve(() => ({}))));
  const api = await Staff.signIn(node, "sue");
  await (await Caller.come(node, "Omar Haddad", "Do you ship to Jordan?")).leave();
  const customers = [];
  for (const [number, name] of NAMES.entries()) {
    const email = `${name.split(" ")[0].toLowerCase()}@example.com`;
    const contact = { name, email, phone: `+1202555014${number}`, customer: `K-4821${number}` };
    customers.push(await Caller.come(node, name, "Where is my order?", { service: "orders", contact }));
  }
  await Caller.come(node, "Yuki Sato", "Do you ship to Japan?", { service: "sales" });
  for (const { session } of customers.slice(4)) await api.call("POST", `sessions/${session}/park`, { workbin: "returns" });
  const [ann, sue] = [new InboxUser(await person(LAPTOP), "ann"), new InboxUser(await person(LAPTOP), "sue")];
  await Promise.all([ann, sue].map((user) => user.signIn(node.staff, user.name, "holdfast-demo", { ready: false })));
  for (const [name, step] of Object.entries(STEPS)) await test.step(name, () => step({ ann, sue, node, api, customers }));
  assert.deepEqual([...ann.errors, ...sue.errors], []);
});
