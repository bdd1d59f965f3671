// Contacts, routing, collaboration and asynchronous chat on the agent desk, in Chromium.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { Conversation } from "../flows/outside.mjs";
import { look as checkPage, IS_BRIEF } from "../support/browser.mjs";
import { KEY } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { center, DeskUser } from "./setup.mjs";
import { story } from "./story.mjs";

const look = ({ page }, name) => checkPage(page, `center-${name}`);

async function step(name, _owner, act, verify) {
  console.log(`center: ${name}`);
  await act();
  await verify();
}

/** A write by an API key, with a method other than POST. */
async function write(cluster, route, body, headers = {}) {
  const [method, where] = route.split(" ");
  const response = await fetch(cluster.staff + where, {
    method,
    headers: { Authorization: `Bearer ${KEY}`, "Content-Type": "application/json", ...headers },
    body: JSON.stringify({ id: randomUUID(), ...body }),
  });
  assert.equal(response.status, 200, await response.text());
}

/** They continue from the end of the story, where Ben has the conversation. */
const TESTS = {
  async "tags and notes"({ ben, cluster, session }) {
    await ben.page.keyboard.press("Alt+g");
    await ben.page.keyboard.type("ref");
    await ben.page.keyboard.press("Enter");
    await ben.sees("Tags: +Refund");
    await ben.button("Tag contact").click();
    await ben.button("VIP", ben.side()).click();
    await ben.button("Remove tag VIP", ben.side()).waitFor();
    await ben.button("Add contact note").click();
    await ben.page.getByLabel("Note about this contact").fill("Prefers <b>email</b>.");
    await ben.button("Save").click();
    await ben.side().getByText("Prefers <b>email</b>.").waitFor();
    const { head } = await cluster.ask("staff", `/v1/sessions/${session}`);
    assert.deepEqual(head.tags, ["refund"]);
    assert.deepEqual((await cluster.ask("staff", `/v1/contacts/${head.contact_id}`)).tags, ["vip"]);
  },

  async "an invalid identifier is explained and changes nothing"({ ben }) {
    await ben.contactAction("Edit contact");
    await ben.button("Add identifier").click();
    await ben.dialog().getByLabel("Identifier value").fill("no address");
    await ben.button("Save").click();
    assert.match(await ben.dialog().getByRole("alert").textContent(), /email|identifier/);
    await ben.page.keyboard.press("Escape");
    assert.equal(await ben.side().getByText("no address").count(), 0);
  },

  async "an edit keeps what a colleague changed meanwhile"({ ben, cluster }) {
    const contact = `/v1/contacts/${await ben.side().locator(".contact-profile").getAttribute("data-contact")}`;
    await ben.contactAction("Edit contact");
    await ben.dialog().getByLabel("City", { exact: true }).fill("Kiel");
    const { version } = await cluster.ask("staff", contact);
    await write(cluster, `PATCH ${contact}`, { set: { plan: "gold" } }, { "If-Match": `"${version}"` });
    await ben.button("Save").click();
    await ben.dialog().getByText("The contact was changed in the meantime.").waitFor();
    await ben.button("Save").click();
    await ben.side().getByText("Kiel").waitFor();
    assert.deepEqual((await cluster.ask("staff", contact)).attributes, { city: "Kiel", plan: "gold" });
  },

  async "parking fails if the customer wrote something that the agent has not seen"({ ben, customer }) {
    await ben.page.context().setOffline(true);
    await ben.button("Snooze").click();
    await ben.page.getByRole("button", { name: /^Snooze until Tomorrow 8:00/ }).click();
    await customer.say("One more thing.");
    await customer.sees("One more thing.");
    await ben.page.context().setOffline(false);
    await ben.panel().getByText("Still open: the customer has just written").waitFor();
    await ben.sees("One more thing.");
    await ben.phase("open");
  },

  async "an invitation to a queue can be canceled"({ ben }) {
    await ben.button("Invite").click();
    await ben
      .dialog()
      .getByRole("radio", { name: /^Payments Team/ })
      .check();
    await ben.button("Invite", ben.dialog()).click();
    await ben.page.getByRole("button", { name: /^Cancel the invitation to .?Payments/ }).click();
    await ben.sees(/The invitation to .?Payments.? was canceled/);
  },

  async "a colleague resumes from a group workbin"({ ann, ben, person }) {
    await ben.page.keyboard.press("Alt+l");
    await ben
      .dialog()
      .getByRole("button", { name: /^Tomorrow 8:00/ })
      .click();
    await ben.dialog().getByLabel("Keep for").selectOption("Returns");
    await ben.dialog().getByLabel("Note for the next agent").fill("Check the booking.");
    await ben.button("Snooze", ben.dialog()).click();
    await ben.view("Snoozed");
    await ben.row(/Tomorrow 8:00.*Returns$/).waitFor();
    await ann.view("Snoozed");
    await ann.open(person.nick);
    await ann.button("Resume").click();
    await ann.phase("open");
    await ann.sees("Check the booking.");
    await ann.conclude("solved", "");
    await ann.button("Dismiss").click();
  },

  async "a returning customer has a thread, a history and a last agent"({ ann, cluster, customer, session, person }) {
    const token = customer.received.join().match(/"token":"([^"]+)"/)[1];
    await cluster.ask("public", `/v1/sessions/${session}/reopen`, { token, body: {} });
    await ann.setReady(true);
    await ann.accept();
    await ann.setReady(false);
    const side = ann.side();
    await side
      .locator(".facts div", { hasText: "Last agent" })
      .getByText(/^Ann, /)
      .waitFor();
    await side.getByText("Prefers <b>email</b>.").waitFor();
    await side
      .locator(".contact-history")
      .getByRole("button", { name: /^Returns, Solved, Ann/ })
      .waitFor();
    const link = side.getByRole("link", { name: "Open in CRM" });
    assert.equal(await link.getAttribute("href"), `https://crm.example.com/search?email=${encodeURIComponent(person.email)}`);
    assert.match(await link.getAttribute("rel"), /noreferrer/);
    await side.getByText("The customer is unverified.").waitFor();
    await ann.page.getByRole("navigation", { name: "Earlier in this thread" }).getByRole("button").click();
    await ann.sees(person.question);
    await look(ann, "returning");
  },

  async "an overdue customer is taken from a queue and linked to a contact"({ ann, cluster, duplicate }) {
    const page = "https://shop.example.com/cart";
    const noor = await Conversation.begin(cluster, "backlog", { nick: "Noor", text: "Hello?", data: { "customer.page": page } });
    await ann.view("Team");
    await ann.open("Noor");
    await ann.button("Take").click();
    await ann.page.locator(".notice.overdue", { hasText: "Noor" }).waitFor();
    await ann.side().getByRole("link", { name: page }).waitFor();
    await ann.page.keyboard.press("Control+k");
    await ann.page.keyboard.type("demir");
    await ann.page.getByRole("option", { name: /^L\. Demir/ }).click();
    await ann
      .dialog()
      .getByRole("button", { name: /^Link the conversation with .?Noor/ })
      .click();
    await noor.comes({ type: "identified", contact_id: duplicate });
    await ann.side().getByText("Bonn", { exact: true }).waitFor();
    await ann.say("Sorry for the wait.");
    await ann.page.locator(".notice.overdue").waitFor({ state: "detached" });
  },

  async "the load includes weights and external work"({ ann, cluster }) {
    await write(cluster, "PUT /v1/agents/ann/busy/call-7", { weight: 1, ttl_s: 600 });
    await ann.page.locator(".status", { hasText: /4 of 6 capacity in use.*External work: .?call-7/ }).waitFor();
  },

  async "a missed offer shows a banner"({ ann, cluster }) {
    await ann.setReady(true);
    const missed = await Conversation.begin(cluster, "rush");
    const banner = ann.page.locator(".no-answer");
    await banner.waitFor();
    await missed.does("close", {});
    await ann.page.setViewportSize({ width: 420, height: 800 });
    await look(ann, "narrow");
    await ann.button("Set to Available", banner).click();
    await banner.waitFor({ state: "detached" });
    assert.equal(await ann.page.locator("#ready").getAttribute("aria-pressed"), "true");
  },
};

test.skip(IS_BRIEF, "a long walkthrough; needs FULL_SWEEPS=1");

test("contacts, consults and workbins", async ({ startCluster, person: open }) => {
  const cluster = await startCluster(await center());
  const [ann, ben] = await Promise.all(["ann", "ben"].map(async (name) => DeskUser.arrive(await open(), cluster, name)));
  const scene = await story({ cluster, open, ann, ben, step, look });
  for (const [name, check] of Object.entries(TESTS)) {
    console.log(`center: ${name}`);
    await check(scene);
  }
  assert.deepEqual([...ann.errors, ...ben.errors], []);
});
