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
  for (const name of ["plain", "react"]) {
    await page.goto(`${origin}/${name}`);
    await page.getByLabel("Message").fill(`<b>${name}`);
    await page.getByRole("button").click();
    await expect(page.getByText(`Cora: <b>${name}`)).toBeVisible();
  }
  await expect(page.getByText("Cora: <b>plain")).toBeVisible();
  const roundTrip = async (url) => {
    const chat = await (await import(`${url}/client.js`)).createClient({ urls: [url], service: "support" }).resume();
    const { seq } = await chat.upload(new Blob(["Signed"]), "a form.txt");
    const text = await (await fetch(await chat.fileUrl(seq))).text();
    chat.leave();
    return text;
  };
  assert.equal(await page.evaluate(roundTrip, node.public), "Signed");
  await expect(page.getByRole("button")).toBeDisabled();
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
  const [registered] = await Promise.all([pushRequest("PUT"), page.getByLabel("Your name").press("Enter")]);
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
