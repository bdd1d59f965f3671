// Two people use one browser: nothing that the first one wrote is shown to the second, or stays in its storage.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import http from "node:http";
import { expect } from "@playwright/test";
import { Staff } from "./screenshots/shop.mjs";
import { PICTURES } from "./support/browser.mjs";
import { Caller } from "./support/caller.mjs";
import { test as base } from "./support/fixtures.mjs";
import { KEY, sign } from "./support/identity.mjs";
import { Agent } from "./support/pages.mjs";

const DEMO = await readFile(new URL("../../config/demo.toml", import.meta.url), "utf8");
const CENTER = `unit.bank = { title = "Bank" }
queue.help = { unit = "bank", pull = true }
agent.ann = { nick = "Ann", units = ["bank"], roles = ["agent"], queues = ["help"], ${DEMO.match(/^password_hash = ".*"/m)[0]} }
service.help = { unit = "bank", queue = "help", identity_key = "${KEY}", identity_claims = false, resume_by_identity = true }`;

const identify = (sub, name) => ["identify", { name, token: sign(sub) }];

// Everything that Alice enters contains "secret".
const ALICE = identify("älice?>~", "secret name");
const BOB = identify("bob", "Bob");
const OPEN = ["open"];

/** Runs in every frame: notes any of Alice's text, however briefly it is in the document. */
function watchForSecret() {
  new MutationObserver(() => {
    const values = [...document.querySelectorAll("input, textarea")].map(({ value }) => value);
    window.sawSecret ||= `${document.body?.textContent} ${values}`.includes("secret");
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}

const storage = () => JSON.stringify([localStorage, sessionStorage]);

class Tab {
  constructor(page, site) {
    Object.assign(this, { page, site, chat: page.frameLocator("iframe") });
  }

  async another() {
    return new Tab(await this.page.context().newPage(), this.site);
  }

  /** Loads a page of the site that has queued these calls. */
  go(...calls) {
    return this.page.goto(`${this.site}/?${new URLSearchParams({ calls: JSON.stringify(calls) })}`);
  }

  call(call) {
    return this.page.evaluate(([name, given]) => window.Holdfast[name](given), call);
  }

  inFrame(run, given) {
    return this.chat.locator("#page").evaluate(run, given);
  }

  button(name) {
    return this.chat.getByRole("button", { name });
  }

  sees(text) {
    return expect(this.chat.locator("#log")).toContainText(text);
  }

  /** Returns the body of the creation. */
  async start(text) {
    await this.chat.getByLabel("Your question").fill(text);
    const created = this.page.waitForRequest("**/v1/sessions");
    // A signed-in customer is not asked for their name.
    for (const name of await this.chat.getByLabel("Your name").all()) await name.fill(text);
    await this.chat.locator("#welcome [type=submit]").press("Enter");
    await this.sees(text);
    return (await created).postDataJSON();
  }

  async isEmpty(name) {
    await expect(this.chat.getByLabel("Your question")).toBeVisible();
    if (name) await expect(this.chat.getByLabel("Your name")).toHaveCount(0);
    else await expect(this.chat.getByLabel("Your name")).toHaveValue("");
    await expect(this.page.locator("iframe")).toHaveCSS("opacity", "1");
    await expect.poll(() => this.inFrame(storage)).not.toMatch(/secret|token/);
  }

  async neverSawAlice(name = "Bob") {
    await this.isEmpty(name);
    assert.equal(await this.inFrame(() => window.sawSecret), false);
  }
}

const test = base.extend({
  centerText: [CENTER, { option: true }],
  node: async ({ startNode, centerText }, use) => use(await startNode(centerText)),
  tab: async ({ node, person }, use) => {
    const site = http.createServer((request, response) => {
      const calls = new URLSearchParams(request.url.split("?")[1]).get("calls");
      response.setHeader("Content-Type", "text/html; charset=utf-8");
      response.end(`<!doctype html><title>Bank</title><body><script>window.Holdfast = ${calls}</script>
        <script src="${node.public}/chat.js" data-service="help"></script>`);
    });
    await once(site.listen(0, "127.0.0.1"), "listening");
    const [page, errors] = [await person(), []];
    page.context().on("weberror", (error) => errors.push(error.error()));
    await page.context().addInitScript(watchForSecret);
    await use(new Tab(page, `http://127.0.0.1:${site.address().port}`));
    site.close();
    assert.deepEqual(errors, []);
  },
});

async function aliceChats(tab) {
  await tab.go(ALICE, ["set", { order: "secret order" }], OPEN);
  await tab.start("secret question");
  await tab.chat.locator("#text").fill("secret draft");
}

test("the next customer gets an empty chat in every tab", async ({ tab }) => {
  await aliceChats(tab);
  const [stale, next] = [await tab.another(), await tab.another()];
  await stale.go(ALICE);
  // Two sign-ins at the same moment have no order.
  await stale.sees("secret question");
  await next.go(BOB, ["set", { order: "7" }]);
  await tab.isEmpty("");
  await next.call(OPEN);
  await next.neverSawAlice();
  const created = await next.start("Hello from Bob");
  assert.deepEqual([created.identity, created.data["customer.order"]], [BOB[1].token, "7"]);
  // The call that this tab has queued must not sign Alice in again.
  await stale.call(OPEN);
  await stale.call(BOB);
  await stale.sees("Hello from Bob");
});

/** Loads a page that passes no token for an hour. Nothing on it opens the chat. */
async function waitInVain(tab, path, ...calls) {
  await new Tab(tab.page, tab.site + path).go(...calls);
  await tab.button("Close").waitFor();
  await tab.page.clock.fastForward(3_600_000);
  await expect(tab.chat.getByRole("button")).toHaveText(["Start a new chat", /Close/]);
  assert.equal(await tab.inFrame(() => window.sawSecret), false);
}

test("a late identify on a new path never shows the previous customer's chat or draft", async ({ tab }) => {
  await tab.page.clock.install();
  await aliceChats(tab);
  await waitInVain(tab, "/orders");
  await tab.page.screenshot({ path: `${PICTURES}/widget-identifying.png` });
  await tab.call(BOB);
  await tab.neverSawAlice();
  await tab.chat.getByLabel("Your question").fill("Bob's secret");
  await waitInVain(tab, "/cards");
  await tab.call(BOB);
  await expect(tab.chat.getByLabel("Your question")).toHaveValue("Bob's secret");
});

test("a page without identify keeps the chat connected and counts replies, but shows none", async ({ node, tab }) => {
  const early = await tab.another();
  await early.go(OPEN);
  await early.isEmpty("");
  await aliceChats(tab);
  await early.chat.locator(".prompt").waitFor();
  assert.equal(await early.inFrame(() => window.sawSecret), false);
  await early.page.goto(`${node.public}/chat?service=help`);
  await early.page.getByText("To continue your chat").waitFor();
  assert.equal(await early.page.evaluate(() => window.sawSecret), false);

  const { session } = await tab.inFrame(() => JSON.parse(localStorage.getItem("holdfast.visit.help")));
  await tab.go(["close"]);
  const ann = await Staff.signIn(node, "ann");
  await ann.call("POST", `sessions/${session}/pull`, {});
  for (const text of ["Hello", "secret reply"]) await ann.call("POST", `sessions/${session}/messages`, { text });
  // The service's own greeting may count too.
  await tab.page.getByRole("button", { name: /Chat with us \([23]\)/ }).click();
  assert.equal(await tab.inFrame(() => window.sawSecret), false);
  await tab.call(ALICE);
  await tab.sees("secret reply");
  await tab.chat.locator("#text").press("Enter");
  await expect
    .poll(async () => JSON.stringify(await ann.call("GET", `sessions/${session}/transcript`)))
    .toContain("secret draft");
});

test.describe("without resume_by_identity", () => {
  test.use({ centerText: CENTER.replace(", resume_by_identity = true", "") });

  test("a page that never identifies does not show the chat either", async ({ tab }) => {
    await tab.page.clock.install();
    await aliceChats(tab);
    await waitInVain(tab, "/blog");
    await tab.call(BOB);
    await tab.neverSawAlice();
  });
});

test("a new chat starts with an empty form, also after a reload", async ({ node, tab }) => {
  await tab.go(OPEN);
  await tab.start("secret name");
  const { session } = await tab.inFrame(() => JSON.parse(localStorage.getItem("holdfast.visit.help")));
  const ann = await Staff.signIn(node, "ann");
  await ann.call("POST", `sessions/${session}/pull`, {});
  await ann.call("POST", `sessions/${session}/close`, {});
  await tab.chat.locator("#again").click();
  await tab.isEmpty("");
  await tab.go(OPEN);
  await tab.neverSawAlice("");
});

test("a guest's chat needs no token after a customer who stored nothing", async ({ tab }) => {
  await tab.go(BOB, OPEN);
  await tab.isEmpty("Bob");
  await tab.go();
  await tab.start("Hello");
  await tab.go();
  await tab.sees("Hello");
});

/** The contact directory learns of a chat shortly after its creation. */
function isFindable(node) {
  const body = JSON.stringify({ service: "help", identity: ALICE[1].token });
  const request = { method: "POST", headers: { "Content-Type": "application/json" }, body };
  return expect.poll(async () => (await fetch(`${node.public}/v1/sessions/current`, request)).status).toBe(201);
}

test("a customer continues on a second device", async ({ node, tab, person }) => {
  await aliceChats(tab);
  await isFindable(node);
  const phone = new Tab(await person(), tab.site);
  await phone.go(OPEN);
  await phone.chat.getByLabel("Your question").fill("secret from the phone");
  await phone.call(ALICE);
  await phone.sees("secret question");
  await phone.chat.locator("#text").press("Enter");
  await tab.sees("secret from the phone");
  await phone.call(BOB);
  await phone.isEmpty("Bob");
  await phone.go(ALICE);
  await phone.sees("secret question");
});

/** The launcher, with this number of unread messages. */
const badge = (tab, count) =>
  expect(tab.page.getByRole("button", { name: `Chat with us${count ? ` (${count})` : ""}`, exact: true })).toBeVisible();

/** Alice has read Ann's first reply, and has left the site. Returns a function that makes a request as Ann. */
async function aliceLeaves(node, tab) {
  await aliceChats(tab);
  const { session } = await tab.inFrame(() => JSON.parse(localStorage.getItem("holdfast.visit.help")));
  const staff = await Staff.signIn(node, "ann");
  const ann = (act, body = {}) => staff.call("POST", `sessions/${session}/${act}`, body);
  await ann("pull");
  const { seq } = await ann("messages", { text: "Let me check" });
  const events = async () => (await staff.call("GET", `sessions/${session}/transcript`)).events;
  await expect.poll(events).toContainEqual(expect.objectContaining({ kind: "read", read: seq }));
  await tab.page.goto("about:blank");
  return ann;
}

test("the launcher counts what is unread on a new device, until it is read on another", async ({ node, tab, person }) => {
  const ann = await aliceLeaves(node, tab);
  for (const text of ["It ships today", "Anything else?"]) await ann("messages", { text });
  await isFindable(node);
  const tablet = new Tab(await person(), tab.site);
  await tablet.page.addInitScript(() => {
    window.counts = [];
    addEventListener("message", ({ data }) => data.holdfast === "unread" && window.counts.push(data.count));
  });
  await tablet.go(ALICE);
  await badge(tablet, 2);
  await tablet.page.screenshot({ path: `${PICTURES}/widget-unread.png` });
  await tab.go(ALICE, OPEN);
  await tab.sees("Anything else?");
  await badge(tablet, 0);
  assert.deepEqual(await tablet.page.evaluate(() => window.counts.filter(Boolean)), [2]);
});

test("a new tab counts the reply in a completed chat, marks it as new, and does so once", async ({ node, tab }) => {
  const ann = await aliceLeaves(node, tab);
  await ann("messages", { text: "It ships today" });
  await ann("conclude");
  const [later, other] = [await tab.another(), await tab.another()];
  await other.go();
  await badge(other, 1);
  await other.go();
  await badge(other, 1);
  await later.go(ALICE);
  await badge(later, 1);
  await later.call(OPEN);
  await expect(later.chat.locator(".fresh + .message")).toContainText("It ships today");
  await later.page.screenshot({ path: `${PICTURES}/widget-new.png` });
  await badge(other, 0);
});

test("a reply that is first read after the close is read on every device", async ({ node, tab, person }) => {
  const ann = await aliceLeaves(node, tab);
  await ann("messages", { text: "It ships today" });
  await ann("conclude");
  await isFindable(node);
  const tablet = new Tab(await person(), tab.site);
  await tablet.go(ALICE);
  await badge(tablet, 1);
  await tab.go(ALICE, OPEN);
  await tab.sees("It ships today");
  await badge(tablet, 0);
});

test("an ended chat gives way to the next one from another device", async ({ node, tab, person }) => {
  await aliceChats(tab);
  await tab.inFrame(async () => {
    const { session, token } = JSON.parse(localStorage.getItem("holdfast.visit.help"));
    const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json" };
    await fetch(`/v1/sessions/${session}/close`, { method: "POST", headers, body: "{}" });
  });
  const phone = new Tab(await person(), tab.site);
  await phone.go(ALICE, OPEN);
  await phone.button("Send us a message").click();
  await phone.start("next question");
  await isFindable(node);
  await tab.go(ALICE, OPEN);
  await tab.sees("next question");
});

test("a guest can start a chat while a customer's is hidden", async ({ tab }) => {
  await tab.page.clock.install();
  await aliceChats(tab);
  await waitInVain(tab, "", ["set", { order: "7" }]);
  await tab.button("Start a new chat").click();
  await tab.neverSawAlice("");
  const created = await tab.start("Hello");
  assert.deepEqual([created.identity, created.data["customer.order"]], [undefined, "7"]);
});

test("an anonymous chat continues after a sign-in, and then belongs to that customer", async ({ tab }) => {
  await tab.go(OPEN);
  await tab.start("secret question");
  await tab.go(ALICE, ["set", { order: "secret order" }]);
  await tab.sees("secret question");
  await tab.call(BOB);
  await tab.isEmpty("Bob");
  assert.doesNotMatch(JSON.stringify(await tab.start("Hello")), /secret/);
});

test("the server attributes a visit that 0.4.0 stored", async ({ tab }) => {
  const downgrade = () => {
    const { subject: _, ...visit } = JSON.parse(localStorage.getItem("holdfast.visit.help"));
    localStorage.clear();
    localStorage.setItem("holdfast.visit.help", JSON.stringify(visit));
    localStorage.setItem("holdfast.field.name", '"secret name"');
  };
  await aliceChats(tab);
  await tab.inFrame(downgrade);
  await tab.go(ALICE);
  await tab.sees("secret question");
  await tab.inFrame(downgrade);
  await tab.go(BOB);
  await tab.neverSawAlice();
});

test("reset clears every tab and the push device, and leaves the conversation open", async ({ tab }) => {
  await aliceChats(tab);
  const [away, leaving] = [await tab.another(), await tab.another()];
  await away.go(ALICE, OPEN);
  await away.chat.locator("#text").fill("another secret draft");
  await away.page.goto("about:blank");
  const visit = await tab.inFrame(() => {
    localStorage.setItem("holdfast.push.help", '{"device":"laptop"}');
    return JSON.parse(localStorage.getItem("holdfast.visit.help"));
  });
  // The site leaves the page before the frame has loaded.
  await leaving.page.route("**/chat?*", (route) => route.abort());
  await leaving.go(["reset"]);
  await leaving.page.unrouteAll();
  const removal = leaving.page.waitForRequest((request) => request.method() === "DELETE");
  await leaving.go();
  const url = (await removal).url();
  assert.ok(url.endsWith(`${visit.session}/push/laptop`), url);
  await tab.isEmpty("");
  await away.go();
  await away.neverSawAlice("");
  const status = await fetch(url.replace("/push/laptop", ""), { headers: { Authorization: `Bearer ${visit.token}` } });
  assert.equal((await status.json()).state, "online");
  assert.equal((await tab.start("secret of a guest")).identity, undefined);
  await tab.call(["reset"]);
  await tab.isEmpty("");
});

test("a customer who signs in again finds the reply in a completed chat", async ({ node, tab }) => {
  await aliceChats(tab);
  const { session } = await tab.inFrame(() => JSON.parse(localStorage.getItem("holdfast.visit.help")));
  await tab.call(["reset"]);
  await tab.isEmpty("");
  const ann = await Staff.signIn(node, "ann");
  await ann.call("POST", `sessions/${session}/pull`, {});
  await ann.call("POST", `sessions/${session}/messages`, { text: "secret reply" });
  await ann.call("POST", `sessions/${session}/conclude`, {});
  await isFindable(node);
  await tab.go(ALICE, OPEN);
  await tab.sees("secret reply");
  await tab.button("Start a new chat").click();
  await tab.start("another question");
  await expect(tab.chat.locator("#log")).not.toContainText("secret reply");
});

test("the widget needs no API that its oldest browsers lack", async ({ tab }) => {
  await tab.page.addInitScript(() => {
    delete AbortSignal.timeout;
    delete Element.prototype.ariaLabel;
    delete HTMLFormElement.prototype.requestSubmit;
    for (const name of ["findLast", "findLastIndex", "toSorted", "toReversed", "toSpliced", "with"]) delete Array.prototype[name];
  });
  await tab.go();
  await tab.page.getByRole("button", { name: "Chat with us" }).click();
  await tab.start("Hello");
});

test("an agent's sign-out removes their drafts from every tab", async ({ startNode, person }) => {
  const node = await startNode();
  const ann = new Agent(await person(), "Ann");
  const other = new Agent(await ann.page.context().newPage(), "her other tab");
  await ann.signIn(node.staff, "ann", "holdfast-demo");
  await Caller.come(node, "Cleo", "Hello");
  await ann.accept();
  await ann.box().fill("secret draft");
  await other.page.goto(`${node.staff}/?view=all`);
  assert.match(await ann.page.evaluate(storage), /secret/);
  await other.page.getByRole("button", { name: /^Ann: / }).click();
  await other.page.getByRole("button", { name: "Sign out", exact: true }).click();
  await expect.poll(() => ann.page.evaluate(storage)).not.toMatch(/secret/);
});
