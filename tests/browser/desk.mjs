// The agent's desk in a real browser. Each test is a thing that people have suffered from at other desks. The
// accessibility of every state is checked on the way, and how much work a key causes on a desk that is full.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { Caller } from "./support/caller.mjs";
import { test } from "./support/fixtures.mjs";
import { until } from "./support/node.mjs";
import { Agent } from "./support/pages.mjs";

const ROOT = path.join(path.dirname(fileURLToPath(import.meta.url)), "../..");
const PICTURES = path.join(ROOT, "target/browser");
const AXE = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The most function calls that a key may cause on a desk with this many conversations and events. */
const KEY = { calls: 2000, conversations: 30, events: 2000 };

/** The demo center with more room, results to choose from, and no brake on those who write 2,000 events. */
async function center() {
  const demo = await readFile(path.join(ROOT, "config/demo.toml"), "utf8");
  return demo
    .replaceAll("capacity = 5", "capacity = 40")
    .replace("[service.sales]", '[service.support.limits]\nevents_per_second = 10000\nburst = 10000\n\n[service.sales]')
    .replace('queue = "support"\ngreeting', 'queue = "support"\ndispositions = ["solved", "money_back"]\ngreeting');
}

/** Counts calls instead of time, which depends on the machine. Timers and frames only add calls, so the fewest count. */
async function callsPerKey(page, text) {
  const profiler = await page.context().newCDPSession(page);
  await profiler.send("Profiler.enable");
  await profiler.send("Profiler.startPreciseCoverage", { callCount: true });
  const counts = [];
  for (const key of text) {
    await page.keyboard.type(key);
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
    const { result } = await profiler.send("Profiler.takePreciseCoverage");
    const functions = result.filter(({ url }) => url.startsWith("http")).flatMap((script) => script.functions);
    counts.push(functions.reduce((sum, { ranges }) => sum + ranges[0].count, 0));
  }
  await profiler.detach();
  return Math.min(...counts);
}

