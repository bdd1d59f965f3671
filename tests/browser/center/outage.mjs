// An outage: 31 customers write in three languages, and one agent answers them all at once.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import path from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { mailServer } from "../support/mail.mjs";
import { DeskUser, PASSWORD_HASH } from "./setup.mjs";

const MAILBOX = path.join(import.meta.dirname, "../../../config/demo-mailbox/server.py");

const account = (name, nick, role) =>
  `[agent.${name}]\nnick = "${nick}"\nunits = ["shop"]\nroles = ["${role}"]\nqueues = ["care"]\n${PASSWORD_HASH}`;

const center = (imap, smtp) => `
service_defaults = { ask_rating = false }
unit.shop = { title = "Shop" }
queue.care = { unit = "shop", title = "Customer care", pull = true }
privacy = { team_reading = true }
service.care = { unit = "shop", queue = "care", async = true, inbox = true, timers = { absent_after = "1s", leave_after = "2s" } }
service.chat = { unit = "shop", queue = "care", inbox = true, leave_message = true }
service.live = { unit = "shop", queue = "care", inbox = false, leave_message = false }
service.lumo = { unit = "shop", queue = "care", async = true, inbox = true, timers = { absent_after = "1s", leave_after = "2s" } }
tag.vip = { title = "VIP", priority = 20 }
tag.outage = {}
tag.refund = {}
rule.refund = { when = "message", words = ["paid"], add_tags = ["refund"] }
[channel.email]
kind = "email"
title = "Email"
service = "care"
from = "care@shop.example"
imap = "${imap}"
smtp = "${smtp}"
password = "holdfast-demo"
since = "2020-01-01"
authentication_server = "mx.shop.example"
poll_every = "1s"
send_delay = "0s"
${account("ann", "Ann", "agent")}
${account("ben", "Ben", "agent")}
${account("zoe", "Zoe", "agent")}
${account("sue", "Sue", "supervisor")}`;

const RESPONSES = `
[response.outage]
units = ["shop"]
text.en = "Sorry, {{ first_name }}. The shop is down."
text.de = "Entschuldigung, {{ first_name }}. Der Shop ist gestört."
text.fr = "Pardon, {{ first_name }}. La boutique est en panne."
add_tags = ["outage"]
[response.patience]
units = ["shop"]
text = "Please bear with us."
[response.all_clear]
units = ["shop"]
text.en = "The shop works again."
text.de = "Der Shop läuft wieder."
then = "complete"`;

const LANGUAGES = [
  {
    subject: "The shop is down",
    question:
      "I have paid for my order this morning, but now the website shows nothing but an error. What should I do about that?",
    answer: (name) => `Sorry, ${name}. The shop is down.`,
  },
  {
    subject: "Der Shop geht nicht",
    question:
      "Ich möchte meine Bestellung abschließen, aber die Seite zeigt seit heute Morgen nur noch einen Fehler. Was ist da los?",
    answer: (name) => `Entschuldigung, ${name}. Der Shop ist gestört.`,
  },
  {
    subject: "La boutique ne marche pas",
    question:
      "Je voudrais terminer ma commande, mais le site affiche une erreur depuis ce matin. Pouvez-vous me dire ce qui se passe ?",
    answer: (name) => `Pardon, ${name}. La boutique est en panne.`,
  },
];

const customersOf = (names) =>
  names.split(" ").map((name, at) => ({ name, address: `${name.toLowerCase()}@customer.example`, ...LANGUAGES[at % 3] }));

