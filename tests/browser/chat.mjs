// Two Chromium pages hold a conversation through a reload of each and a SIGKILL and restart of the node
// in mid-sentence. Both must show every message exactly once, in the same order.

import assert from "node:assert/strict";
import { cp, readFile, rename, rm } from "node:fs/promises";
import path from "node:path";
import { PICTURES } from "./support/browser.mjs";
import { embed } from "./support/embed.mjs";
import { test } from "./support/fixtures.mjs";
import { until } from "./support/node.mjs";
import { Agent, Customer, paste } from "./support/pages.mjs";

const said = [];
const step = (text) => console.log(`browser: ${text}`);

/** One says it, both see it. */
async function exchange(from, to, text) {
  said.push(text);
  await from.say(text);
  await from.sees(text);
  await to.sees(text);
}

async function talk(customer, agent) {
  await exchange(agent, customer, "Good morning, Maria. How can I help?");
  await exchange(customer, agent, "My parcel 4711 has not arrived.");
  await exchange(customer, agent, "مرحبا، أين طردي؟ — שלום — 日本語 — नमस्ते");
  await exchange(agent, customer, "A family 👨‍👩‍👧‍👦, a flag 🏳️‍🌈 and <b>no markup</b> &amp; no script");
  await exchange(customer, agent, "two\nlines");
}

/** A standard response takes four keys, and what it asks is answered with one press. */
async function choose(customer, agent) {
  await agent.box().focus();
  for (const key of ["/", "d", "Enter", "Enter"]) await agent.page.keyboard.press(key);
  await customer.sees("Which delivery suits you?");
  await customer.page.getByRole("button", { name: /^Tomorrow/ }).click();
  await agent.sees("Tomorrow");
  await agent.page.locator(".reply.picked", { hasText: "Tomorrow" }).waitFor();
  assert.equal(await customer.page.getByRole("button", { name: /^Tomorrow/ }).count(), 0, "it can be answered twice");
  said.push("Which delivery suits you?", "Tomorrow");
}

async function whisper(customer, agent) {
  await agent.whisper("Her parcel is at the depot.");
  await agent.sees("Her parcel is at the depot.");
  const leaked = (await customer.messages()).filter((m) => m.text.includes("depot"));
  assert.deepEqual(leaked, [], "a message to staff reached the customer");
}

/** Photos go both ways, a form can be saved, and what is for colleagues or no picture at all stays where it was. */
async function files(customer, agent) {
  const photo = await customer.page.screenshot();
  await customer.attach("the lid.png", "image/png", photo);
  assert.equal(await agent.picture("the lid.png"), await customer.picture("the lid.png"));
  await agent.attach("a new one.png", "image/png", photo);
  await customer.picture("a new one.png");
  await agent.attach("form.txt", "text/plain", Buffer.from("Please sign here."));
  const saved = customer.page.waitForEvent("download");
  await customer.log().getByRole("button", { name: "form.txt" }).click();
  assert.equal((await saved).suggestedFilename(), "form.txt");
  await agent.panel().getByRole("radio", { name: "Internal note" }).check();
  await agent.attach("notes.txt", "text/plain", Buffer.from("Is she right?"));
  await agent.log().locator(".whisper.shared").waitFor();
  await agent.panel().getByRole("radio", { name: /^Reply to/ }).check();
  await paste(customer.box(), photo);
  await customer.panel().getByRole("button", { name: /^Do not send .shot.png/ }).click();
  assert.deepEqual(await customer.files(), ["the lid.png", "a new one.png", "form.txt"]);
  await customer.attach("photo.png", "image/png", Buffer.from("MZ\x90\0\x03\0 no picture"));
  await customer.panel().getByText("This file type is not allowed.").waitFor();
  await customer.panel().getByRole("button", { name: "Discard" }).click();
}

async function reloads(customer, agent) {
  await customer.write("a sentence that outlives");
  await customer.reload();
  assert.equal(await customer.draft(), "a sentence that outlives", "the customer's draft was lost by the reload");
  said.push("a sentence that outlives a reload");
  await customer.say(" a reload");
  await agent.sees("a sentence that outlives a reload");
  await agent.write("So does");
  await agent.reload();
  assert.equal(await agent.draft(), "So does", "the agent's draft was lost by the reload");
  said.push("So does mine");
  await agent.say(" mine");
  await customer.sees("So does mine");
}

/** Both have just sent something and are half way through the next sentence when the node dies. */
async function killInMidSentence(node, customer, agent) {
  said.push("sent in the moment of the kill");
  await customer.say("sent in the moment of the kill");
  const killed = node.kill();
  await customer.write("I was just");
  await killed;
  said.push("said to a dead node");
  await agent.say("said to a dead node");
  await agent.write("Let me");
  await until("the agent's page shows the message as on its way", 5000, async () => (await agent.pending()).join().includes("said to a dead node"));
  assert.ok((await agent.pending()).join().includes("Sending"));
  await node.start();
  await customer.connected();
  await agent.connected();
  assert.equal(await customer.draft(), "I was just", "the customer's draft was lost by the kill");
  assert.equal(await agent.draft(), "Let me", "the agent's draft was lost by the kill");
  for (const text of ["sent in the moment of the kill", "said to a dead node"]) {
    await customer.sees(text);
    await agent.sees(text);
  }
  said.push("I was just saying", "Let me look");
  await customer.say(" saying");
  await agent.sees("I was just saying");
  await agent.say(" look");
  await customer.sees("Let me look");
}

