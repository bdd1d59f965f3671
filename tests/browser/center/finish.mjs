// What a reload, a late reply, a transfer, an import and an erasure look like to customers and staff.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { expect as hardExpect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailServer } from "../support/mail.mjs";
import { until } from "../support/node.mjs";
import { paste } from "../support/pages.mjs";
import { DeskUser, WidgetUser } from "./setup.mjs";

const expect = hardExpect.configure({ soft: true, timeout: 8000 });
const PHONE = { width: 390, height: 760 };
const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const CENTER = `${DEMO}
[service.day]
unit = "demo"
queue = "support"
ask_rating = true
leave_message = false
[service.night]
unit = "demo"
queue = "support"
leave_message = true
inbox = true
ask_rating = false
[service.form]
unit = "demo"
queue = "support"
fields = [{ name = "email", label = "Email address", kind = "email" }, { name = "phone", label = "Phone number", kind = "phone" }]
`;

async function ask(page, node, service, question) {
  const customer = new WidgetUser(page, "Cleo");
  await page.goto(`${node.public}/chat?service=${service}`);
  await page.getByLabel("Your name").fill("Cleo");
  await page.getByLabel("Your question").fill(question);
  const [created] = await Promise.all([page.waitForResponse(/v1\/sessions$/), page.locator("#welcome [type=submit]").click()]);
  await customer.connected();
  return Object.assign(customer, { session: (await created.json()).session });
}

test("a live chat loses nothing to a reload, and staff see who does what", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const api = await Staff.signIn(node, "sue");
  const [ann, ben, sue] = await Promise.all(
    Object.entries({ ann: LAPTOP, ben: PHONE, sue: LAPTOP }).map(async ([name, size]) =>
      DeskUser.arrive(await person(size), node, name),
    ),
  );
  await ann.setReady(true);
  const cleo = await ask(await person(), node, "day", "My kettle leaks.");
  await ann.accept();

  await test.step("an unsent picture is named", async () => {
    await paste(cleo.box(), Buffer.from("picture"));
    await cleo.page.locator(".held").waitFor();
    await cleo.reload();
    await expect(cleo.page.locator(".refused")).toContainText(/shot\.png.*Not sent/);
    await look(cleo.page, "finish-unsent");
  });

  await test.step("an unsaved contact note is kept", async () => {
    await api.call("POST", `sessions/${cleo.session}/identify`, { identifiers: [{ kind: "email", value: "cleo@example.com" }] });
    await ann.side().locator(".contact-notes").getByRole("button").click();
    await ann.page.locator(".new-note textarea").fill("Prefers calls");
    await ann.reload();
    await expect(ann.page.locator(".new-note textarea")).toHaveValue("Prefers calls");
  });

  await test.step("a coach is shown as hidden, and her agent as busy", async () => {
    await sue.page.goto(`${node.staff}/watch`);
    await sue.page.locator(".agents").getByRole("button", { name: "Ann" }).first().click();
    await sue.page.getByRole("radio", { name: "Coach" }).click();
    await expect(ann.log()).toContainText(/Sue\W+joined, hidden from the customer/);
    await expect(sue.page.locator(".seat.none")).toHaveCount(0);
  });

  await test.step("a transfer names its sender and note, and ends the typing", async () => {
    await ben.setReady(true);
    await ann.box().pressSequentially("One mo");
    await cleo.page.locator(".writing .dots").waitFor();
    const staff = await Staff.signIn(node, "ann");
    await staff.call("POST", `sessions/${cleo.session}/notes`, { text: "Needs a refund" });
    await staff.call("POST", `sessions/${cleo.session}/transfer`, { agent: "ben" });
    await expect(ben.page.locator(".offer")).toContainText(/Transferred by\W+Ann.*Needs a refund/);
    await look(ben.page, "finish-transfer");
    await ben.accept();
    await expect(ben.page.locator(".sheet :focus")).toHaveCount(1);
    expect((await ben.page.locator(".sheet > header .back").boundingBox()).height).toBeGreaterThanOrEqual(40);
    await look(ben.page, "finish-phone");
    await ben.say("Your refund is on its way.");
    await cleo.sees("Your refund is on its way.");
    await ben.box().pressSequentially("Anything");
    await cleo.page.locator(".writing .dots").last().waitFor();
  });

  await test.step("the typing ends with the chat, and a rating comment is kept", async () => {
    await api.call("POST", `sessions/${cleo.session}/close`, {});
    await cleo.page.locator(".stars button").last().waitFor();
    await expect(cleo.page.locator(".writing .dots")).toHaveCount(0, { timeout: 2000 });
    await cleo.page.locator(".stars button").last().click();
    await cleo.page.locator(".comment textarea").fill("Very kind");
    await cleo.page.reload();
    await expect(cleo.page.locator(".comment textarea")).toHaveValue("Very kind");
  });

  await test.step("an erasure leaves no blank widget and no empty contact", async () => {
    const { conversations } = await api.call("POST", "admin/erasures?dry_run=true", { session: cleo.session });
    expect(conversations.map(({ open }) => open)).toEqual([false]);
    const { id } = await api.call("POST", "admin/erasures", { session: cleo.session, reference: "1", confirmed_count: 1 });
    await until("the erasure", 60_000, async () => (await api.call("GET", `admin/erasures/${id}`)).status === "complete");
    await cleo.page.reload();
    await expect(cleo.page.getByText("This chat is no longer available")).toBeVisible();
    await sue.page.goto(`${node.staff}/?view=contacts`);
    await expect(sue.page.locator(".list-rows [role=status]")).not.toContainText("Loading");
    await expect(sue.page.getByText("Unnamed contact")).toHaveCount(0);
  });
});