/** Starts a node with a mailbox, to which these customers write in turn. Vera's contact is a VIP. */
async function outage(startNode, customers) {
  const mailbox = spawn("python3", ["-B", MAILBOX, "0", "http://127.0.0.1:7080"], { stdio: ["ignore", "pipe", "ignore"] });
  mailbox.unref();
  const [tables, { url, emails }] = await Promise.all([text(mailbox.stdout), mailServer()]);
  const node = await startNode(center(/imap:[^"]+/.exec(tables)[0], url));
  const api = await Staff.signIn(node, "sue");
  await api.call("PUT", "responses", RESPONSES, { "If-Match": "0" });
  const identifiers = [{ kind: "email", value: "vera@customer.example" }];
  const { contact_id, version } = await api.call("POST", "contacts", { identifiers, attributes: { name: "Vera" } });
  await api.call("PATCH", `contacts/${contact_id}`, { add_tags: ["vip"] }, { "If-Match": String(version) });
  for (const { name, address, subject, question, cc = "" } of customers) {
    const body = new URLSearchParams({ from: `${name} <${address}>`, subject, text: question, cc, parent: "" });
    await fetch(/read their email at (\S+)/.exec(tables)[1], { method: "POST", body, redirect: "manual" });
  }
  const open = async () => (await api.call("GET", "inbox?view=open&limit=50")).entries;
  const isReady = ({ nick, language, priority }) => language && (nick !== "Vera" || priority);
  await expect.poll(async () => (await open()).filter(isReady), { timeout: 60_000 }).toHaveLength(customers.length);
  const sessions = Object.fromEntries((await open()).map(({ nick, session }) => [nick, session]));
  const replies = async (name) => {
    const { events } = await api.call("GET", `sessions/${sessions[name]}/events`);
    return events.filter(({ envelope }) => envelope?.from === "care@shop.example").map(({ text }) => text);
  };
  return { node, api, emails, sessions, replies };
}

test("31 customers get one reply each in their language, in five clicks", async ({ startNode, person }) => {
  const customers = customersOf(
    "Alice Bernd Chloe David Elke Fabien Grace Hanna Ines Jack Katrin Luc Mia Nils Odile Paul Quirin Remi Sara Tobias " +
      "Ulysse Will Xaver Yves Zara Anke Bruno Clara Dirk Emile Vera",
  );
  customers[1].cc = "office@customer.example";
  // They wait in the queue as live chats. Elke writes German in an English browser.
  const [elke, fabien] = customers.splice(4, 2);
  const { node, api, emails, replies } = await outage(startNode, customers);
  const widget = await person();
  await widget.goto(`${node.public}/chat?service=chat`);
  await widget.getByLabel("Your question").fill(elke.question);
  await widget.getByLabel("Your name").fill(elke.name);
  await widget.getByLabel("Your name").press("Enter");
  const caller = await Caller.come(node, fabien.name, fabien.question, { service: "chat" });
  const queue = async () => (await api.call("GET", "inbox?view=waiting")).entries.map(({ session, at }) => [session, at]);
  await expect.poll(queue).toHaveLength(2);
  const queued = await queue();
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const { page } = ann;
  await page.evaluate(() => addEventListener("pointerdown", () => (window.clicks = (window.clicks ?? 0) + 1)));

  await ann.view("My teams");
  await expect(page.locator(".entries .line")).toHaveCount(31);
  await expect(ann.section("Needs reply").locator(".name > b").first()).toHaveText("Vera");
  await expect(page.locator(".entries .chip.priority")).toHaveText("VIP");
  await look(page, "outage-list");
  await ann.button("Select all who wait").click();
  await ann.button("Reply").click();
  await ann.dialog().getByRole("radio", { name: "Outage" }).click();
  await expect(ann.dialog().getByRole("group", { name: "English: 11 customers" })).toContainText("Sorry, Vera.");
  await expect(ann.dialog().getByRole("group", { name: "German: 10 customers" })).toContainText("Der Shop ist gestört.");
  await expect(ann.dialog().getByRole("group", { name: "French: 10 customers" })).toContainText("La boutique est en panne.");
  await expect(ann.dialog()).toContainText("Tag Outage");
  await look(page, "outage-preview");

  // The node stores the 5th and the 12th reply, but the page does not learn it: the node dies, and the page reloads.
  const [isRestarted, isInterrupted] = [Promise.withResolvers(), Promise.withResolvers()];
  const keys = new Set();
  await page.route("**/messages", async (route) => {
    const key = route.request().headers()["idempotency-key"];
    if (keys.has(key) || ![5, 12].includes(keys.add(key).size)) return route.continue();
    assert.ok((await route.fetch()).ok());
    if (keys.size === 12) return isInterrupted.resolve();
    await node.kill();
    await route.abort();
    isRestarted.resolve(node.start());
  });
  await ann.button("Send 31 replies").click();
  assert.equal(await page.evaluate(() => window.clicks), 5);
  await Promise.all([isRestarted.promise, isInterrupted.promise]);
  await page.reload();
  await expect(page.locator(".bulk-results")).toContainText("31 of 31 succeeded", { timeout: 60_000 });

  for (const { name, answer } of customers) assert.deepEqual(await replies(name), [answer(name)]);
  // A node that dies during an SMTP transaction repeats the email, with the same Message-ID.
  await expect.poll(() => new Set(emails.map(({ messageId }) => messageId)).size, { timeout: 60_000 }).toBe(29);
  const emailTo = ({ address }) => emails.find(({ to }) => to.value[0].address === address);
  for (const customer of customers) assert.ok(emailTo(customer).text.includes(customer.answer(customer.name)), customer.name);
  await expect(widget.getByRole("log").getByText(elke.answer(elke.name))).toHaveCount(1, { timeout: 60_000 });
  assert.equal((await caller.texts()).filter((said) => said === fabien.answer(fabien.name)).length, 1);
  await expect.poll(queue).toEqual(queued);
  const { entries } = await api.call("GET", "inbox?view=open&limit=50");
  assert.deepEqual([entries.length, entries.filter(({ agent, inbox }) => agent || inbox.waiting_since)], [29, []]);
  assert.equal(emailTo(customers[1]).cc.text, "office@customer.example");
  assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage).filter((key) => key.includes("bulk"))), []);
});

