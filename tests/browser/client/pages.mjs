// The manual's examples on another origin, the library's files, and the chat in an app's web view.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import path from "node:path";
import { json } from "node:stream/consumers";
import { expect } from "@playwright/test";
import { PICTURES } from "../support/browser.mjs";
import { listen, SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { KEY, sign } from "../support/identity.mjs";

const ROOT = path.join(import.meta.dirname, "../../..");

test("the manual's examples chat from another origin", async ({ startNode, person }) => {
  const node = await startNode(SHOP);
  const manual = readFileSync(`${ROOT}/docs/integration/client-library.md`, "utf8").replaceAll(
    "https://chat.example.com",
    node.public,
  );
  const [html, jsx] = ["html", "jsx"].map((kind) =>
    manual
      .split("```")
      .find((block) => block.startsWith(kind))
      .slice(kind.length),
  );
  for (const example of [html, jsx]) assert.ok(example.trim().split("\n").length < 40);
  const { build } = await import("esbuild");
  const { outputFiles } = await build({
    stdin: { contents: jsx, loader: "jsx", resolveDir: import.meta.dirname },
    alias: { "holdfast-client": `${ROOT}/web/dist/public/client.js` },
    bundle: true,
    minify: true,
    format: "esm",
    jsx: "automatic",
    write: false,
  });
  const react = `<!doctype html><div id="root"></div><script type="module">${outputFiles[0].text}</script>`;
  const site = http.createServer(({ url }, response) =>
    response.setHeader("Content-Type", "text/html").end(url === "/react" ? react : html),
  );
  const [origin, page] = [await listen(site), await person()];
  let creations = 0;
  page.on("response", (response) => (creations += response.url().endsWith("/v1/sessions") && response.status() === 201));
  const say = async (text) => {
    await page.getByLabel("Message").fill(text);
    await page.getByRole("button").click();
    await expect(page.getByText(`Cora: ${text}`)).toBeVisible();
  };
  const close = async (url) =>
    (await (await import(`${url}/client.js`)).createClient({ urls: [url], service: "support" }).resume()).close();
  for (const name of ["plain", "react"]) {
    await page.goto(`${origin}/${name}`);
    await page.evaluate(() => localStorage.clear());
    creations = 0;
    await page.reload();
    await expect(page.getByRole("button")).toBeEnabled();
    assert.equal(creations, 0, "a page load starts no chat");
    await say(`<b>${name}`);
    await say("And also");
    await page.evaluate(close, node.public);
    await expect(page.getByText("The chat has ended")).toBeVisible();
    await page.reload();
    await expect(page.getByText("The chat has ended")).toBeVisible();
    await say("Once more");
    await expect(page.getByText("And also")).toBeHidden();
    assert.equal(creations, 2);
  }
  const roundTrip = async (url) => {
    const chat = await (await import(`${url}/client.js`)).createClient({ urls: [url], service: "support" }).resume();
    const { seq } = await chat.upload(new Blob(["Signed"]), "a form.txt");
    const text = await (await fetch(await chat.fileUrl(seq))).text();
    chat.leave();
    return text;
  };
  assert.equal(await page.evaluate(roundTrip, node.public), "Signed");
  await expect(page.getByText("The chat has ended")).toBeVisible();
  site.close();
});

test("an app starts a verified chat, and its device is notified", async ({ startCluster, person }) => {
  const gateway = http.createServer();
  const cluster = await startCluster(
    `${SHOP}identity_key = "${KEY}"\ntimers.absent_after = "1s"\n[push.custom]\nurl = "${await listen(gateway)}"\n`,
  );
  const page = await person({ width: 390, height: 780 });
  await page.addInitScript(() => {
    window.heard = [];
    window.HoldfastHost = { postMessage: (text) => window.heard.push(JSON.parse(text)) };
  });
  const hears = (message) =>
    expect.poll(() => page.evaluate(() => window.heard)).toContainEqual(expect.objectContaining(message));
  const send = (holdfast, more) => page.evaluate((message) => postMessage(message, location.origin), { holdfast, ...more });
  const pushRequest = (method) => page.waitForResponse((response) => response.request().method() === method && response.ok());
  const open = async () => {
    await page.goto(`${cluster.nodes[0].public}/chat?identity=${sign("bob")}`);
    await hears({ holdfast: "ready" });
    await send("identify", { known: { token: sign("alice"), name: "Alice" } });
    await send("device", { kind: "custom", token: "phone-7" });
    await send("shown", { on: true });
  };
  await open();
  await page.getByLabel("Your question").fill("Where is my card?");
  const [registered] = await Promise.all([pushRequest("PUT"), page.locator("#welcome [type=submit]").press("Enter")]);
  const session = /\/v1\/sessions\/[^/]+/.exec(registered.url())[0];
  const say = (text) => cluster.ask("staff", `${session}/messages`, { body: { text } });
  assert.equal((await cluster.ask("staff", `${session}/transcript`)).events[0].identity, "alice");
  await hears({ holdfast: "talking", on: true });
  await expect(page.locator("#log")).toContainText("No agent");
  await page.screenshot({ path: `${PICTURES}/web-view.png` });
  await page.locator("#text").press("Escape");
  await hears({ holdfast: "close" });
  await send("shown", { on: false });
  await say("One moment");
  await hears({ holdfast: "unread", count: 1 });

  await page.goto("about:blank");
  await expect
    .poll(async () => (await cluster.ask("staff", `${session}/transcript`)).events.map(({ type }) => type))
    .toContain("away");
  const [[request, response]] = await Promise.all([once(gateway, "request"), say("It is on its way")]);
  assert.equal((await json(request)).deviceId, "phone-7");
  response.end();
  await Promise.all([pushRequest("PUT"), open()]);
  const [removed] = await Promise.all([pushRequest("DELETE"), send("reset")]);
  assert.equal(removed.url(), registered.url());
  await expect(page.getByLabel("Your question")).toBeVisible();
  gateway.close();
});

test("an app replaces an expired identity, and saves the transcript", async ({ startNode, person }) => {
  const node = await startNode(`${SHOP}identity_key = "${KEY}"\n`);
  const page = await person({ width: 390, height: 780 });
  await page.addInitScript(() => {
    window.heard = [];
    window.HoldfastHost = { postMessage: (text) => window.heard.push(JSON.parse(text)) };
  });
  const heard = (kind) => page.evaluate((kind) => window.heard.filter(({ holdfast }) => holdfast === kind), kind);
  const send = (holdfast, more) => page.evaluate((message) => postMessage(message, location.origin), { holdfast, ...more });
  const identify = (seconds) => send("identify", { known: { token: sign("alice", KEY, seconds), name: "Alice" } });
  const isAsked = (count) => expect.poll(() => heard("identity_needed")).toHaveLength(count);
  await page.goto(`${node.public}/chat`);
  await expect.poll(() => heard("ready")).toHaveLength(1);
  await identify(-3600);
  await send("downloads", { on: true });
  await send("shown", { on: true });
  await isAsked(1);

  await page.getByLabel("Your question").fill("Where is my card?");
  await page.locator("#welcome [type=submit]").press("Enter");
  await isAsked(2);
  await identify(-7200);
  await expect(page.getByText("Please sign in")).toBeVisible();
  await isAsked(2);

  await page.locator("#welcome [type=submit]").press("Enter");
  await isAsked(3);
  await identify(3600);
  await expect(page.locator("#log")).toContainText("Where is my card?");

  await page.locator(".menu > button").click();
  await page.locator(".menu .items > button").first().click();
  const [{ name, text }] = await heard("download");
  assert.match(name, /\.txt$/);
  assert.match(text, /Where is my card\?/);
});
