// node.mjs: one Holdfast node as a process of the test: ports, start, kill, restart. It never looks inside the node.

import { spawn } from "node:child_process";
import { once } from "node:events";
import net from "node:net";

const HOST = "127.0.0.1";
const PORTS = 2_000;
/** Each Playwright worker has its own range, because a port is released before its node binds it. */
const FIRST_PORT = 20_000 + PORTS * Number(process.env.TEST_PARALLEL_INDEX ?? 0);
/** Ports are taken in turn, because one that a script already has may be unbound at the moment. */
let nextPort = Math.floor(Math.random() * PORTS);

/** Ports that were free a moment ago; the node keeps the same ones over its restarts, as a real one does. */
export async function freePorts(count) {
  const servers = [];
  while (servers.length < count) {
    // Below those that the system gives to connections, one of which would take the port of a node while it is dead.
    const server = net.createServer().listen(FIRST_PORT + (nextPort++ % PORTS), HOST);
    await once(server, "listening").then(() => servers.push(server), () => null);
  }
  const ports = servers.map((s) => s.address().port);
  await Promise.all(servers.map((s) => new Promise((done) => s.close(done))));
  return ports;
}

/** Asks until the answer is yes; fails with `what` after `limit` milliseconds. */
export async function until(what, limit, ask) {
  const end = Date.now() + limit;
  for (;;) {
    const answer = await ask();
    if (answer) return answer;
    if (Date.now() > end) throw new Error(`waited ${limit} ms in vain: ${what}`);
    await new Promise((done) => setTimeout(done, 25));
  }
}

/** Unless a configuration chooses otherwise, every conversation is offered, and ends without a rating. */
export const liveOnly = (center) =>
  center.includes("service_defaults") ? center : `${center}\n[service_defaults]\nleave_message = false\nask_rating = false\ninbox = false\n`;

export class Node {
  /** `center`: a file; without one it is the demo's. */
  static async start(binary, data, center, settings = {}, flags = []) {
    const node = new Node();
    const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith("HOLDFAST_"));
    node.env = { ...Object.fromEntries(inherited), ...settings };
    const [open, staff, ops, peer] = (await freePorts(4)).map((port) => `${HOST}:${port}`);
    node.binary = binary;
    node.data = data;
    node.args = ["serve", ...(center ? ["--center", center] : ["--demo"]), "--data", data, "--public", open, "--staff", staff, "--ops", ops, "--peer", peer, ...flags];
    if (settings.HOLDFAST_NODE__ROLE === "edge") node.args = ["serve", "--data", data, "--public", open, "--ops", ops];
    node.public = `http://${open}`;
    node.staff = `http://${staff}`;
    node.ops = `http://${ops}`;
    node.peer = peer;
    process.on("exit", () => node.process?.kill("SIGKILL"));
    await node.start();
    return node;
  }

  async start() {
    this.log = "";
    this.process = spawn(this.binary, this.args, { env: this.env, stdio: ["ignore", "pipe", "pipe"] });
    this.process.on("error", (error) => { this.log += `${error}\n`; });
    for (const stream of [this.process.stdout, this.process.stderr]) {
      stream.on("data", (bytes) => { this.log = (this.log + bytes).slice(-20_000); });
    }
    await until("the node is ready", 30_000, () => {
      if (this.process.exitCode !== null) throw new Error(`the node ended with ${this.process.exitCode}:\n${this.log}`);
      return fetch(`${this.ops}/readyz`).then((r) => r.ok, () => false);
    });
  }

  /** SIGKILL, and not back before the process is gone. */
  async kill() {
    if (this.process.exitCode !== null || this.process.signalCode !== null) return;
    const gone = once(this.process, "exit");
    this.process.kill("SIGKILL");
    await gone;
  }
}
