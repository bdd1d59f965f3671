// kills.mjs BINARY [CONVERSATIONS] [KILLS]: calls, and a bot that is slow, fails and answers twice, while nodes are killed by chance. Each step's
// id arrives with one body and has one answer; each message is answered once and in order, or handed over. The exit code tells.

import assert from "node:assert/strict";
import { setTimeout as wait } from "node:timers/promises";
import { chance, Cluster, SHOP } from "../support/cluster.mjs";
import { Conversation, SECRET, serve, service } from "./outside.mjs";

const [count = 24, kills = 4] = process.argv.slice(3).map(Number);
const QUESTIONS = ["one", "two", "three", "four", "five"];
/** Milliseconds that the slowest answer takes, and that anything is waited for. */
const SLOWEST = 1500;
const PATIENCE = 150_000;

/** By id, what each request said. */
const asked = new Map();
const note = (id, said) => asked.set(id, [...(asked.get(id) ?? []), said]);
let draws = 0;
const draw = () => chance(`outside ${draws++}`);
let running;

const crm = await serve(async (_, { body, headers }) => {
  note(headers["webhook-id"], body);
  await wait(draw() * SLOWEST);
  // Never the same twice, so that a second answer would be seen.
  return draw() < 0.1 ? 503 : { ticket: draws };
});
const bot = await serve(async ({ event }, { headers }) => {
  note(headers["webhook-id"], JSON.stringify(event));
  const answer = { acts: event.text ? [{ say: `re: ${event.text}` }] : [], ...(event.text === QUESTIONS.at(-1) && { done: "agent" }) };
  // 410: the conversation is over by now.
  const later = () => running.ask("staff", `/v1/turns/${headers["webhook-id"]}`, { body: answer }).catch((error) => assert.equal(error.status, 410, error));
  const way = draw();
  await wait(draw() * SLOWEST);
  if (way < 0.02) return 400;
  if (way < 0.15) return 500;
  if (way < 0.4) void later().then(later);
  return way < 0.25 ? 202 : answer;
});
const call = (step) => `step = "${step}"; call = "crm"; send = { nick = "{{ nick }}" }; keep = { "system.${step}" = "ticket" }; within = "2m"`;
const center = `${SHOP}[webhook.crm]\nurl = "${crm}"\nsecret = "${SECRET}"\n[bot.faq]\nurl = "${bot}"\nsecret = "${SECRET}"\nanswer_within = "2m"
${service("bots", call("who"), 'step = "bot"; bot = "faq"', 'step = "agent"; queue = "desk"', call("closed"))}`;

/** Whether the bot has answered everything. */
async function converse(cluster) {
  const talk = await Conversation.begin(cluster, "bots");
  // A repeat of the call must not know of it.
  await talk.does("notices", { kind: "nick", nick: "Another" });
  const { party } = await talk.comes(({ party }) => party?.role === "bot", PATIENCE);
  for (const text of QUESTIONS) await talk.say(text);
  await talk.comes({ type: "queued" }, PATIENCE);
  await talk.does("leave", { then: "close" });
  await talk.comes({ type: "stopped" }, PATIENCE);
  const texts = (by) => talk.events.filter((event) => event.type === "message" && event.by === by).map(({ text }) => text);
  const steps = (name) => talk.events.filter(({ step }) => step === name);
  const hasFailed = steps("bot")[1].result === "failed";
  assert.deepEqual(texts(1), QUESTIONS);
  assert.deepEqual(texts(party.party), QUESTIONS.map((text) => `re: ${text}`).slice(0, hasFailed ? texts(party.party).length : undefined));
  for (const name of ["who", "closed"]) {
    const [begun, ...ends] = steps(name);
    assert.ok(asked.has(`${talk.session}.0.${begun.seq}`), "the step's id has arrived");
    assert.deepEqual([ends.map(({ result }) => result), talk.events.filter(({ set }) => set?.[`system.${name}`]).length], [["ok"], 1]);
  }
  return !hasFailed;
}

await Cluster.run(center, async (cluster) => {
  running = cluster;
  const talks = [];
  while (cluster.kills < kills) {
    while (talks.length < (count * (cluster.kills + 1)) / kills) talks.push(converse(cluster));
    await wait(draw() * SLOWEST / 2);
    await cluster.killAny();
    if (cluster.kills % 10 === 0) console.log(`kills: ${cluster.kills} of ${kills}`);
  }
  const answered = (await Promise.all(talks)).filter(Boolean).length;
  for (const [id, bodies] of asked) assert.equal(new Set(bodies).size, 1, `${id} came with several bodies`);
  const repeated = [...asked.values()].filter(({ length }) => length > 1).length;
  console.log(`kills: ok, ${kills} kills, ${answered} conversations answered, ${count - answered} handed over; ${asked.size} ids, ${repeated} of them repeated`);
});
