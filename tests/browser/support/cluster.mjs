// cluster.mjs: nodes behind a balancer that takes turns: three on the Cassandra that HOLDFAST_CASSANDRA names, else one on the embedded store.
// The balancer passes over nodes that are dead, and never repeats a request.

import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import http from "node:http";
import net from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { xxhash3 } from "hash-wasm";
import { liveOnly, Node, until } from "./node.mjs";

export const KEY = `hk_${"0123456789abcdef".repeat(4)}`;
const KEYS = `
[key.tests]
key_sha256 = "${createHash("sha256").update(KEY).digest("hex")}"
roles = ["supervisor", "admin"]
units = ["shop"]
`;
/** The least that a contact center has. */
export const SHOP = '[unit.shop]\ntitle = "Shop"\n[queue.desk]\nunit = "shop"\n[service.support]\nunit = "shop"\nqueue = "desk"\n';

/** Lets a server of the test listen; answers its address. */
export async function listen(server) {
  // Else a client may send its request into a connection that is just being closed.
  server.keepAliveTimeout = 0;
  await once(server.listen({ port: 0, host: "127.0.0.1", backlog: 4096 }), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

/** Numbers below 1 that are the same in every run. */
export const chance = (seed) => createHash("sha256").update(String(seed)).digest().readUInt32BE() / 2 ** 32;

export class Cluster {
  nodes = [];
  edges = [];
  kills = 0;
  turn = 0;
  /** By the id of a client of CometD, the node that gave it out. */
  homes = new Map();

  constructor(binary, folder) {
    this.binary = binary;
    this.folder = folder;
  }

  /** Runs a story with the program that the command line names, and ends the process: the exit code tells. */
  static async run(center, story, settings = {}) {
    const cluster = new Cluster(path.resolve(process.argv[2]), await mkdtemp(path.join(tmpdir(), "holdfast-cluster-")));
    for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
    try {
      await cluster.start(center, settings);
      await story(cluster);
    } catch (error) {
      console.error(...cluster.nodes.map(({ log }) => log.slice(-1500)), error);
      process.exitCode = 1;
    }
    await Promise.all(cluster.nodes.map((node) => node.kill()));
    await rm(cluster.folder, { recursive: true, force: true, maxRetries: 3 });
    process.exit();
  }

  async start(center, more) {
    const file = path.join(this.folder, "center.toml");
    await writeFile(file, liveOnly(center + KEYS));
    const { HOLDFAST_CASSANDRA: points, HOLDFAST_CASSANDRA_DATACENTER: datacenter = "datacenter1" } = process.env;
    const store = points && {
      HOLDFAST_STORE__KIND: "cassandra",
      HOLDFAST_STORE__CASSANDRA__CONTACT_POINTS: points,
      HOLDFAST_STORE__CASSANDRA__DATACENTER: datacenter,
      HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG: "true",
      HOLDFAST_STORE__CASSANDRA__KEYSPACE: `hf_clients_${Date.now()}`,
    };
    if (store) await this.command(["schema", "apply", "--replication", `${datacenter}:1`], store);
    for (const name of store ? ["n1", "n2", "n3"] : ["n1"]) {
      const join = this.nodes[0] && { HOLDFAST_CLUSTER__JOIN: this.nodes[0].peer };
      const settings = { HOLDFAST_NODE__NAME: name, HOLDFAST_CREATE__PER_ADDRESS: "0", ...store, ...join, ...more };
      this.nodes.push(Object.assign(await Node.start(this.binary, path.join(this.folder, name), file, settings), { name }));
    }
    await this.settle();
    this.public = await this.balance("public");
    this.staff = await this.balance("staff");
  }

  /** An edge in front of nodes that were given the same settings. */
  async edge(settings) {
    const name = `e${this.edges.length + 1}`;
    const own = { HOLDFAST_NODE__ROLE: "edge", HOLDFAST_NODE__NAME: name, HOLDFAST_CLUSTER__JOIN: this.nodes[0].peer };
    this.edges.push(await Node.start(this.binary, path.join(this.folder, name), null, { ...own, ...settings }));
    return this.edges.at(-1);
  }

  /** The command line, as an admin. */
  command(args, env = { HOLDFAST_KEY: KEY, HOLDFAST_OPS_URL: this.nodes[0].ops }) {
    return promisify(execFile)(this.binary, args, { env, cwd: this.folder });
  }

  /** The living node whose turn it is. */
  next() {
    const living = this.nodes.filter(({ isDead }) => !isDead);
    return living[this.turn++ % living.length] ?? this.nodes[0];
  }

  balance(door) {
    const note = (node) => (bytes) => {
      const id = /"clientId":"(\w+)"/.exec(bytes.toString("latin1"))?.[1];
      if (id && !this.homes.has(id)) this.homes.set(id, node);
    };
    const server = http.createServer((request, response) => {
      const node = this.next();
      const forwarded = http.request(node[door] + request.url, { method: request.method, headers: request.headers }, (answer) => {
        answer.on("data", note(node)).on("error", () => response.destroy());
        answer.pipe(response.writeHead(answer.statusCode, answer.headers));
      });
      request.pipe(forwarded.on("error", () => response.destroy()));
    });
    server.on("upgrade", (request, socket) => {
      const node = this.next();
      const behind = net.connect(new URL(node[door]).port, "127.0.0.1").on("data", note(node));
      const headers = Object.entries(request.headers).map(([name, value]) => `${name}: ${value}\r\n`);
      behind.write(`GET ${request.url} HTTP/1.1\r\n${headers.join("")}\r\n`);
      for (const [from, to] of [[socket, behind], [behind, socket]]) from.on("error", () => to.destroy()).pipe(to);
    });
    return listen(server);
  }

  async report(node = this.nodes[0]) {
    return (await fetch(`${node.ops}/cluster.json`, { headers: { Authorization: `Bearer ${KEY}` } })).json();
  }

  /** Waits until every node votes and has its share of the shards. */
  async settle(asked) {
    if (this.nodes.length === 1) return;
    const works = ({ state, votes, shards }) => state === "up" && votes && shards > 80;
    await until("the cluster has settled", 60_000, async () => (await this.report(asked)).nodes?.filter(works).length === 3);
  }

  async owner(shard) {
    if (this.nodes.length === 1) return this.nodes[0];
    const { owner } = (await this.report()).shards[shard];
    return this.nodes.find(({ name }) => name === owner);
  }

  /** Places a session id, or the word "contacts", as `crates/shard-api/src/place.rs` does. */
  async ownerOf(key) {
    if (this.nodes.length === 1) return this.nodes[0];
    const bytes = key === "contacts" ? Buffer.from(key) : Buffer.from(key.replaceAll("-", ""), "hex");
    const { shards } = await this.report();
    return this.owner(Number(BigInt(`0x${await xxhash3(bytes)}`) % BigInt(shards.length)));
  }

  /** SIGKILL, and a new start. `meanwhile` runs while the others stand in; where there are none, after the start. */
  async kill(node, meanwhile = () => {}) {
    const other = this.nodes.find((one) => one !== node);
    await node.kill();
    node.isDead = true;
    this.kills += 1;
    if (other) {
      const isTaken = async () => (await this.report(other)).shards.every(({ owner }) => owner !== node.name);
      await Promise.all([meanwhile(), until("the others have taken over", 60_000, isTaken)]);
    }
    await node.start();
    node.isDead = false;
    await (other ? this.settle(other) : meanwhile());
  }

  killAny() {
    return this.kill(this.nodes[Math.floor(chance(this.kills) * this.nodes.length)]);
  }

  /** A request of the native API, repeated until its outcome is known. */
  async ask(door, where, { token = KEY, body, headers } = {}) {
    const request = {
      method: body ? "POST" : "GET",
      headers: { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }), ...headers },
      body: body && JSON.stringify(body),
    };
    const [status, text] = await until(`an answer to ${where}`, 60_000, () =>
      fetch(this.next()[door] + where, request).then(async (answer) => [answer.status, await answer.text()]).then((both) => ![429, 503].includes(both[0]) && both, () => null));
    if (status >= 300) throw Object.assign(new Error(`${where}: ${status} ${text}`), { status });
    return text && JSON.parse(text);
  }
}
