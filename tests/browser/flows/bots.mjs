// Each kind of bot holds a conversation, and webhooks that misbehave hold nobody up. Dialogflow, Lex, Rasa and the model are
// addresses of the test that answer in their documented shapes, and check signatures by code that is not the server's.

import assert from "node:assert/strict";
import { generateKeyPairSync, verify } from "node:crypto";
import { readFile } from "node:fs/promises";
import { Readable } from "node:stream";
import aws4 from "aws4";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Conversation, SECRET, serve, service } from "./outside.mjs";

const GOOGLE = generateKeyPairSync("rsa", { modulusLength: 2048, privateKeyEncoding: { type: "pkcs8", format: "pem" } });
const AMAZON = { accessKeyId: "AKIDEXAMPLE", secretAccessKey: "not/a+secret" };
const PASSWORD_HASH = /password_hash = ".*"/.exec(await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8"))[0];

/** Each asks "Which one?" with the button "Red", and hands over when it hears what that button stands for. */
const KINDS = {
  webhook: [`secret = "${SECRET}"`, ({ event }) => {
    if (event.answer?.picked[0] === "r") return { done: "agent" };
    return { acts: [{ say: "Which one?", content: { type: "quick_replies", items: [{ id: "r", title: "Red" }] } }] };
  }],
  rasa: ["", ({ message }, { url }) => {
    assert.equal(url, "/bot/webhooks/rest/webhook");
    return message === "/red" ? [{ custom: { done: "agent" } }] : [{ text: "Which one?", buttons: [{ title: "Red", payload: "/red" }] }];
  }],
  dialogflow: [`languages = ["en", "de"]\nclient_email = "bot@example.com"\nprivate_key_id = "k1"\nprivate_key = ${JSON.stringify(GOOGLE.privateKey)}`, ({ queryInput, queryParams, responseView }, { url, headers }) => {
    assert.deepEqual([queryParams.sessionTtl, responseView], ["86400s", "DETECT_INTENT_RESPONSE_VIEW_BASIC"]);
    assert.match(url, /^\/bot\/sessions\/[\w-]{36}:detectIntent$/);
    const parts = headers.authorization.replace("Bearer ", "").split(".");
    const [header, claims, signature] = parts.map((part) => Buffer.from(part, "base64url"));
    assert.ok(verify("sha256", Buffer.from(`${parts[0]}.${parts[1]}`), GOOGLE.publicKey, signature));
    assert.deepEqual([JSON.parse(header).kid, JSON.parse(claims).iss, queryInput.languageCode], ["k1", "bot@example.com", "de"]);
    const asks = [{ text: { text: ["Which one?"] } }, { payload: { richContent: [[{ type: "chips", options: [{ text: "Red" }] }]] } }];
    return { queryResult: { responseMessages: queryInput.text.text === "Red" ? [{ endInteraction: {} }, { liveAgentHandoff: {} }] : asks } };
  }],
  lex: [`region = "eu-central-1"\naccess_key_id = "${AMAZON.accessKeyId}"\nsecret_access_key = "${AMAZON.secretAccessKey}"`, ({ text }, { url, headers, body }) => {
    assert.match(url, /^\/bot\/sessions\/[\w-]{36}\/text$/);
    const signed = Object.fromEntries(/SignedHeaders=([^,]+)/.exec(headers.authorization)[1].split(";").map((name) => [name, headers[name]]));
    const signer = new aws4.RequestSigner({ service: "lex", region: "eu-central-1", method: "POST", path: url, headers: signed, body, doNotModifyHeaders: true }, AMAZON);
    signer.datetime = headers["x-amz-date"];
    assert.equal(headers.authorization, signer.sign().headers.Authorization);
    if (text === "red") return { sessionState: { dialogAction: { type: "Close" }, intent: { name: "Order", state: "Failed" } } };
    const imageResponseCard = { title: "Which one?", buttons: [{ text: "Red", value: "red" }] };
    return { sessionState: { dialogAction: { type: "ElicitSlot" } }, messages: [{ contentType: "ImageResponseCard", imageResponseCard }] };
  }],
  llm: ['model = "m"\nprompt = "Help."\nkey = "k"\nwords = ["red"]', ({ messages }, { url, headers }) => {
    assert.deepEqual([url, headers.authorization, messages.at(-1).role], ["/bot/chat/completions", "Bearer k", "user"]);
    return { choices: [{ message: { content: "Which one?" } }] };
  }],
};

/** Each with the result of its step. */
const HOOKS = {
  gigabyte: ["ok", (response) => Readable.from(Array(1024).fill(Buffer.alloc(1 << 20, " "))).pipe(response)],
  drip: ["timeout", (response) => response.write(" ") && setInterval(() => response.write(" "), 1000)],
  impatient: ["timeout", (response) => response.writeHead(429, { "Retry-After": "0" }).end()],
};

const heard = {};
const address = (name, answer) => serve((json, request) => {
  (heard[name] ??= []).push(request.body);
  return answer(json, request);
});
const ends = (result) => [`on = { ${result} = "agent" }`, 'step = "wrong"; close = "Wrong result"', 'step = "agent"; queue = "desk"'];
const flow = (name, step, [on, ...rest]) => service(name, 'step = "hello"; say = "Hello"', `step = "it"; ${step}; ${on}`, ...rest);

/** Starts the bots and webhooks, and returns the configuration that uses them. */
async function startSystems() {
  let center = `${SHOP}[queue.bots]\nunit = "shop"\n[agent.robin]\nnick = "Robin"\nunits = ["shop"]\nroles = ["bot"]\nqueues = ["bots"]\n${PASSWORD_HASH}\n`;
  for (const [kind, [keys, answer]] of Object.entries(KINDS)) {
    center += `[bot.${kind}]\nkind = "${kind}"\nurl = "${await address(kind, answer)}/bot"\n${keys}\n${flow(kind, `bot = "${kind}"`, ends("agent"))}`;
  }
  for (const [name, [result, answer]] of Object.entries(HOOKS)) {
    const url = await address(name, (_, { response }) => void answer(response));
    center += `[webhook.${name}]\nurl = "${url}"\nsecret = "${SECRET}"\n${flow(name, `call = "${name}"; within = "3s"`, ends(result))}`;
  }
  return center + flow("dials", 'queue = "bots"', ends("person"));
}

async function talks(cluster, kind) {
  const text = "A lid for cora@example.com, by 4111111111111111";
  const talk = await Conversation.begin(cluster, kind, { text, data: { "customer.language": "de-AT" } });
  await talk.comes({ text: "A lid for cora@example.com, by ************1111" });
  const { seq, content } = await talk.comes(kind === "llm" ? { text: "Which one?" } : (event) => event.content);
  assert.match(heard[kind][0], /A lid for \*/, `${kind} is told the first question`);
  await talk.say("The red one!", content && { answer: { to: seq, picked: [content.items[0].id] } });
  await talk.comes({ type: "queued" });
  assert.doesNotMatch(heard[kind].join(), /cora@|4111111/);
}

async function dialsIn(cluster) {
  const { token } = await cluster.ask("staff", "/v1/sign-in", { token: null, body: { agent: "robin", password: "holdfast-demo", device: "one" } });
  const ask = (where, body) => cluster.ask("staff", `/v1/${where}`, { token, body });
  await ask("agents/me/state", { state: "ready" });
  const talk = await Conversation.begin(cluster, "dials");
  const { reservation, session } = await until("an offer", 15_000, async () => (await ask("agents/me")).offers[0]);
  await ask(`offers/${reservation}/accept`, { session });
  await ask(`sessions/${session}/messages`, { text: "I will get somebody." });
  const conclude = () => ask(`sessions/${session}/conclude`, { id: "end", disposition: "person", note: "Wants a lid" });
  assert.equal((await conclude()).seq, (await conclude()).seq, "a repeat adds nothing");
  await talk.comes({ type: "queued", queue: "desk" });
  await talk.comes(({ party }) => party?.nick === "Robin" && party.role === "bot");
  await talk.comes(({ set }) => set?.["system.summary"] === "Wants a lid");
  await until("its capacity is free", 15_000, async () => (await ask("agents/me")).busy === 0);
}

test("bots and webhooks", async ({ startCluster }) => {
  const cluster = await startCluster(await startSystems());
  for (const kind of Object.keys(KINDS)) await talks(cluster, kind);
  await dialsIn(cluster);
  await Promise.all(Object.keys(HOOKS).map(async (name) => (await Conversation.begin(cluster, name)).comes({ type: "queued" })));
  assert.ok(heard.impatient.length <= 7, `${heard.impatient.length} tries in three seconds`);
});