test("typed replies, failures, a snooze and the Assign list", async ({ startNode, person }) => {
  const { node, api, sessions, replies } = await outage(startNode, customersOf("Alice Bernd Chloe Vera"));
  const zoe = await Staff.signIn(node, "zoe");
  const colleague = await DeskUser.arrive(await person(), node, "zoe");
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const { page } = ann;
  const [tools, results] = [page.locator(".list-tools"), page.locator(".bulk-results")];
  await ann.view("Open");

  await test.step("Assign lists teams, then available colleagues", async () => {
    await colleague.setReady(true);
    await ann.open("Vera");
    await page.locator(".assign").click();
    const targets = page.locator("[popover]:popover-open button bdi");
    await expect(targets).toHaveText([/me/, "Customer care", "Zoe", /Ben|Sue/, /Ben|Sue/]);
    await look(page, "outage-assign");
    await page.keyboard.press("Escape");
  });

  await test.step("the preview names a missing translation", async () => {
    await ann.button("Select the group Needs reply").click();
    await ann.button("Reply", tools).click();
    // A text without a language is presumably in the page's.
    await ann.dialog().getByRole("radio", { name: "Patience" }).click();
    await expect(ann.dialog().getByRole("group").filter({ hasText: "Default text" })).toHaveText([/^German/, /^French/]);
    await ann.dialog().getByRole("radio", { name: "All clear" }).click();
    await expect(ann.dialog().getByRole("group").filter({ hasText: "No translation" })).toHaveText(/^French.*works again/);
  });

  await test.step("a colleague's reply holds one back, which stays selected through a reload", async () => {
    await ann.dialog().getByRole("radio", { name: "Write a reply" }).click();
    await ann.dialog().getByLabel("English: 2 customers").fill("We are on it.");
    await ann.dialog().getByLabel("German: 1 customer").fill("Wir kümmern uns.");
    await expect(ann.button("Send 3 replies")).toBeEnabled();
    await ann.dialog().getByLabel("French: 1 customer").fill("Nous y travaillons.");
    await look(page, "outage-typed");
    await zoe.call("POST", `sessions/${sessions.Vera}/messages`, { text: "I will call you." });
    const isInterrupted = Promise.withResolvers();
    await page.route(`**/${sessions.Chloe}/messages`, isInterrupted.resolve, { times: 1 });
    await ann.button("Send 4 replies").click();
    await isInterrupted.promise;
    await page.reload();
    await results.getByText("succeeded").waitFor();
    await expect(results).toContainText("3 of 4 succeeded");
    await expect(results.locator(".failed")).toHaveText(/^Vera: Not sent: a colleague has just replied/);
    await expect(tools).toContainText("1 selected");
    await expect(page.getByRole("checkbox", { name: "Select Vera" })).toBeChecked();
    await look(page, "outage-failed");
    const sent = await Promise.all(["Alice", "Bernd", "Chloe"].map(replies));
    assert.deepEqual(sent, [["We are on it."], ["Wir kümmern uns."], ["Nous y travaillons."]]);
  });

  await test.step("a snooze skips what a colleague has taken since", async () => {
    await ann.button("Clear selection").click();
    await expect(ann.section("Replied").locator(".line")).toHaveCount(4);
    await ann.button("Select the group Replied").click();
    await ann.button("Snooze", tools).click();
    await api.call("POST", `sessions/${sessions.Alice}/transfer`, { agent: "ben" });
    await ann.button("Snooze", ann.dialog()).click();
    await expect(results.locator(".failed")).toHaveText(/^Alice: \W*Ben\W* has taken/);
    await expect(results).toContainText("3 of 4 succeeded");
    await expect.poll(async () => (await api.call("GET", "inbox?view=parked")).entries).toHaveLength(3);
  });

  await test.step("a macro completes web messages, except one whose customer has written again", async () => {
    await ann.button("Clear selection").click();
    await colleague.setReady(false);
    const leaveMessage = async (nick) => {
      const caller = Object.assign(new Caller(), { node });
      return Object.assign(caller, await caller.ask("POST", "", { service: "care", nick, text: "Is it down?" }));
    };
    const [omar, pia] = [await leaveMessage("Omar"), await leaveMessage("Pia")];
    await expect.poll(async () => (await api.call("GET", "inbox?view=open")).entries).toHaveLength(3);
    await page.reload();
    await ann.button("Select the group Needs reply").click();
    await ann.button("Reply", tools).click();
    await ann.dialog().getByRole("radio", { name: "All clear" }).click();
    await pia.say("And where is my order?");
    await ann.button("Send 2 replies").click();
    await expect(results.getByRole("listitem")).toHaveText([
      "Pia: Skipped: the customer has written again",
      "Omar: Replied · Complete",
    ]);
    const hasReply = async (caller) => (await caller.texts()).includes("The shop works again.");
    assert.deepEqual([await hasReply(omar), await hasReply(pia)], [true, false]);
  });
});

