// An agent and a supervisor work on messaging channels, block a customer and retract a
// message, in Chromium. The providers are `holdfast-simulator`, from the server's folder.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { IS_BRIEF, look, PICTURES } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { startSimulator } from "../support/simulator.mjs";
import { DeskUser } from "./setup.mjs";

const TIMEOUT_MS = 30_000;
const DAY_S = 86_400;

let node;
/** The URL of the simulator. */
let providers;
let control;

const fault = (target, name) => control("faults", { target, fault: name, times: 1 });

function phone(channel, number) {
  const route = `phones/${channel}/${number}`;
  const act = async (action, age) => (await control(age ? `${route}?age=${age}` : route, action)).id;
  const find = async (text) => (await control(route)).messages.find((message) => message.text.includes(text));
  return {
    act,
    say: (text, age) => act({ type: "text", text }, age),
    gets: (text) => until(`the phone gets "${text}"`, TIMEOUT_MS, () => find(text)),
  };
}

const config = (name) => readFile(new URL(`../../../config/${name}.toml`, import.meta.url), "utf8");
const center = async () => `${(await config("demo")).replace(/capacity = \d+/g, "capacity = 10")}
[service.inbox]
unit = "demo"
queue = "support"
async = true
[service.web]
unit = "demo"
queue = "support"
retract_within = "15m"
${await control("config?service=inbox")}
[channel.whatsapp.template.follow-up]
text = "Hello {{1}}, we have news about {{2}}."
values = ["{{ nick }}"]
`;

async function addResponses() {
  const signIn = JSON.stringify({ agent: "sue", password: "holdfast-demo", device: "setup" });
  const json = { "Content-Type": "application/json" };
  const { token } = await (await fetch(`${node.staff}/v1/sign-in`, { method: "POST", headers: json, body: signIn })).json();
  const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/toml", "If-Match": "0" };
  const response = await fetch(`${node.staff}/v1/responses`, { method: "PUT", headers, body: await config("demo-responses") });
  assert.ok(response.ok, await response.text());
}

const entry = (user, text) => user.page.locator(".entry", { has: user.page.locator(".entry-row", { hasText: text }) });
const shows = (user, text, note) => entry(user, text).locator(".entry-notes").getByText(note).waitFor();
const picture = (user, name) => user.page.screenshot({ path: `${PICTURES}/channels-${name}.png` });
const composer = (user) => user.page.locator(".writes");

async function accept(ann, badge) {
  await ann.page.locator(".offer .channel-badge", { hasText: badge }).waitFor();
  await ann.accept();
  await ann.page.locator(".line.here .channel-badge", { hasText: badge }).waitFor();
}

/** The conversation that the supervisor's pages show too. */
async function showsAmendments(user) {
  await shows(user, "Where is order 1042?", "Edited");
  await entry(user, "The customer unsent this message").waitFor();
  await entry(user, "It left our warehouse").locator(".quote", { hasText: "Where is order 1042?" }).waitFor();
  await shows(user, "It left our warehouse", "👍");
  await shows(user, "It left our warehouse", "Read");
  await entry(user, "We called the courier").getByText("Sent from the WhatsApp app").waitFor();
  await until("the recording loads", TIMEOUT_MS, () => user.page.locator("audio").evaluate((audio) => audio.readyState > 0));
  assert.doesNotMatch(await user.page.locator("body").textContent(), /wrong chat|order 1041/);
}

