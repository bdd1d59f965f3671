// A morning in the team inbox of a contact center from `holdfast init`, with the clicks that each task takes.
// With HOLDFAST_CASSANDRA it runs on three nodes, and the conversation's owner is killed before each task.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { promisify } from "node:util";
import { expect as expectSoon } from "@playwright/test";
import { PASSWORD } from "../admin/support.mjs";
import { look } from "../support/browser.mjs";
import { clockAhead, FAKETIME } from "../support/clock.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Agent } from "../support/pages.mjs";
import { startSimulator } from "../support/simulator.mjs";

/** A step may include a failover. */
const PATIENCE = 60_000;
const expect = expectSoon.configure({ timeout: PATIENCE });
const LAPTOP = { width: 1366, height: 768 };
const NIGHT_SECONDS = 16 * 3600;
const NAMES = ["Ann", "Bob", "Cem"];
const range = (count) => Array.from({ length: count }, (_, index) => index + 1);

/** What an admin adds to `holdfast init`. Nothing here mentions the inbox. The unit `shop` is for the tests' key. */
const TABLES = `
[unit.shop]
title = "Shop"
[queue.support]
unit = "main"
offer_timeout = "5m"
[service.support]
unit = "main"
queue = "support"
timers = { leave_after = "10m" }
[service.contact]
unit = "main"
queue = "support"
timers = { absent_after = "1s", leave_after = "2s" }
[service.mail]
unit = "main"
queue = "support"
async = true
`;
const TEMPLATE = '[channel.whatsapp.template.news]\ntext = "We have news."';

async function initialCenter(folder) {
  await writeFile(path.join(folder, "password"), PASSWORD);
  await promisify(execFile)(BINARY, ["init", "--admin", "root", "--password-file", "password"], { cwd: folder });
  const center = await readFile(path.join(folder, "center.toml"), "utf8");
  const keys = `units = ["main"]\nroles = ["agent"]\nqueues = ["support"]\ncapacity = 3\n${center.match(/^password_hash.*/m)}\n`;
  return center + TABLES + NAMES.map((name) => `[agent.${name.toLowerCase()}]\nnick = "${name}"\n${keys}`).join("");
}

class Colleague extends Agent {
  static async arrive(page, cluster, name) {
    const agent = new Colleague(page, name);
    page.setDefaultTimeout(PATIENCE);
    await agent.signIn(cluster.staff, name.toLowerCase(), PASSWORD);
    await page.evaluate(() => addEventListener("pointerdown", () => window.clicks++, true));
    return agent;
  }

  press(name) {
    return this.page.getByRole("button", { name, exact: true }).click();
  }

  /** Runs a task, and checks the number of clicks that the page received. */
  async within(most, name, task) {
    await this.page.evaluate("window.clicks = 0");
    await task();
    const clicks = await this.page.evaluate("window.clicks");
    console.log(`${name}: ${clicks} click(s)`);
    assert.ok(clicks <= most, `${name} took ${clicks} clicks`);
  }

  async signOut() {
    await this.page.getByRole("button", { name: `${this.name}: ` }).click();
    await this.press("Sign out");
    await this.page.getByLabel("Password").waitFor();
  }

  async read(text) {
    await this.row(text).click();
    await this.log().getByText(text).first().waitFor();
    await this.phase("open");
  }

  async reply(text, button) {
    await this.box().click();
    await this.page.keyboard.insertText(text);
    await this.press(button);
  }
}

function visit(cluster, service, nick, text) {
  const headers = { "Idempotency-Key": randomUUID().replaceAll("-", "") };
  return cluster.ask("public", "/v1/sessions", { token: null, headers, body: { service, nick, text } });
}

/** All nine slots go to live chats, and the tenth chat gets the first one that becomes free. */
async function serveChats(cluster, agents) {
  for (const n of range(10)) await visit(cluster, "support", `Visitor ${n}`, `Is size ${n} in stock?`);
  const offers = (agent) => agent.page.getByRole("list", { name: "Offers" }).getByRole("listitem").filter({ hasText: "Visitor" });
  for (const agent of agents) await expect(offers(agent)).toHaveCount(3);
  await look(agents[0].page, "morning-offers");
  for (const [index, agent] of agents.entries()) {
    for (const _ of range(index ? 3 : 4)) {
      await agent.page.getByRole("button", { name: "Accept" }).first().click();
      await agent.phase("open");
      await agent.say("Yes, it is.");
      await agent.sees("Yes, it is.");
      await agent.press("Complete");
      await agent.phase("done");
    }
  }
}

test.skip(!process.env.FULL_SWEEPS, "a long walkthrough; needs FULL_SWEEPS=1");