test("a bulk reply names its services, and skips a queued chat of a service without the inbox", async ({ startNode, person }) => {
  const { node, api } = await outage(startNode, customersOf("Alice"));
  await Object.assign(new Caller(), { node }).ask("POST", "", { service: "lumo", nick: "Pia", text: LANGUAGES[0].question });
  await expect.poll(async () => (await api.call("GET", "inbox?view=open")).entries).toHaveLength(2);
  await Object.assign(new Caller(), { node }).ask("POST", "", { service: "live", nick: "Omar", text: "Is it down?" });
  const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
  await sue.view("My teams");
  await sue.button("Select the group Needs reply").click();
  await sue.page.getByRole("checkbox", { name: "Select Omar" }).check();
  await expect(sue.page.locator(".list-tools")).toContainText("3 selected");
  await sue.button("Reply", sue.page.locator(".list-tools")).click();
  await expect(sue.dialog()).toContainText("several services: Care, Lumo.");
  await sue.dialog().getByLabel("English: 2 customers").fill("We are on it.");
  await sue.button("Send 2 replies").click();
  await expect(sue.page.locator(".bulk-results").getByRole("listitem")).toHaveText([/^Omar: Skipped/, /Replied/, /Replied/]);
});

test("a supervisor creates a priority tag on a contact, and undoes a snooze", async ({ startNode, person }) => {
  const { node, api, sessions } = await outage(startNode, customersOf("Alice Bernd Chloe"));
  await api.call("POST", `sessions/${sessions.Chloe}/messages`, { text: "It works again." });
  const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
  await sue.view("Open");
  await sue.open("Bernd");
  await sue.button("Tag contact").click();
  await sue.side().getByLabel("Find a tag").fill("Press");
  await sue.button("Create the tag “Press”").click();
  await sue.dialog().getByLabel("Priority").fill("30");
  await sue.button("Create", sue.dialog()).click();
  await expect(sue.button("Remove tag Press", sue.side())).toBeVisible();
  await expect(sue.page.locator(".entries .chip.priority")).toHaveText("Press");

  const results = sue.page.locator(".bulk-results");
  await expect(sue.section("Replied").locator(".line")).toHaveCount(1);
  const assignees = async (view) => (await api.call("GET", `inbox?view=${view}`)).entries.map(({ agent }) => agent ?? "");
  const before = (await assignees("open")).sort();
  await sue.button("Select the group Needs reply").click();
  await sue.page.getByRole("checkbox", { name: "Select Chloe" }).check();
  await sue.button("Snooze", sue.page.locator(".list-tools")).click();
  await sue.button("Snooze", sue.dialog()).click();
  await expect(results).toContainText("3 of 3 succeeded");
  await expect.poll(() => assignees("parked")).toHaveLength(3);
  await sue.button("Undo", results).click();
  await expect.poll(() => assignees("parked")).toEqual([]);
  await expect.poll(async () => (await assignees("open")).sort()).toEqual(before);
  await expect(sue.section("Replied").locator(".line")).toHaveCount(1);
});