test("a customer reads a late reply with her question, and answers", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const cleo = await ask(await person(), node, "night", "Where is my parcel?");
  await cleo.page.getByText(/reply/).first().waitFor();
  await cleo.end();
  const ann = await DeskUser.arrive(await person(), node, "ann");
  await ann.view("Follow-up");
  await ann.section("Needs follow-up").getByRole("link", { name: "Cleo" }).click();
  await ann.page.getByLabel("Your reply").fill("It arrives today.");
  await ann.button("Send reply").click();
  await ann.sees("It arrives today.");
  await cleo.page.reload();
  await cleo.sees("It arrives today.");
  const api = await Staff.signIn(node, "sue");
  const { records } = await api.call("GET", `threads/${cleo.session}`);
  await api.call("POST", `sessions/${records.at(-1).session}/close`, {});
  await cleo.page.reload();
  await cleo.sees("The chat has ended");
  await expect(cleo.page.locator(".roll")).toContainText(/Where is my parcel.*It arrives today/s);
  await look(cleo.page, "finish-late-reply");
  await hardExpect(cleo.box()).toBeVisible();
  await cleo.say("It has not come.");
  await expect(cleo.page.locator(".roll")).toContainText(/It arrives today.*It has not come/s);
  assert.deepEqual(cleo.errors, []);
});

test("an emailed reply opens with its question on another device", async ({ startNode, person }) => {
  const smtp = await mailServer();
  const mail = `[mail]\nsmtp = "${smtp.url}"\nfrom = "chat@example.com"\n[messaging]\npublic_url = "https://chat.example.com"\n`;
  const node = await startNode(CENTER + mail);
  const post = (route, body, token) =>
    fetch(`${node.public}/v1/sessions${route}`, {
      method: "POST",
      headers: { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) },
      body: JSON.stringify(body),
    });
  const question = { service: "night", nick: "Cleo", text: "Where is my parcel?", contact: { email: "cleo@example.com" } };
  const { session, token } = await (await post("", question)).json();
  await post(`/${session}/close`, {}, token);
  const ann = await Staff.signIn(node, "ann");
  await until("the follow-up", 20_000, async () => (await ann.call("GET", "follow-ups")).entries.length > 0);
  const reply = await ann.call("POST", `follow-ups/${session}/reply`, { text: "It arrives today." });
  const linkFor = async (address) => {
    const isReply = ({ to, text }) => to.text === address && text.includes("It arrives today.");
    const { text } = await until("the email", 30_000, () => smtp.emails.find(isReply));
    return text.match(/http\S+resume=\S+/)[0].replace("https://chat.example.com", node.public);
  };
  const phone = await person(PHONE);
  await phone.goto(await linkFor("cleo@example.com"));
  await hardExpect(phone.locator(".roll")).toContainText(/Where is my parcel.*It arrives today/s);
  await hardExpect(phone.locator("#earlier .mine")).toContainText("Where is my parcel?");
  await phone.reload();
  await hardExpect(phone.locator(".roll")).toContainText(/Where is my parcel.*It arrives today/s);
  await look(phone, "finish-other-device");

  // Another address does not open the earlier conversation.
  await ann.call("POST", `sessions/${reply.session}/data`, { set: { "customer.email": "other@example.com" } });
  await ann.call("POST", `sessions/${reply.session}/messages`, { text: "It arrives today. Really." });
  await ann.call("POST", `sessions/${reply.session}/conclude`, {});
  const previous = new URLSearchParams(await linkFor("other@example.com")).get("previous");
  assert.equal((await (await post(`/${session}/resume`, { token: previous })).json()).code, "token_expired");
});

test("the ready-made questions are in the customer's language", async ({ startNode, person }) => {
  const [node, page] = await Promise.all([startNode(CENTER), person()]);
  await page.goto(`${node.public}/chat?service=form&language=ar`);
  await expect(page.locator("#welcome")).toContainText(/بريدك الإلكتروني.*رقم هاتفك/s);
});

test("an imported ticket has its subject, is no chat, and takes a late note", async ({ startNode, person, folder }) => {
  const node = await startNode(CENTER);
  const api = await Staff.signIn(node, "sue");
  const at = Math.floor(Date.now() / 1000) - 3600;
  const messages = [
    { at, from: "customer", text: "My kettle leaks." },
    { at: at + 60, from: "agent", internal: false, author: { id: 1, name: "Pat" }, text: "We sent a new one." },
  ];
  const ticket = { id: 7, subject: "Leaking kettle", customer: { name: "Kim", email: "kim@example.com" }, messages };
  await writeFile(path.join(folder, "chats.jsonl"), JSON.stringify(ticket));
  const env = { ...process.env, HOLDFAST_OPS_URL: node.ops, HOLDFAST_KEY: api.token };
  const records = (command) => promisify(execFile)(BINARY, ["records", ...command.split(" ")], { cwd: folder, env });
  await records("convert chats chats.jsonl --source old --service support --out archive");
  await records("import archive");
  const { session, subject } = await until("the record", 30_000, async () => (await api.call("GET", "records")).records[0]);
  expect(subject).toBe("Leaking kettle");

  const sue = await DeskUser.arrive(await person(LAPTOP), node, "sue");
  await sue.page.goto(`${node.staff}/?view=all&open=${session}`);
  await sue.page.locator(".sheet").getByText("We sent a new one.").waitFor();
  await sue.button("Add a note").waitFor();
  await expect(sue.page.locator(".sheet")).not.toContainText(/joined the chat|chat has ended|Reopen/);
  await look(sue.page, "finish-imported");

  await api.call("POST", `sessions/${session}/notes`, { text: "The new one arrived." });
  assert.match((await records("import archive")).stdout, /1 unchanged/);
});
