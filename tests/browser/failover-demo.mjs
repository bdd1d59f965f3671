// Runs `cargo xtask demo --cluster`, and breaks the chat's node with the page's buttons. Not part of CI.
// Usage: node tests/browser/failover-demo.mjs [--record] [OPTIONS OF THE DEMO]
// --record also writes docs/images/failover.gif, which needs ffmpeg. XTASK names a prebuilt xtask.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { expect as defaultExpect } from "@playwright/test";
import { xxhash3 } from "hash-wasm";
import { look, PICTURES, withBrowser } from "./support/browser.mjs";

const expect = defaultExpect.configure({ timeout: 60_000 });
const options = process.argv.slice(2).filter((option) => option !== "--record");
const [program, ...prefix] = process.env.XTASK ? [process.env.XTASK] : ["cargo", "xtask"];
const demo = spawn(program, [...prefix, "demo", "--cluster", ...options], { stdio: ["ignore", "pipe", "inherit"] });
process.on("exit", () => demo.kill());

async function pageUrl() {
  for await (const line of createInterface(demo.stdout)) {
    if (line.includes("Watch a failover")) return line.split(" ").at(-1);
  }
  throw new Error("the demo did not start");
}

/** Captures the page in real time. The returned function stops, and writes the GIF. */
async function record(page) {
  const frames = [];
  const devtools = await page.context().newCDPSession(page);
  mkdirSync(`${PICTURES}/failover`, { recursive: true });
  devtools.on("Page.screencastFrame", ({ data, metadata, sessionId }) => {
    writeFileSync(`${PICTURES}/failover/${frames.push(metadata.timestamp)}.png`, data, "base64");
    // Limits the frame rate, so that encoding does not slow the chat.
    setTimeout(() => devtools.send("Page.screencastFrameAck", { sessionId }).catch(() => {}), 500);
  });
  await devtools.send("Page.startScreencast", { format: "png" });
  return async () => {
    await devtools.send("Page.stopScreencast");
    await page.screenshot({ path: `${PICTURES}/failover/${frames.push(Date.now() / 1000)}.png` });
    const list = frames.map((time, at) => `file ${at + 1}.png\nduration ${Math.max(0.001, (frames[at + 1] ?? time) - time)}\n`);
    writeFileSync(`${PICTURES}/failover/list`, list.join(""));
    const filter = "tpad=stop_mode=clone:stop_duration=2,fps=2,split[a][b];[a]palettegen=64[p];[b][p]paletteuse=dither=none";
    const gif = `${import.meta.dirname}/../../docs/images/failover.gif`;
    execFileSync("ffmpeg", ["-y", "-v", "error", "-f", "concat", "-i", `${PICTURES}/failover/list`, "-vf", filter, gif]);
  };
}

const url = await pageUrl();
await withBrowser("failover-demo", async (open) => {
  const page = await open();
  page.on("pageerror", (error) => assert.fail(error));
  await page.setViewportSize({ width: 1240, height: 700 });
  await page.goto(url);
  const count = async (id) => Number(await page.locator(`#${id}`).textContent());
  const chatContinues = async () => expect.poll(() => count("delivered")).toBeGreaterThan((await count("sent")) + 4);
  const press = (node, name) => page.getByRole("region", { name: node }).getByRole("button", { name }).click();
  const owner = page.locator(".node:has(.owner:visible) h2");
  const isWhole = () => expect(page.getByRole("status")).toContainText("Three nodes");
  async function breakOwner(button) {
    await isWhole();
    const node = await owner.textContent();
    await press(node, button);
    await expect(page.getByRole("status")).toContainText("took over");
    await expect(owner).not.toHaveText(node);
    await chatContinues();
    return node;
  }
  async function countsAgree(step) {
    await page.getByLabel("Keep chatting").uncheck();
    const sent = await count("sent");
    await expect(page.locator("dd")).toHaveText(Array(3).fill(String(sent)));
    await expect(page.locator("#verdict")).toContainText("None lost");
    console.log(`${step}: ${sent} sent, acknowledged and delivered. ${await page.locator("#longest").textContent()}`);
  }

  await page.getByRole("textbox").fill("Is <anyone> there?");
  await page.getByRole("button", { name: "Send" }).click();
  await expect(page.getByRole("listitem").filter({ hasText: "Is <anyone> there?" })).toContainText("delivered");
  const session = await page.locator("#messages").getAttribute("data-session");
  const shard = BigInt(`0x${await xxhash3(Buffer.from(session.replaceAll("-", ""), "hex"))}`) % 256n;
  await expect(page.locator(".shard.chat")).toHaveAttribute("title", new RegExp(`^shard ${shard}:`));
  await chatContinues();
  const finish = process.argv.includes("--record") ? await record(page) : null;
  await chatContinues();
  await press(await breakOwner("Kill"), "Restart");
  const frozen = await breakOwner("Freeze");
  await countsAgree("kill and freeze");
  await finish?.();
  await look(page, "failover-demo", { phone: true });

  await page.getByLabel("Keep chatting").check();
  const second = await owner.textContent();
  await press(second, "Kill");
  await expect(page.locator("#verdict")).toContainText("10 waiting");
  await press(frozen, "Resume");
  await press(second, "Restart");
  await isWhole();
  await countsAgree("two nodes at once");

  await page.reload();
  await page.getByLabel("Keep chatting").check();
  await press(await owner.textContent(), "Restart");
  await chatContinues();
  await isWhole();
  await countsAgree("a new chat and a graceful restart");
});
process.exit();