test("a morning with three agents, twenty messages and ten live chats", async ({ folder, startCluster, person }) => {
  const hasServers = ["/usr/sbin/postfix", "/usr/lib/dovecot/imap"].every(existsSync);
  test.skip(!hasServers || !FAKETIME || process.getuid() !== 0, "needs Postfix, Dovecot, libfaketime and root");
  const options = { stdio: ["pipe", "pipe", "inherit"], env: { ...process.env, HOLDFAST_BIN: BINARY } };
  const servers = spawn(path.join(import.meta.dirname, "../../interop/email/run.sh"), ["serve"], options);
  const { table, root } = JSON.parse(await once(servers.stdout, "data"));
  const { control } = await startSimulator(BINARY);
  const center = [await initialCenter(folder), table, await control("config?service=mail&channel=whatsapp"), TEMPLATE].join("\n");
  const cluster = await startCluster(center, { SSL_CERT_FILE: path.join(root, "ca.pem") });
  await control("nodes", [cluster.public]);

  const whatsapp = (n, text) => control(`phones/whatsapp/${n}`, { type: "text", text });
  const copies = async (n, text) => (await control(`phones/whatsapp/${n}`)).messages.filter((it) => it.text === text).length;
  const email = (n, headers, text) =>
    servers.stdin.write(
      `${JSON.stringify(`From: Buyer ${n} <buyer${n}@customer.test>\nTo: help@shop.test\n${headers}\n\n${text}`)}\n`,
    );
  const { token } = await cluster.ask("staff", "/v1/sign-in", { token: null, body: { agent: "root", password: PASSWORD } });
  const open = async () => (await cluster.ask("staff", "/v1/inbox?view=open&limit=50", { token })).entries;
  const listed = (text) =>
    until(`a row with "${text}"`, PATIENCE, async () => (await open()).find((row) => row.preview?.text.includes(text)));
  const despiteFailure = async (text, task) =>
    cluster.nodes.length > 1 ? cluster.kill(await cluster.ownerOf((await listed(text)).session), task) : task();

  for (const n of range(8)) await whatsapp(n, `Where is parcel ${n}?`);
  for (const n of range(7)) email(n, `Subject: Order ${n}\nMessage-ID: <order${n}@customer.test>`, `Can I return item ${n}?`);
  for (const n of range(5)) await visit(cluster, "contact", `Guest ${n}`, `Do you ship to zone ${n}?`);
  await until("twenty open conversations", PATIENCE, async () => (await open()).length === 20);
  const agents = [];
  for (const name of NAMES) agents.push(await Colleague.arrive(await person(LAPTOP), cluster, name));
  const [ann, bob] = agents;
  await ann.view("Team");
  await expect(ann.row(/parcel|item|zone/)).toHaveCount(20);
  await serveChats(cluster, agents);

  await ann.view("Team");
  await despiteFailure("parcel 1?", async () => {
    await ann.within(1, "Reading", () => ann.read("parcel 1?"));
    await ann.within(2, "Answering and completing", () => ann.reply("It arrives today.", "Send and complete"));
    await expect(ann.row("parcel 1?")).toHaveCount(0);
  });
  await despiteFailure("zone 1?", async () => {
    await ann.within(3, "Reading and handing over", async () => {
      await ann.read("zone 1?");
      await ann.page.locator(".assign").click();
      await ann.page.locator("#transfer").getByRole("button", { name: "Bob" }).click();
    });
    await expect(bob.row("zone 1?")).toHaveClass(/unread/);
  });
  for (const [question, answer] of [
    ["parcel 2?", "Which street?"],
    ["item 1?", "Which color?"],
    ["parcel 3?", "Which city?"],
  ]) {
    await ann.read(question);
    await ann.reply(answer, "Send");
    await listed(answer);
  }
  await ann.press("Send a template");
  const { session } = await listed("Which city?");
  await cluster.ask("staff", `/v1/sessions/${session}/messages`, { token, body: { id: "first", text: "Or the postcode." } });
  await ann.sees("Or the postcode.");
  await ann.press("Send template");
  await ann.page.getByText("a colleague has just replied").waitFor();
  await ann.page.locator(".throw-away").click();
  await despiteFailure("Which street?", () => ann.signOut());
  await whatsapp(2, "Mill Lane 4");
  email(1, "Subject: Re: Order 1\nIn-Reply-To: <order1@customer.test>", "The blue one");
  await Promise.all(["Mill Lane 4", "The blue one"].map(listed));
  await expect.poll(open).toHaveLength(19);
  await expect.poll(() => copies(1, "It arrives today.")).toBe(1);

  await Promise.all([...agents.map(({ page }) => page.close()), ...cluster.nodes.map((node) => node.kill())]);
  for (const node of cluster.nodes) Object.assign(node.env, clockAhead(NIGHT_SECONDS));
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await cluster.settle();
  const page = await person(LAPTOP);
  await page.clock.setSystemTime(Date.now() + NIGHT_SECONDS * 1000);
  const back = await Colleague.arrive(page, cluster, "Ann");
  await expect(page.locator(".line")).toHaveCount(3);
  for (const text of ["Mill Lane 4", "The blue one"]) await expect(back.row(text)).toHaveClass(/unread/);
  await back.read("Mill Lane 4");
  await expect(page.locator(".line.unread")).toHaveText([/The blue one/]);
  await look(page, "morning-next-day");
  assert.deepEqual(
    [...agents, back].flatMap(({ errors }) => errors),
    [],
  );
  servers.stdin.end();
  await once(servers, "exit");
});
