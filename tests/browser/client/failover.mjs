// failover.mjs BINARY [CLIENTS]: library clients lose and duplicate nothing while one of three nodes is killed and
// another frozen. Needs HOLDFAST_CASSANDRA.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import { createClient } from "../../../web/dist/public/client.js";
import { Cluster, SHOP } from "../support/cluster.mjs";
import { until } from "../support/node.mjs";

const CLIENTS = Number(process.argv[3] ?? 200);
const PATIENCE_MS = 180_000;
const texts = (events, from) =>
  events.filter(({ type, text }) => type === "message" && text.startsWith(from)).map(({ text }) => text);

await Cluster.run(SHOP, async (cluster) => {
  const { nodes } = cluster;
  assert.equal(nodes.length, 3, "HOLDFAST_CASSANDRA must be set");
  const chats = [];
  for (let n = 0; n < CLIENTS; n += 1) {
    const urls = nodes.map((_, at) => nodes[(n + at) % 3].public);
    chats.push(await createClient({ urls, service: "support", WebSocket }).start());
  }
  const sent = { customer: [], staff: [] };
  const next = (from) => sent[from][sent[from].push(`${from}-${sent[from].length}`) - 1];

  /** Injects a fault while every customer has writes in flight, and waits for both directions. */
  async function round(name, fault) {
    const began = Date.now();
    for (const text of [next("customer"), next("customer")]) for (const chat of chats) chat.send(text);
    await fault();
    const text = next("staff");
    for (const { session } of chats) await cluster.ask("staff", `/v1/sessions/${session}/messages`, { body: { id: text, text } });
    const isDone = ({ outbox, events }) => !outbox.length && texts(events, text).length;
    await until(name, PATIENCE_MS, () => chats.every((chat) => isDone(chat.getSnapshot())));
    console.log(`${name}: all delivered after ${Date.now() - began} ms`);
  }
  const signal = (node, name) => {
    node.isDead = name !== "SIGCONT";
    node.process.kill(name);
  };

  await round("no fault", () => {});
  await round("n2 killed", () => signal(nodes[1], "SIGKILL"));
  // Two nodes are down at once, so there is no quorum until the first returns.
  await round("n3 frozen too, then n2 restarted", async () => {
    signal(nodes[2], "SIGSTOP");
    await sleep(3000);
    await nodes[1].start();
    nodes[1].isDead = false;
  });
  await round("n3 thawed", () => signal(nodes[2], "SIGCONT"));
  for (const chat of chats) {
    const stored = await cluster.ask("staff", `/v1/sessions/${chat.session}/transcript`);
    for (const { events } of [stored, chat.getSnapshot()]) {
      assert.deepEqual({ customer: texts(events, "customer"), staff: texts(events, "staff") }, sent);
    }
  }
  console.log(
    `${CLIENTS} clients, ${CLIENTS * (sent.customer.length + sent.staff.length)} messages: none lost, duplicated or reordered`,
  );
});
