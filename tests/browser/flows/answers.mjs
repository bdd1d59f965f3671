// The answer bot on three nodes if HOLDFAST_CASSANDRA is set, and otherwise on one node that restarts.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { KEY, SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Conversation, serve } from "./outside.mjs";

const center = (url) => `${SHOP}answer_bot = true\nassist = true
[model.both]\nurl = "${url}"\nmodel = "m"
[knowledge]\nembeddings = "both"
[bot.knowledge]\nkind = "knowledge"\nanswer_model = "both"\nanswer_within = "5m"\n`;

/** Imports an article, and waits until every node finds it by its vector alone. */
async function publish(cluster, session, text) {
  await writeFile(path.join(cluster.folder, "returns.md"), text);
  await cluster.command(["knowledge", "import", "returns.md"]);
  const headers = { Authorization: `Bearer ${KEY}`, "Content-Type": "application/json" };
  for (const { name, staff } of cluster.nodes) {
    await until(`${name} finds the article`, 30_000, async () => {
      const response = await fetch(`${staff}/v1/sessions/${session}/assist/articles`, {
        method: "POST",
        headers,
        body: '{"query":"zebra"}',
      });
      return (await response.json()).articles?.[0]?.text === text;
    });
  }
}

test("an edit reaches every node, and a turn whose owner is killed is answered once", async ({ startCluster }) => {
  const embedded = [];
  let prompts = 0;
  const model = await serve(({ input }) => {
    if (!input) return ++prompts > 1 && { choices: [{ message: { content: "You have 45 days [1]." } }] };
    embedded.push(...input.filter((text) => text.includes("days")));
    return { data: input.map(() => ({ embedding: [1, 0] })) };
  });
  const cluster = await startCluster(center(model));
  const chat = await Conversation.begin(cluster, "support");
  await publish(cluster, chat.session, "Within 30 days.");
  await publish(cluster, chat.session, "Within 45 days.");

  await chat.say("Returns?");
  await until("the model is asked", 15_000, () => prompts > 0);
  const isAnswer = ({ text }) => text?.startsWith("You have 45 days");
  await cluster.kill(await cluster.ownerOf(chat.session), () => chat.comes(isAnswer, 60_000));
  await chat.say("No");
  await chat.comes({ type: "queued" });
  assert.equal(chat.events.filter(isAnswer).length, 1);
  assert.equal(chat.events.filter(({ set }) => set?.["system.knowledge"]?.startsWith("answered")).length, 1);
  assert.deepEqual(embedded, ["returns\nWithin 30 days.", "returns\nWithin 45 days."]);
});