test("a supervisor corrects a guessed language, and a queued chat gets a reply once", async ({ startNode, person }) => {
  const { node, api } = await outage(startNode, []);
  const data = { "customer.language": "en-US", "customer.language_guess": "en-US" };
  const tim = await Caller.come(node, "Tim", "Login kaputt", { service: "chat", data });
  const vera = await Caller.come(node, "Vera", LANGUAGES[0].question, { service: "chat" });
  await api.call("POST", `sessions/${vera.session}/tags`, { add: ["vip"] });
  const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
  await sue.view("Open");
  await expect(sue.section("In the queue").locator(".name > b")).toHaveText(["Vera", "Tim"]);
  const reply = async (afterSelection) => {
    await sue.button("Select the group In the queue").click();
    await afterSelection?.();
    await sue.button("Reply", sue.page.locator(".list-tools")).click();
    await sue.dialog().getByRole("radio", { name: "Outage" }).click();
    const guesses = sue.dialog().getByRole("group", { name: "Check these languages" });
    await expect(guesses.getByRole("combobox")).toHaveCount(1);
    await guesses.getByLabel("Tim").selectOption("de");
    await expect(sue.dialog().getByRole("group", { name: "German: 1 customer" })).toContainText("Der Shop ist gestört.");
    await look(sue.page, "outage-guesses");
    await sue.button("Send 2 replies").click();
  };
  const results = sue.page.locator(".bulk-results");
  await reply(() => vera.say("Also, cancel order 4711"));
  await expect(results.getByRole("listitem")).toHaveText([/^Vera: Skipped: the customer has written again/, /^Tim: Replied/]);
  await sue.button("Reply", sue.page.locator(".list-tools")).click();
  await sue.dialog().getByRole("radio", { name: "Outage" }).click();
  await sue.button("Send 1 reply").click();
  await expect(results).toContainText("1 of 1 succeeded");
  await reply();
  await expect(results.locator(".failed")).toHaveText([/already has this reply/, /already has this reply/]);
  await sue.button("Clear selection").click();
  await sue.view("My teams");
  await reply();
  await expect(results.locator(".failed")).toHaveText([/already has this reply/, /already has this reply/]);
  assert.equal((await tim.texts()).filter((said) => said === LANGUAGES[1].answer("Tim")).length, 1);
});
