// The contact center of these tests, and the people who work in it and write to it.

import { readFile } from "node:fs/promises";
import { SECRET, serve } from "../flows/outside.mjs";
import { Agent, Customer } from "../support/pages.mjs";

const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
export const PASSWORD_HASH = /password_hash = ".*"/.exec(DEMO)[0];
/** Long enough for a takeover on a busy machine. */
const TIMEOUT_MS = 60_000;

export const BOT_QUESTION = "What is your card's expiry date?";

const agent = (name, nick, queues, skills) => `
[agent.${name}]
nick = "${nick}"
units = ["shop"]
roles = ["agent"]
queues = ${JSON.stringify(queues)}
capacity = 6
skills = { ${skills} }
${PASSWORD_HASH}
`;

/** Starts the payment bot, and returns the configuration. */
export async function center() {
  const bot = await serve(({ event }) => (event.text ? { done: "agent" } : { acts: [{ say: BOT_QUESTION }] }));
  return `
[contacts]
phone_region = "DE"
[unit.shop]
title = "Shop"
[skill.returns]
[skill.payments]
[tag.refund]
title = "Refund"
[tag.vip]
title = "VIP"
[workbin.returns]
unit = "shop"
title = "Returns"
[crm_link.account]
title = "Open in CRM"
url = "https://crm.example.com/search?email={{ contact.email }}"
[bot.pay]
url = "${bot}"
secret = "${SECRET}"
answer_within = "2m"

[queue.returns]
unit = "shop"
skills = { returns = 2 }
offer_timeout = "90s"
[queue.payments]
unit = "shop"
offer_timeout = "90s"
[queue.backlog]
unit = "shop"
pull = true
first_reply = "1s"
[queue.rush]
unit = "shop"
offer_timeout = "1s"
missed_max = 1

[service.support]
title = "Returns"
unit = "shop"
queue = "returns"
flow = "support"
async = true
alert_for = "10m"
fields = [
  { name = "name", label = { en = "Your name" }, required = true },
  { name = "email", label = { en = "Email" } },
  { name = "phone", label = { en = "Phone" } },
]
[[flow.support]]
step = "welcome"
say = "Welcome to the shop."
next = "agent"
[[flow.support]]
step = "payment"
title = "Payment assistant"
bot = "pay"
next = "agent"
[[flow.support]]
step = "agent"
queue = "returns"

[service.backlog]
unit = "shop"
queue = "backlog"
weight = 2
track_page = true
[service.rush]
unit = "shop"
queue = "rush"
${agent("ann", "Ann", ["returns", "backlog", "rush"], "returns = 4")}
${agent("ben", "Ben", ["returns", "payments"], "returns = 2, payments = 5")}
${agent("kim", "Kim", ["payments"], "payments = 3")}`;
}

/** A person in front of a page, who waits for what it shows. */
const patient = (Base) =>
  class extends Base {
    constructor(page, name) {
      super(page, name);
      page.setDefaultTimeout(TIMEOUT_MS);
    }

    sees(text) {
      return this.log().getByText(text).last().waitFor();
    }

    button(name, within = this.page) {
      return within.getByRole("button", { name, exact: true });
    }
  };

export class DeskUser extends patient(Agent) {
  static async arrive(page, cluster, name) {
    const user = new DeskUser(page, name);
    await user.signIn(cluster.staff, name, "holdfast-demo", { ready: false });
    return user;
  }

  async setReady(isReady) {
    await this.page.locator(`#ready[aria-pressed="${!isReady}"]`).click();
    await this.page.locator(`#ready[aria-pressed="${isReady}"]`).waitFor();
  }

  dialog() {
    return this.page.getByRole("dialog");
  }

  side() {
    return this.page.locator(".side");
  }

  offer(text) {
    // Names are wrapped in invisible direction marks.
    return this.page.locator(".offer", { hasText: new RegExp(text.replaceAll(" ", "\\W+")) });
  }

  participant(name, role) {
    return this.page.locator(".people li", { hasText: name }).filter({ hasText: role });
  }

  section(title) {
    return this.page.getByRole("region", { name: title, exact: true });
  }

  async contactAction(name) {
    await this.button("Contact actions").click();
    await this.button(name).click();
  }
}

export class WidgetUser extends patient(Customer) {
  /** Everything that the server has sent to this page. */
  received = [];

  async arrive(cluster, { nick, email, phone, question }) {
    const { page, received } = this;
    page.on("websocket", (socket) => socket.on("framereceived", ({ payload }) => received.push(String(payload))));
    page.on("response", async (response) => {
      if (response.url().includes("/v1/")) received.push(await response.text().catch(() => ""));
    });
    await page.goto(`${cluster.public}/chat?service=support`);
    await page.getByLabel("Your name").fill(nick);
    await page.getByLabel("Email").fill(email);
    await page.getByLabel("Phone").fill(phone);
    await page.getByLabel("Your question").fill(question);
    await this.button("Start chat").click();
    await this.connected();
  }
}