/** Fails on whatever axe finds in the page as it is now, in light and in dark. */
async function accessible(agent, state, covered = []) {
  const { page } = agent;
  await page.evaluate(`${AXE};0`);
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    const found = await page.evaluate(async (exclude) => {
      const { violations } = await window.axe.run({ exclude }, { resultTypes: ["violations"] });
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target.join(" ")).join(", ")}`);
    }, covered);
    assert.deepEqual(found, [], `${state}, ${colorScheme}`);
  }
  await page.emulateMedia({ colorScheme: "light" });
}

const focused = (agent) => agent.page.evaluate(() => document.activeElement?.id);

const TESTS = {
  /** Rocket.Chat#9760, chatwoot#1942, zammad#2632 */
  async "agents look elsewhere and miss who is offered"({ agent, node, context }) {
    await agent.page.evaluate(() => {
      window.rang = [];
      window.Notification = class {
        static permission = "granted";
        constructor(title) { window.rang.push(title); }
        close() {}
      };
      const start = OscillatorNode.prototype.start;
      OscillatorNode.prototype.start = function (...when) { window.rang.push("sound"); start.apply(this, when); };
    });
    const [title, icon] = await agent.sign();
    const other = await context.newPage();
    await other.bringToFront();
    const leyla = await Caller.come(node, "Leyla", "The lid is broken.");
    await agent.page.locator(".offer").waitFor();
    const rang = await agent.page.evaluate(() => window.rang);
    assert.ok(rang.includes("sound"), "no sound");
    assert.notDeepEqual(await agent.sign(), [title, icon], "neither title nor icon has changed");
    await agent.page.bringToFront();
    await other.close();
    await accessible(agent, "an offer");
    await agent.accept();
    await until("the title is calm again", 5000, async () => !(await agent.sign())[0].includes("waiting"));
    return { leyla };
  },

  /** Rocket.Chat#38148, PostHog#77601: no answer, so it was sent again, and the customer got it twice */
  async "nobody knows whether it was sent"({ agent, context, leyla }) {
    await context.setOffline(true);
    await agent.say("said without a line");
    await until("it is shown as on its way", 5000, async () => (await agent.pending()).length === 1);
    await agent.page.locator(".status.lost").waitFor();
    await accessible(agent, "no connection");
    await leyla.say("said meanwhile");
    await context.setOffline(false);
    await agent.sees("said without a line");
    assert.equal((await leyla.texts()).filter((text) => text === "said without a line").length, 1);
    await until("nothing is on its way", 5000, async () => (await agent.pending()).length === 0);
  },

  /** chatwoot#995, #15723, Rocket.Chat#24795 */
  async "messages of a cut line need a reload"({ agent }) {
    await agent.sees("said meanwhile");
    await agent.page.locator(".status:not(.lost)").waitFor();
  },

  async "words for colleagues go to the customer"({ agent, leyla }) {
    await agent.write("half a sentence for Leyla");
    await agent.page.keyboard.press("Alt+w");
    assert.equal(await agent.draft(), "", "what was written for the customer stands in the field for colleagues");
    await accessible(agent, "a whisper");
    await agent.say("Does anybody have a steel lid?");
    await agent.sees("Does anybody have a steel lid?");
    await agent.page.keyboard.press("Alt+w");
    assert.equal(await agent.draft(), "half a sentence for Leyla");
    assert.ok(!(await leyla.texts()).includes("Does anybody have a steel lid?"));
  },

  async "who is offered takes the keyboard away"({ agent, node }) {
    await agent.box().focus();
    const noor = await Caller.come(node, "Noor", "Where is my pot?");
    await agent.page.locator(".offer").waitFor();
    assert.equal(await focused(agent), "write");
    await agent.page.keyboard.insertText(", and on");
    assert.equal(await agent.draft(), "half a sentence for Leyla, and on");
    await agent.accept();
    return { noor };
  },

  /** Rocket.Chat#3738 */
  async "teams, colleagues and results have to be known by heart"({ agent }) {
    // Before anything else can happen: the next key of a quick hand must not be written to the customer.
    const field = await agent.page.evaluate(() => {
      document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "t", code: "KeyT", altKey: true, bubbles: true }));
      return document.activeElement.name;
    });
    assert.equal(field, "target");
    await agent.page.keyboard.type("sal");
    await agent.page.getByRole("option", { name: /^Sales/ }).waitFor();
    await accessible(agent, "a transfer", [".side"]);
    await agent.page.keyboard.press("Escape");
    await agent.page.keyboard.press("Escape");
    await agent.page.keyboard.press("Control+e");
    await agent.page.keyboard.type("mon");
    await agent.page.getByRole("option", { name: "Money back" }).waitFor();
    await agent.page.keyboard.press("Enter");
    await accessible(agent, "a result", [".side"]);
    await agent.page.keyboard.press("Control+e");
    await agent.phase("done");
    await accessible(agent, "a finished conversation");
  },

  /** amazon-connect-chatjs#102, chatwoot#4335 */
  async "a reload loses conversation, place and draft"({ agent }) {
    await agent.open("Leyla");
    await agent.reload();
    await agent.sees("said meanwhile");
    assert.equal(await agent.draft(), "half a sentence for Leyla, and on");
  },

  /** Rocket.Chat#23563, #23551 */
  async "a second tab changes what the agent is"({ agent, node, context }) {
    const second = new Agent(await context.newPage(), "the second tab");
    await second.signIn(node.staff, "ann", "holdfast-demo", { ready: false });
    await second.sees("said meanwhile", "Leyla");
    await agent.page.locator('#ready[aria-pressed="true"]').waitFor();
    await second.page.close();
    await agent.page.locator('#ready[aria-pressed="true"]').waitFor();
  },

  /** The whole work without a mouse: commands are found by what they do. */
  async "what can be done is hidden in menus"({ agent }) {
    await agent.page.keyboard.press("Control+k");
    await agent.page.getByRole("option", { name: /^Transfer/ }).waitFor();
    await accessible(agent, "the palette");
    await agent.page.keyboard.press("Escape");
    await agent.page.getByRole("button", { name: /^Shortcuts/ }).click();
    await agent.page.getByRole("heading", { name: "Keyboard shortcuts" }).waitFor();
    await accessible(agent, "the keys");
    await agent.page.keyboard.press("Escape");
  },

  async "a full desk is slow"({ agent, node, leyla }) {
    const people = Array.from({ length: KEY.conversations - 1 }, (_, at) => Caller.come(node, `Customer ${at}`, "Hello?"));
    await Promise.all(people);
    for (let taken = 1; taken < KEY.conversations; taken += 1) {
      await agent.page.locator(".offer").first().waitFor();
      await agent.page.keyboard.press("Alt+a");
    }
    for (let said = 0; said < KEY.events; said += 50) {
      await Promise.all(Array.from({ length: 50 }, (_, at) => leyla.say(`Message ${said + at}`)));
    }
    await agent.open("Leyla");
    await agent.sees(`Message ${KEY.events - 1}`);
    await agent.box().focus();
    const calls = await callsPerKey(agent.page, "It ships today.");
    const rows = (await agent.messages()).length;
    console.log(`browser: a key makes ${calls} function calls, with ${rows} messages in the page`);
    assert.ok(calls > 0 && calls <= KEY.calls, `a key makes ${calls} function calls`);
  },
};

test("the desk", async ({ startNode, person }) => {
  const node = await startNode(await center());
  const agent = new Agent(await person({ width: 1440, height: 900 }), "the agent");
  let known = { agent, node, context: agent.page.context() };
  await agent.page.goto(node.staff);
  await accessible(agent, "signing in");
  await agent.signIn(node.staff, "ann", "holdfast-demo");
  await accessible(agent, "an empty desk");
  for (const [name, check] of Object.entries(TESTS)) {
    console.log(`browser: never again: ${name}`);
    known = { ...known, ...(await check(known)) };
  }
  assert.deepEqual(agent.errors, [], "the page reported errors");
  await agent.page.screenshot({ path: path.join(PICTURES, "desk.png") });
});
