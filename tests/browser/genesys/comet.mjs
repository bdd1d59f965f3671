// Customers whose clients speak CometD, each with the library that its makers took: the one that Genesys Widgets have in
// them and the newest, by long polling and over WebSocket, with and without acknowledgements. For each of them first the node dies that
// knows the client, then the one that owns the conversation.

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { adapt } from "cometd-nodejs-client";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";

const require = createRequire(import.meta.url);
const old = { ...require("cometd4"), AckExtension: require("cometd4/AckExtension") };
const { CometD } = await import("cometd");
const { AckExtension } = await import("cometd/AckExtension.js");
const LIBRARIES = { "4.0.3": old, "9.0.0": { CometD, AckExtension } };

const CHANNEL = "/service/chatV2/support";
const step = (text) => console.log(`cometd: ${text}`);

/** A customer as such clients are: it hears its channel without a subscription, keeps its key, and comes back from where it stood. */
class Customer {
  constructor(cluster, version, transport, acknowledges) {
    this.name = `${version}, ${transport}${acknowledges ? ", acknowledged" : ""}`;
    this.cluster = cluster;
    this.events = new Map();
    this.next = 1;
    this.cometd = new LIBRARIES[version].CometD();
    if (acknowledges) this.cometd.registerExtension("ack", new LIBRARIES[version].AckExtension());
    for (const other of ["websocket", "long-polling", "callback-polling"]) {
      if (other !== transport) this.cometd.unregisterTransport(other);
    }
    this.cometd.configure({ url: `${cluster.public}/genesys/cometd`, logLevel: "error", backoffIncrement: 50, maxBackoff: 100 });
    this.cometd.addListener(CHANNEL, ({ data }) => this.hears(data));
    this.handshakes = 0;
    this.cometd.addListener("/meta/handshake", ({ successful }) => {
      if (!successful) return;
      this.handshakes += 1;
      if (this.key) this.publish("requestNotifications", { transcriptPosition: this.next });
    });
  }

  hears(data) {
    assert.equal(data.statusCode, 0, `${this.name}: ${JSON.stringify(data)}`);
    assert.equal(typeof data.chatEnded, "boolean");
    this.key ??= data.secureKey;
    this.chat ??= data.chatId;
    this.shard ??= Number(data.alias);
    this.over ||= data.chatEnded;
    for (const event of data.messages) {
      assert.ok(!this.events.has(event.index), `${this.name}: ${event.index} came twice`);
      const newest = Math.max(0, ...this.events.keys());
      assert.ok(event.index > newest, `${this.name}: ${event.index} after ${newest}`);
      this.events.set(event.index, event);
    }
    this.next = Math.max(this.next, data.nextPosition);
  }

  publish(operation, data = {}) {
    const said = { operation, ...(this.key ? { secureKey: this.key } : {}), ...data };
    return new Promise((done) => this.cometd.publish(CHANNEL, said, ({ successful }) => done(successful)));
  }

  async begin() {
    const shaken = await new Promise((done) => this.cometd.handshake(({ successful }) => done(successful)));
    assert.ok(shaken, `${this.name}: handshake`);
    assert.ok(await this.publish("requestChat", { nickname: this.name, userData: { Tier: "gold" } }), this.name);
    await until(`${this.name}: the chat begins`, 5000, () => this.key);
  }

  answered(text) {
    return this.cluster.ask("staff", `/v1/sessions/${this.chat}/messages`, { body: { id: text.replaceAll(" ", "-"), text } });
  }

  get texts() {
    return [...this.events.values()].filter(({ type }) => type === "Message").map(({ text }) => text);
  }

  sees(text) {
    return until(`${this.name} sees ${text}`, 15_000, () => this.texts.includes(text));
  }
}

/** What is said while a client is not back comes with the rest. */
function exchange(customers, round) {
  return Promise.all(customers.map(async (customer) => {
    await customer.answered(`Answer ${round}`);
    await customer.sees(`Answer ${round}`);
    await until(`${customer.name} is heard`, 15_000, () => customer.publish("sendMessage", { message: `Question ${round}`, messageType: "text" }));
    await customer.sees(`Question ${round}`);
  }));
}

test("CometD clients", async ({ startCluster }) => {
  adapt();
  const cluster = await startCluster(`${SHOP}[gms]\n`);
  const customers = Object.keys(LIBRARIES).flatMap((version) =>
    ["long-polling", "websocket"].flatMap((transport) => [false, true].map((acks) => new Customer(cluster, version, transport, acks))),
  );
  await Promise.all(customers.map((customer) => customer.begin()));
  await exchange(customers, 0);
  assert.deepEqual(customers.filter(({ handshakes }) => handshakes > 1).map(({ name }) => name), [], "a balancer that takes turns makes nobody begin anew");
  step("everybody was heard and answered");
  for (const nodeOf of [({ cometd }) => cluster.homes.get(cometd.getClientId()), ({ shard }) => cluster.owner(shard)]) {
    for (let spared = customers; spared.length; ) {
      const nodes = await Promise.all(spared.map(nodeOf));
      await cluster.kill(nodes[0], () => exchange(customers, cluster.kills));
      spared = spared.filter((_, at) => nodes[at] !== nodes[0]);
    }
  }
  await Promise.all(customers.map(async (customer) => {
    assert.ok(customer.handshakes > 1, `${customer.name}: it began anew`);
    const { events } = await cluster.ask("public", `/v1/sessions/${customer.chat}/transcript`, { token: customer.key });
    const native = events.filter(({ type }) => type === "message").map(({ text }) => text);
    assert.deepEqual(customer.texts, [...new Set(native)], `${customer.name}: nothing is missing, and nothing came twice`);
    await customer.publish("disconnect");
    await until(`${customer.name} hears the end`, 5000, () => customer.over);
    await new Promise((done) => customer.cometd.disconnect(done));
  }));
  step(`ok, ${customers.length} clients, ${cluster.kills} kills among ${cluster.nodes.length} nodes`);
});
