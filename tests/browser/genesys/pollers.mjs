// pollers.mjs BINARY [CONVERSATIONS] [TURNS] [CORPUS]: conversations by polling while one node after the other is killed. Each
// customer is shown what was said, once and in order. The exit code tells.

import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { readFile } from "node:fs/promises";
import { Cluster, SHOP } from "../support/cluster.mjs";
import { Client } from "./client.mjs";

const [count = 20, turns = 10, file = new URL("../../it/crash/corpus.jsonl", import.meta.url)] = process.argv.slice(3);
const corpus = (await readFile(file, "utf8")).trim().split("\n").slice(0, count).map((line) => JSON.parse(line));
/** Polls in which a message must have come. */
const POLLS = 10;
/** Customers at once: with more, this process is what they wait for. */
const AT_ONCE = 150;
const progress = new EventEmitter();

async function converse(cluster, number) {
  const said = corpus[number % corpus.length].turns.slice(0, turns);
  const seen = [];
  // Each node in turn, without the balancer: busy with hundreds of clients, this process accepts their connections too late.
  const url = () => `${cluster.next().public}/genesys/2/chat/support`;
  const client = new Client(url, ({ type, from, text }) => {
    // The service's own words belong to nobody's turn.
    if (type === "Message" && from.nickname !== "Service") progress.emit("message", seen.push(text));
  });
  await client.begin(`Customer ${number}`);
  for (const [at, { side, text }] of said.entries()) {
    if (side === "customer") await client.send(text).then(() => client.poll());
    else await cluster.ask("staff", `/v1/sessions/${client.chat.chatId}/messages`, { body: { id: `a${at}`, text } });
    for (let polls = 0; seen.length <= at && polls < POLLS; polls += 1) await client.poll();
  }
  await client.does("disconnect");
  assert.deepEqual(seen, said.map(({ text }) => text.replace(/\r\n?/g, "\n")), client.chat.chatId);
  if (number % 100 === 99) console.log(`pollers: ${number + 1} of ${count}`);
  return seen.length;
}

await Cluster.run(`${SHOP.replace("[queue.desk]", "[queue.desk]\nlimit = 10000")}masks = []\n[gms]\n`, async (cluster) => {
  let isOver = false;
  let begun = 0;
  const oneAfterTheOther = async () => {
    let messages = 0;
    while (begun < count) messages += await converse(cluster, begun++);
    return messages;
  };
  const talks = Promise.all(Array.from({ length: AT_ONCE }, oneAfterTheOther)).finally(() => (isOver = true));
  const kills = async () => {
    // The next kill waits until somebody was heard: a node alone would never be there.
    while (!isOver) await cluster.killAny().then(() => Promise.race([talks, once(progress, "message")]));
  };
  const [messages] = await Promise.all([talks, kills()]);
  console.log(`pollers: ok, ${count} conversations, ${messages.reduce((a, b) => a + b)} messages each once and in order, ${cluster.kills} kills`);
});