/** What was said after a backup is gone when it is restored; both pages notice by themselves and go on. */
async function restore(node, customer, agent) {
  // The log is rolled back too. Otherwise the node requires `store restore`, which signs staff out.
  const folders = [node.data, `${node.data}-decisions`];
  await node.kill();
  for (const folder of folders) await cp(folder, `${folder}.backup`, { recursive: true });
  await node.start();
  await customer.say("said after the backup");
  await agent.sees("said after the backup");
  await agent.say("answered after the backup");
  await customer.sees("answered after the backup");
  await node.kill();
  for (const folder of folders) {
    await rm(folder, { recursive: true });
    await rename(`${folder}.backup`, folder);
  }
  // The restored conversation grows to the event before the last that the agent's page knows, and that page comes back then.
  await agent.page.context().setOffline(true);
  await node.start();
  await customer.say("said after the restore");
  said.push("said after the restore");
  await customer.sees("said after the restore");
  await agent.page.context().setOffline(false);
  await agent.sees("said after the restore");
  await exchange(agent, customer, "answered after the restore");
  for (const page of [customer, agent]) {
    const left = (await page.messages()).filter((m) => m.text.endsWith("after the backup"));
    assert.deepEqual(left, [], "a page shows what the server does not have");
  }
}

/** Every message once, in one order, on both pages, now and after a reload. */
async function judge(customer, agent) {
  const seen = await customer.messages();
  const staff = await agent.messages();
  const open = staff.filter((m) => !m.whisper);
  assert.deepEqual(seen, open, "the two pages do not show the same messages in the same order");
  for (const list of [seen, staff]) {
    assert.ok(list.every((m, i) => i === 0 || m.seq > list[i - 1].seq), "a page shows a message twice or out of order");
  }
  // What the flow says is in the log too; of what people said, each must be there exactly once.
  for (const text of said) {
    assert.equal(seen.filter((m) => m.text === text).length, 1, `not exactly once: ${text}`);
  }
  assert.equal(staff.filter((m) => m.whisper).length, 1, "the message to staff is not there exactly once");
  assert.deepEqual([await customer.pending(), await agent.pending()], [[], []], "something is still on its way");
  return { seen, staff };
}

async function story(node, person) {
  const customer = new Customer(await person(), "the customer");
  const agent = new Agent(await person(), "the agent");
  step("a customer comes while nobody is signed in");
  said.push("Is anybody there?");
  await customer.begin(node.public, "Maria", "Is anybody there?");
  await customer.isTold(/No agent is available/);
  step("an agent signs in and takes the offer");
  await agent.signIn(node.staff, "ann", "holdfast-demo");
  await agent.accept();
  await customer.sees("Is anybody there?");
  await agent.sees("Is anybody there?");
  step("they talk");
  await talk(customer, agent);
  await choose(customer, agent);
  await whisper(customer, agent);
  step("they send each other files");
  await files(customer, agent);
  await customer.write("x");
  await agent.seesTyping();
  await customer.page.keyboard.press("Backspace");
  step("each page is reloaded in mid-sentence");
  await reloads(customer, agent);
  step("the node is killed in mid-sentence and started again");
  await killInMidSentence(node, customer, agent);
  step("the node is restored from a backup");
  await restore(node, customer, agent);
  step("they finish");
  await exchange(customer, agent, "Thank you, goodbye");
  await customer.end();
  await customer.page.getByRole("group", { name: "Your rating" }).waitFor();
  await agent.phase("wrap-up");
  await agent.sees((await customer.messages()).at(-1).text);
  const before = await judge(customer, agent);
  await customer.page.screenshot({ path: path.join(PICTURES, "customer.png") });
  await agent.page.screenshot({ path: path.join(PICTURES, "agent.png") });
  await agent.conclude("solved", "Parcel is at the depot");
  await customer.page.reload();
  await customer.sees("Thank you, goodbye");
  await agent.reload();
  await agent.sees("Thank you, goodbye");
  const after = await judge(customer, agent);
  assert.deepEqual(after, before, "a reload changed what is shown");
  assert.deepEqual([...customer.errors, ...agent.errors], [], "a page reported errors");
  step("a site embeds the chat");
  await embed(node, await person(), PICTURES);
  return before;
}

test("a chat survives reloads and a restart", async ({ startNode, person }) => {
  const { seen } = await story(await startNode(), () => person({ width: 1100, height: 900 }));
  step(`${seen.length} messages, each once and in one order on both pages`);
});

test("a typing preview is labelled on the customer's side, and the customer is told", async ({ startNode, person }) => {
  const demo = await readFile(new URL("../../config/demo.toml", import.meta.url), "utf8");
  const node = await startNode(demo.replace("[service.support]", "[service.support]\ntyping_preview = true"));
  const [customer, agent] = [new Customer(await person(), "the customer"), new Agent(await person(), "the agent")];
  await customer.begin(node.public, "Maria", "Is anybody there?");
  await agent.signIn(node.staff, "ann", "holdfast-demo");
  await agent.accept();
  await customer.page.getByText("Our team can see what you type").waitFor();
  await customer.write("My parcel is");
  await agent.seesTyping("My parcel is");
  const box = (selector) => agent.panel().locator(selector).first().boundingBox();
  assert.equal((await box(".writing .message")).x, (await box(".message.customer")).x);
  assert.ok((await box(".writing .author")).width > 1);
  await agent.page.screenshot({ path: `${PICTURES}/typing-preview-agent.png` });
  await customer.page.screenshot({ path: `${PICTURES}/typing-preview-customer.png` });
});
