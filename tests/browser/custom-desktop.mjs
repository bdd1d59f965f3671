// The manual's example of an agent desktop, and the types that a custom desktop generates.

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import http from "node:http";
import path from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { Caller } from "./support/caller.mjs";
import { listen, SHOP } from "./support/cluster.mjs";
import { test } from "./support/fixtures.mjs";

const ROOT = path.join(import.meta.dirname, "../..");
const EXAMPLE = path.join(ROOT, "docs/integration/desktop.mjs");
const [HASH] = /password_hash = ".*"/.exec(await readFile(path.join(ROOT, "config/demo.toml"), "utf8"));
const agent = (name, queue) =>
  `[agent.${name}]\nnick = "${name}"\nunits = ["shop"]\nroles = ["agent"]\nqueues = ["${queue}"]\n${HASH}\n`;
const CENTER = `${SHOP}[queue.billing]\nunit = "shop"\n${agent("ann", "desk")}${agent("ben", "billing")}`;

function desktop(name, urls) {
  const child = spawn(process.execPath, [EXAMPLE, name, ...urls], { env: { AGENT_PASSWORD: "holdfast-demo" } });
  process.on("exit", () => child.kill());
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  return {
    type: (line) => child.stdin.write(`${line}\n`),
    shows: (text) => expect.poll(() => output).toContain(text),
    output: () => output,
    exit: once(child, "exit"),
  };
}

/** A proxy that loses the first response to each write, after the node has stored it. */
function losingResponses(target) {
  const seen = new Set();
  const server = http.createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray()).toString();
    const isLost = body.includes('"id"') && !seen.has(body) && seen.add(body);
    const { method, headers, url } = request;
    const forward = (result) =>
      isLost ? response.destroy() : result.pipe(response.writeHead(result.statusCode, result.headers));
    http
      .request(target + url, { method, headers }, forward)
      .on("error", () => response.destroy())
      .end(body);
  });
  return listen(server);
}

test("the example desktop chats, transfers and wraps up through failovers", async ({ startCluster }) => {
  expect((await readFile(EXAMPLE, "utf8")).split("\n").length).toBeLessThanOrEqual(150);
  const cluster = await startCluster(CENTER);
  const urls = await Promise.all(cluster.nodes.map(({ staff }) => losingResponses(staff)));
  const [ann, ben] = [desktop("ann", urls), desktop("ben", urls)];
  await Promise.all([ann.shows("State: ready"), ben.shows("State: ready")]);
  const cora = await Caller.come(cluster, "Cora", "I was charged twice");
  const duringFailover = async (desk, lines) => {
    const owner = await cluster.ownerOf(cora.session);
    await owner.kill();
    lines.forEach(desk.type);
    await cluster.kill(owner);
  };
  await ann.shows("Offer from Cora");
  ann.type("/accept");
  await ann.shows("Cora: I was charged twice");
  await duringFailover(ann, ["Sorry", "Billing will help"]);
  await cora.say("Thanks");
  await Promise.all([ann.shows("ann: Billing will help"), ann.shows("Cora: Thanks")]);
  ann.type("/transfer billing");
  await ben.shows("Offer from Cora");
  ben.type("/accept");
  await Promise.all([ben.shows("Cora: Thanks"), ann.shows("Released.")]);
  await duringFailover(ben, ["Refunded", "/done refunded"]);
  await ben.shows("Released.");
  const texts = (await cora.texts()).filter((text) => text !== "Thanks");
  expect(texts).toEqual(["I was charged twice", "Sorry", "Billing will help", "Refunded"]);
  const record = () => cluster.ask("staff", `/v1/records/${cora.session}`);
  await expect.poll(record).toMatchObject({ state: "closed", agents: ["ann", "ben"], disposition: "refunded" });
  for (const desk of [ann, ben]) {
    desk.type("/quit");
    expect(await desk.exit).toEqual([0, null]);
    expect(desk.output().match(/charged twice|Sorry|Error.*/g)).toEqual(["charged twice", "Sorry"]);
  }
});

test("the output of openapi-typescript compiles for the documents with unique ids", async ({ startNode, folder }) => {
  const node = await startNode(SHOP);
  const run = (tool, ...args) => promisify(execFile)(path.join(ROOT, "web/node_modules/.bin", tool), args, { cwd: folder });
  for (const listener of ["public", "staff"]) {
    await run("openapi-typescript", `${node[listener]}/openapi-unique.json`, "-o", `${listener}.ts`);
  }
  const use = `import type { operations } from "./staff";
    export const sessions = (me: operations["agents_show"]["responses"][200]): string[] => me.content["application/json"].sessions;`;
  await writeFile(path.join(folder, "use.ts"), use);
  await run("tsc", "--strict", "--noEmit", "--lib", "es5", "public.ts", "use.ts");
});
