// A page of another site holds a chat by the GMS Chat API in Chromium, through the death of the node.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import http from "node:http";
import { listen, SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";

const CLIENT = await readFile(new URL("client.mjs", import.meta.url), "utf8");
const html = (origin) => `<!doctype html><meta charset="utf-8"><title>A shop</title><ol></ol><form hidden><input aria-label="Message"></form>
<script type="module">${CLIENT}
const [list, form, input] = document.querySelectorAll("ol, form, input");
const client = new Client(() => "${origin}/genesys/2/chat/support", ({ type, text }) => {
  if (type === "Message") list.appendChild(document.createElement("li")).textContent = text;
});
await client.begin("Ada");
form.id = client.chat.chatId;
form.hidden = false;
form.onsubmit = (event) => { event.preventDefault(); client.send(input.value); form.reset(); };
while (!client.chat.chatEnded) await client.poll();
form.replaceWith("The chat is over.");
</script>`;

test("a polling Genesys widget", async ({ startCluster, person }) => {
  const cluster = await startCluster(`${SHOP}[gms]\n`);
  const page = await person();
  await page.goto(await listen(http.createServer((_, answer) => answer.end(html(cluster.public)))));
  const say = (text) => page.getByLabel("Message").fill(text).then(() => page.keyboard.press("Enter"));
  await say("Grüße & 1+1?");
  await page.getByText("Grüße").waitFor();
  await Promise.all([cluster.killAny(), say("Said to a dying node")]);
  await page.getByText("dying").waitFor();
  const session = `/v1/sessions/${await page.locator("form").getAttribute("id")}`;
  await cluster.ask("staff", `${session}/messages`, { body: { id: "a", text: "Two" } });
  await cluster.ask("staff", `${session}/close`, { body: { id: "b" } });
  await page.getByText("The chat is over.").waitFor();
  const shown = await page.locator("li").allTextContents();
  assert.deepEqual(shown.filter((text) => !text.startsWith("No agent")), ["Grüße & 1+1?", "Said to a dying node", "Two"]);
});
