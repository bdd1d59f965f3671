// Four people in four browsers: a customer on a page of another site, two agents and a supervisor. Queue, offer, whisper,
// silent monitoring, coaching, a transfer with a note, reloads, a cut network, the node killed in mid-sentence, a result, the record. Nothing is
// missing and nothing is there twice.

import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { look } from "./support/browser.mjs";
import { test } from "./support/fixtures.mjs";
import { until } from "./support/node.mjs";
import { Agent } from "./support/pages.mjs";
import { Supervisor, Visitor } from "./support/people.mjs";

const PASSWORD = "holdfast-demo";

const said = [];
const step = (text) => console.log(`floor: ${text}`);

/** One says it, everybody sees it. */
async function exchange(from, everybody, text) {
  said.push(text);
  await from.say(text);
  for (const one of everybody) await one.sees(text);
}

/** In line, seen by the supervisor; then with an agent. */
async function begin({ maria, ann, sue }, node) {
  step("a customer asks on another site, and the supervisor sees them wait");
  await maria.begin("Is anybody there?");
  said.push("Is anybody there?");
  await sue.signIn(node.staff, "sue", PASSWORD);
  await look(sue.page, "floor-board");
  await sue.person("Maria", /In the queue/);
  step("an agent takes the offer");
  await ann.signIn(node.staff, "ann", PASSWORD);
  await ann.accept();
  await exchange(ann, [maria], "Good morning, Maria. How can I help?");
  await sue.person("Maria", /Live chats.*Ann/);
}

/** The supervisor reads along unseen, then coaches. The customer notices neither. */
async function supervise({ maria, ann, sue }) {
  step("the supervisor looks in, then coaches");
  await sue.look("Maria");
  await exchange(maria, [ann, sue], "My parcel 4711 has not arrived.");
  assert.doesNotMatch(await ann.panel().innerText(), /Sue/, "the agent sees a silent supervisor");
  await ann.whisper("Who knows about parcels?");
  await sue.sees("Who knows about parcels?");
  await sue.coach();
  await sue.say("It is at the depot.");
  await ann.sees("It is at the depot.");
  const open = await maria.messages();
  assert.ok(!open.some(({ text }) => /depot|Who knows/.test(text)), "a word among colleagues reached the customer");
  assert.doesNotMatch(await maria.log().innerText(), /Sue/, "the customer sees the coach");
  await look(sue.page, "floor-coach");
  await look(ann.page, "floor-desk");
}

/** To a colleague, with a word for them. */
async function transfer({ maria, ann, ben, sue }, node) {
  step("the agent hands on with a note");
  await ben.signIn(node.staff, "ben", PASSWORD);
  await ann.transfer("Ben", "She needs it by Friday.");
  await ben.accept();
  await ben.log().getByText("She needs it by Friday.").waitFor();
  await exchange(ben, [maria, sue], "Hello Maria, I have found it.");
}

/** Each page is loaded anew, and one network is cut while people write. */
async function mishaps({ maria, ben, sue }) {
  step("each page is loaded anew");
  for (const one of [maria, ben, sue]) await one.reload();
  for (const one of [maria, ben, sue]) await one.sees("Hello Maria, I have found it.");
  step("the customer's network is cut");
  await maria.page.context().setOffline(true);
  await exchange(ben, [ben, sue], "It comes tomorrow.");
  await maria.say("Wonderful!");
  said.push("Wonderful!");
  await maria.page.context().setOffline(false);
  await maria.sees("It comes tomorrow.");
  for (const one of [maria, ben, sue]) await one.sees("Wonderful!");
}

async function kill(node, { maria, ben, sue }) {
  step("the node is killed in mid-sentence and started again");
  await maria.say("Sent in the moment of the kill");
  const killed = node.kill();
  await ben.write("Said to a");
  await killed;
  await ben.say(" dead node");
  await node.start();
  for (const text of ["Sent in the moment of the kill", "Said to a dead node"]) {
    said.push(text);
    for (const one of [maria, ben, sue]) await one.sees(text);
  }
  await exchange(maria, [ben, sue], "Thank you, goodbye");
}

/** Every message once, in one order, on every page. */
async function judge({ maria, ben, sue }) {
  const open = (list) => list.filter(({ whisper }) => !whisper);
  const seen = await maria.messages();
  const staff = await ben.messages();
  assert.deepEqual(open(staff), seen, "customer and agent do not show the same messages in the same order");
  assert.deepEqual(await sue.messages(), staff, "the supervisor does not see what the agent sees");
  assert.ok(staff.every(({ seq }, at) => at === 0 || seq > staff[at - 1].seq), "a message is there twice or out of order");
  for (const text of said) assert.equal(seen.filter((one) => one.text === text).length, 1, `not exactly once: ${text}`);
  assert.deepEqual([await maria.pending(), await ben.pending(), await sue.pending()], [[], [], []], "something is still on its way");
  return staff;
}

/** The result, and the record that the supervisor finds by the customer's name. */
async function finish({ ben, sue }, node, staff) {
  step("the agent finishes, and the supervisor reads the record");
  await ben.conclude("solved", "Parcel found");
  await sue.findRecord(node.staff, "Solved");
  const record = await sue.messages();
  assert.deepEqual(record.slice(0, staff.length), staff, "the record is not what was said");
  await look(sue.page, "floor-history");
  await sue.page.goto(`${node.staff}/watch/wall`);
  await sue.page.locator(".wall .tiles").waitFor();
  await look(sue.page, "floor-wall");
}

const shop = (origin) => `<!doctype html><html lang="en"><title>A shop</title><h1>A shop</h1>
<script src="${origin}/chat.js" data-service="support" data-label="Ask us"></script>`;

async function story(node, person, site) {
  const people = {
    maria: new Visitor(await person(), "the customer", `http://127.0.0.1:${site.address().port}/`),
    ann: new Agent(await person(), "Ann"),
    ben: new Agent(await person(), "Ben"),
    sue: new Supervisor(await person(), "the supervisor"),
  };
  await begin(people, node);
  await supervise(people);
  await transfer(people, node);
  await mishaps(people);
  await kill(node, people);
  const staff = await until("all pages have settled", 10_000, () => judge(people).catch(() => null)).catch(() => judge(people));
  await finish(people, node, staff);
  assert.deepEqual(Object.values(people).flatMap(({ errors }) => errors), [], "a page reported errors");
  return staff.length;
}

test("agents and a supervisor", async ({ startNode, person }) => {
  const node = await startNode();
  const site = http.createServer((_, answer) => {
    answer.setHeader("Content-Type", "text/html; charset=utf-8");
    answer.end(shop(node.public));
  }).listen(0, "127.0.0.1");
  await once(site, "listening");
  const count = await story(node, person, site);
  step(`${count} messages, each once and in one order on every page`);
});