const TESTS = {
  async "edits, unsends, quotes, reactions, echoes and recordings"({ ann }) {
    const customer = phone("whatsapp", 1);
    const question = await customer.say("Where is order 1041?");
    await accept(ann, "WhatsApp");
    await composer(ann).getByText("23 h left to reply").waitFor();
    await customer.act({ type: "edit", message: question, text: "Where is order 1042?" });
    await customer.act({ type: "voice" });
    await customer.act({ type: "delete", message: await customer.say("Sorry, wrong chat") });
    await ann.button("Reply with a quote", entry(ann, "order 1042")).click();
    await composer(ann).locator(".quote", { hasText: "order 1042" }).waitFor();
    await ann.say("It left our warehouse today.");
    const reply = await customer.gets("It left our warehouse");
    assert.equal(reply.quoted, question);
    await shows(ann, "It left our warehouse", "Delivered");
    await customer.act({ type: "read" });
    await customer.act({ type: "reaction", message: reply.id, emoji: "👍" });
    await customer.act({ type: "echo", text: "We called the courier." });
    await showsAmendments(ann);
    const download = ann.page.waitForEvent("download");
    await ann.log().locator(".shared .open").click();
    assert.match((await download).suggestedFilename(), /\.(ogg|opus)$/);
  },

  async "a failed message is resent, and a rejected file is explained"({ ann }) {
    const customer = phone("whatsapp", 1);
    await fault("whatsapp", "undeliverable");
    await ann.say("It arrives on Monday.");
    await shows(ann, "on Monday", "Failed: The customer cannot be reached");
    await look(ann.page, "channels-desk");
    await ann.page.setViewportSize({ width: 400, height: 800 });
    await picture(ann, "desk-narrow");
    await ann.page.setViewportSize({ width: 1280, height: 860 });
    await ann.button("Resend").click();
    await shows(ann, "on Monday", "Delivered");
    await customer.act({ type: "file", name: "setup.exe", mime: "application/octet-stream", data: btoa("MZ".padEnd(200, "\0")) });
    await entry(ann, "setup.exe").getByText("Files of this type are not accepted").waitFor();
  },

  async "a message that is being retried is canceled"({ ann }) {
    const throttle = (probability) => control("faults", { target: "whatsapp", fault: "throttle", probability });
    await throttle(1);
    await ann.say("It arrives on Sunday.");
    await shows(ann, "on Sunday", "rate limit");
    await picture(ann, "desk-cancel");
    await ann.button("Cancel sending").click();
    await shows(ann, "on Sunday", "It was canceled");
    await throttle(0);
    await picture(ann, "desk-canceled");
  },

  async "the supervisor's board and the history show the same"({ sue }) {
    await sue.page.getByRole("link", { name: "Open conversations" }).click();
    const row = sue.row("Customer 1");
    await row.locator(".channel-badge", { hasText: "WhatsApp" }).waitFor();
    await row.click();
    await sue.page.getByRole("link", { name: "Monitor or coach" }).click();
    await sue.page.locator(".seat").waitFor();
    await showsAmendments(sue);
    await picture(sue, "watch");
    await sue.page.goto(`${node.staff}/?view=all`);
    await sue.page.locator(".hit", { has: sue.page.locator(".channel-badge", { hasText: "WhatsApp" }) }).click();
    await showsAmendments(sue);
    await picture(sue, "history");
  },

  async "retries, duplicates and a channel without receipts"({ ann }) {
    await phone("telegram", 2).say("Hello");
    await accept(ann, "Telegram");
    await control("faults", { target: "telegram", fault: "throttle", probability: 1 });
    await ann.say("One moment");
    await shows(ann, "One moment", "Not sent yet, retrying");
    await fetch(`${providers}/control/faults`, { method: "DELETE" });
    await entry(ann, "One moment").getByTitle("Sent is the final status").waitFor();
    await fault("telegram", "disconnect");
    await ann.say("Are you there?");
    await phone("telegram", 2).gets("Are you there?");
    // The server waits five seconds before it sends again. A later test looks at the result.
  },

  async "the window closes: the draft stays, and a template is sent"({ ann }) {
    const customer = phone("whatsapp", 3);
    await customer.say("Any news?", DAY_S - 3);
    await accept(ann, "WhatsApp");
    await ann.write("My draft");
    await composer(ann).getByText("The reply window is closed.").waitFor();
    await ann.page.keyboard.press("Enter");
    await picture(ann, "closed");
    await ann.button("Choose a template").click();
    assert.equal(await ann.dialog().getByLabel("Value 1").inputValue(), "Customer 3");
    await ann.dialog().getByLabel("Value 2").fill("your refund");
    await ann.dialog().getByText("Hello Customer 3, we have news about your refund.").waitFor();
    await ann.button("Send template").click();
    await shows(ann, "news about your refund", "Delivered");
    await customer.say("Tell me");
    await composer(ann).getByText("h left to reply").waitFor();
    assert.equal(await ann.draft(), "My draft");
  },

  async "the entry point is shown, and Markdown arrives as its preview"({ ann }) {
    const customer = phone("telegram", 2);
    await customer.say("/start oak-table");
    await ann.page.locator(".line", { hasText: "Telegram" }).click();
    await ann
      .log()
      .getByText(/The customer came from: .oak-table/)
      .waitFor();
    await ann.side().getByText("oak-table", { exact: true }).waitFor();
    await ann.box().fill("It is **in stock**: [details](https://example.com/oak)");
    const preview = await composer(ann).locator(".composer .channel-preview p").textContent();
    await picture(ann, "markdown");
    await ann.box().press("Enter");
    assert.equal((await customer.gets("in stock")).text, preview);
  },

  async "the messages that are left"({ ann }) {
    await phone("wechat", 4).say("Hello");
    await accept(ann, "WeChat");
    await composer(ann).getByText("5 of 5 messages left").waitFor();
    await ann.say("Welcome");
    await composer(ann).getByText("4 of 5 messages left").waitFor();
  },

  async "SMS segments, fallbacks and an opt-out"({ ann }) {
    const customer = phone("twilio", 5);
    await customer.say("Hello");
    await accept(ann, "SMS");
    await ann.box().fill("a".repeat(150));
    await composer(ann).getByText("1 SMS segment", { exact: true }).waitFor();
    await ann.write("’");
    await composer(ann)
      .getByText(/3 SMS segments.*’ \(U\+2019\).* forces UCS-2/)
      .waitFor();
    await ann.box().fill("/del");
    await ann.page.locator(".responses .channel-preview", { hasText: "numbered menu" }).waitFor();
    await ann.page.keyboard.press("Enter");
    const preview = await composer(ann).locator(".composer .channel-preview p").textContent();
    await picture(ann, "sms");
    await ann.box().press("Enter");
    assert.equal((await customer.gets("Which delivery")).text, preview);
    await customer.act({ type: "opt_out" });
    await composer(ann).getByText("The customer has opted out.").waitFor();
    assert.ok(await ann.box().isDisabled());
    await ann.whisper("They opted out");
    await ann.sees("They opted out");
  },

  async "a new message from the contact panel, and a block"({ ann }) {
    const customer = phone("whatsapp", 5);
    await ann.button("New message", ann.side()).click();
    assert.equal(await ann.dialog().getByLabel("Channel").inputValue(), "twilio");
    await ann.dialog().getByLabel("Message", { exact: true }).fill("One more thing");
    await ann.button("Send", ann.dialog()).click();
    await ann.dialog().getByRole("alert").getByText("already has an open conversation").waitFor();
    await ann.dialog().getByLabel("Channel").selectOption({ label: "WhatsApp" });
    await ann.dialog().getByLabel("Customer's name").fill("Omar");
    await ann.dialog().getByLabel("Value 2").fill("your parcel");
    await look(ann.page, "channels-new-message");
    await ann.button("Send", ann.dialog()).click();
    await customer.gets("Omar\nyour parcel");
    await shows(ann, "about your parcel", "Delivered");
    await ann.side().getByText("Contact details are hidden").waitFor();
    await ann.side().getByText("12025550105").first().waitFor();
    await ann.page.locator(".line", { hasText: "SMS" }).click();
    await ann.side().locator(".contact-history .channel-badge", { hasText: "WhatsApp" }).waitFor();

    await ann.button("Block").click();
    await ann.dialog().getByLabel("Duration").selectOption({ label: "30 days" });
    await ann.button("Block", ann.dialog()).click();
    await ann.side().getByText("Blocked until").waitFor();
    await ann.phase("wrap-up");
    await look(ann.page, "channels-blocked");
    await ann.button("Unblock").click();
    await ann.button("Block").waitFor();
  },

  async "a possible duplicate is marked, and a workbin shows the channel"({ ann }) {
    await ann.page.locator(".line", { hasText: "Telegram" }).click();
    await shows(ann, "Are you there?", "Possibly sent twice");
    await ann.write("We will write again");
    await ann.button("Send and snooze").click();
    await ann.page.locator(".entries .channel-badge", { hasText: "Telegram" }).waitFor();
  },

  async "a web message is retracted"({ ann }) {
    const customer = await Caller.come(node, "Leyla", "Hello", { service: "web" });
    await ann.accept();
    await ann.say("Meant for someone else");
    await ann.button("Retract", entry(ann, "someone else")).click();
    await ann.button("Retract this message?").click();
    await shows(ann, "someone else", "Retracted");
    const decoration = (text) => getComputedStyle(text).textDecorationLine;
    assert.equal(await entry(ann, "someone else").locator(".text").evaluate(decoration), "line-through");
    assert.ok(!(await customer.texts()).includes("Meant for someone else"));
  },

  async "a follow-up's row says that the reply was not delivered"({ ann }) {
    await ann.open("Customer 1");
    await fault("whatsapp", "undeliverable");
    await ann.say("It arrives on Friday.");
    await shows(ann, "on Friday", "Failed");
    await ann.button("Complete", ann.page.locator(".sheet > header")).click();
    await ann.view("Follow-up");
    await ann.row("Customer 1").getByText("Not delivered").waitFor();
  },
};

test.skip(IS_BRIEF, "a long walkthrough; needs FULL_SWEEPS=1");

test("channels on the desk", async ({ startNode, person }) => {
  ({ url: providers, control } = await startSimulator(BINARY));
  node = await startNode(await center());
  await control("nodes", [node.public]);
  await addResponses();
  const ann = await DeskUser.arrive(await person(), node, "ann");
  await ann.setReady(true);
  const sue = new DeskUser(await person(), "Sue");
  await sue.signIn(`${node.staff}/watch`, "sue", "holdfast-demo", { ready: false });
  for (const { page } of [ann, sue]) page.setDefaultTimeout(TIMEOUT_MS);
  for (const [name, check] of Object.entries(TESTS)) {
    console.log(`channels: ${name}`);
    await check({ ann, sue });
  }
  assert.deepEqual([...ann.errors, ...sue.errors], []);
});
