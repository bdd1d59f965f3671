// Runs the server against node-smpp as the SMS center, over TCP with GSM-7 and over TLS with Latin-1. Needs openssl.
// npm: smpp@0.5
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Node } from "../../browser/support/node.mjs";

const smpp = createRequire(join(process.env.INTEROP_DIR, "smpp.js"))("smpp");
const KEY = `hk_${randomBytes(32).toString("hex")}`;
const [BUSINESS, SECOND_NUMBER, CUSTOMER] = ["12025550100", "12025550199", "12025550101"];
const directory = mkdtempSync(join(tmpdir(), "holdfast-smpp-"));
const file = (name) => join(directory, name);

async function until(what, find) {
  for (const deadline = Date.now() + 30_000; Date.now() < deadline; await sleep(25)) {
    const found = await find();
    if (found) return found;
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** A certificate for 127.0.0.1. With `isTrusted`, it is the server's only root. */
function certificate(isTrusted) {
  const [cert, key] = [file(isTrusted ? "root.pem" : "other.pem"), file("key.pem")];
  const extensions = ["subjectAltName=IP:127.0.0.1", "basicConstraints=critical,CA:FALSE"];
  const options = "req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=smsc".split(" ");
  const rest = [...extensions.flatMap((extension) => ["-addext", extension]), "-out", cert, "-keyout", key];
  execFileSync("openssl", [...options, ...rest], { stdio: "ignore" });
  return { cert: readFileSync(cert), key: readFileSync(key) };
}

async function startCenter(tls) {
  const center = { binds: [], submitted: [], unbinds: 0 };
  const server = smpp.createServer({ ...tls }, (session) => {
    session.on("error", () => {});
    session.on("bind_transceiver", (pdu) => {
      assert.deepEqual([pdu.system_id, pdu.password, pdu.interface_version], ["shop", "secret", 0x34]);
      session.send(pdu.response());
      center.binds.push(session);
    });
    session.on("submit_sm", (pdu) => {
      const id = 0xab00 + center.submitted.push(pdu);
      pdu.id = id;
      session.send(pdu.response({ message_id: id.toString(16).toUpperCase() }));
    });
    session.on("enquire_link", (pdu) => session.send(pdu.response()));
    session.on("unbind", (pdu) => {
      center.unbinds += 1;
      session.send(pdu.response());
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  center.url = `${tls ? "smpps" : "smpp"}://127.0.0.1:${server.address().port}`;
  // Uses the binds in turn.
  center.deliver = async (fields, command = "deliver_sm") => {
    center.binds.push(center.binds.shift());
    const pdu = { source_addr_ton: 1, source_addr: CUSTOMER, destination_addr: BUSINESS, data_coding: 0, ...fields };
    const response = await new Promise((resolve) => center.binds[0][command](pdu, resolve));
    assert.deepEqual([response.command, response.command_status], [`${command}_resp`, 0]);
  };
  return center;
}

const channel = (name, center, keys = "", from = BUSINESS) => `
  [service.${name}]
  unit = "shop"
  queue = "shop"
  flow = "quiet"
  async = true
  [channel.${name}]
  kind = "smpp"
  service = "${name}"
  server = "${center.url}"
  system_id = "shop"
  password = "secret"
  from = "+${from}"
  rate = 100
  ${keys}`;

async function startNode(channels) {
  const hash = createHash("sha256").update(KEY).digest("hex");
  const common = `
    [messaging]
    public_url = "http://127.0.0.1:1"
    [unit.shop]
    title = "Shop"
    [queue.shop]
    unit = "shop"
    [[flow.quiet]]
    step = "hold"
    wait = "1h"
    [[flow.quiet]]
    step = "agent"
    queue = "shop"
    [key.admin]
    key_sha256 = "${hash}"
    roles = ["admin", "supervisor"]
    units = ["shop"]`;
  writeFileSync(file("center.toml"), common + channels.join(""));
  return Node.start(process.env.HOLDFAST_BIN, file("data"), file("center.toml"), { SSL_CERT_FILE: file("root.pem") });
}

async function staff(path, body) {
  const headers = { authorization: `Bearer ${KEY}`, "content-type": "application/json" };
  const request = body ? { method: "POST", body: JSON.stringify(body) } : {};
  const response = await fetch(`${node.staff}/v1/${path}`, { headers, ...request });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

/** The only conversation of a service. */
async function conversation(service) {
  const find = async () => (await staff(`records?service=${service}`)).records[0]?.session;
  const session = await until("the conversation", find);
  const events = async () => (await staff(`sessions/${session}/events`)).events;
  const isInbound = (event) => event.type === "message" && event.provider_id;
  return {
    session,
    texts: async () => (await events()).filter(isInbound).map((event) => event.text),
    status: (seq, status) =>
      until(status, async () => (await events()).find((event) => event.of === seq && event.status === status)),
  };
}

/** Replies, and returns the segments as node-smpp decoded them. */
async function reply(center, { session }, text, count) {
  const before = center.submitted.length;
  const { seq } = await staff(`sessions/${session}/messages`, { text });
  await until("the segments", () => center.submitted.length >= before + count);
  const segments = center.submitted.slice(before);
  assert.equal(segments.map((pdu) => pdu.short_message.message).join(""), text);
  for (const [index, pdu] of segments.entries()) {
    const fields = [pdu.source_addr, pdu.destination_addr, pdu.dest_addr_ton, pdu.registered_delivery, pdu.esm_class];
    assert.deepEqual(fields, [BUSINESS, CUSTOMER, 1, 1, count > 1 ? 0x40 : 0]);
    if (count === 1) continue;
    const reference = segments[0].short_message.udh[0][2];
    assert.deepEqual([...pdu.short_message.udh[0]], [0, 3, reference, count, index + 1]);
  }
  return { seq, ...segments[0] };
}

async function checkGsm(center) {
  const [gsm, long] = ["@£$¥èéùìòÇØøÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà ^{}\\[~]|€", "payload ".repeat(60).trim()];
  await center.deliver({ short_message: gsm });
  await center.deliver({ data_coding: 3, short_message: "château" });
  await center.deliver({ data_coding: 8, message_payload: `Привет ${long}` });
  await center.deliver({ message_payload: "data_sm" }, "data_sm");
  const emoji = Buffer.from("a📦b", "utf16le").swap16();
  for (const [number, bytes] of [
    [2, emoji.subarray(4)],
    [1, emoji.subarray(0, 4)],
  ]) {
    const short_message = Buffer.concat([Buffer.from([6, 8, 4, 1, 7, 2, number]), bytes]);
    await center.deliver({ esm_class: 0x40, data_coding: 8, short_message });
  }
  for (const [index, message] of ["udh ", "parts"].entries()) {
    await center.deliver({ short_message: { udh: Buffer.from([5, 0, 3, 9, 2, index + 1]), message } });
  }
  for (const [index, short_message] of ["sar ", "parts"].entries()) {
    await center.deliver({ short_message, sar_msg_ref_num: 999, sar_total_segments: 2, sar_segment_seqnum: index + 1 });
  }
  await center.deliver({ destination_addr: SECOND_NUMBER, short_message: "for the second number" });
  const chat = await conversation("gsm");
  assert.deepEqual(await chat.texts(), [gsm, "château", `Привет ${long}`, "data_sm", "a📦b", "udh parts", "sar parts"]);
  assert.deepEqual(await (await conversation("second")).texts(), ["for the second number"]);

  const short = await reply(center, chat, gsm, 1);
  assert.equal(short.data_coding, 0);
  await center.deliver({ esm_class: 4, receipted_message_id: short.id.toString(16), message_state: 2 });
  await chat.status(short.seq, "delivered");
  assert.equal((await reply(center, chat, long, 4)).data_coding, 0);
  assert.equal((await reply(center, chat, "🚚".repeat(40), 2)).data_coding, 8);
}

/** A link is longer than a segment, and must still work when the phone has joined them. */
async function checkFileLink(center) {
  const [{ session }, before] = [await conversation("gsm"), center.submitted.length];
  const body = Buffer.concat([Buffer.from("89504e470d0a1a0a0000000d49484452", "hex"), randomBytes(3_000)]);
  const request = { method: "POST", headers: { authorization: `Bearer ${KEY}` }, body };
  assert.ok((await fetch(`${node.staff}/v1/sessions/${session}/files?name=label.png`, request)).ok);
  await until("the link", () => center.submitted.length >= before + 2);
  const text = center.submitted
    .slice(before)
    .map((pdu) => pdu.short_message.message)
    .join("");
  const response = await fetch(node.public + new URL(text.split("\n").pop()).pathname);
  assert.deepEqual(Buffer.from(await response.arrayBuffer()), body);
}

async function checkLatin1(center) {
  smpp.encodings.default = "LATIN1";
  await center.deliver({ short_message: "é@ñ" });
  const chat = await conversation("latin1");
  assert.deepEqual(await chat.texts(), ["é@ñ"]);
  const sent = await reply(center, chat, "Grüße @ é", 1);
  assert.equal(sent.data_coding, 0);
  const id = String(sent.id).padStart(10, "0");
  const short_message = `id:${id} sub:001 dlvrd:000 submit date:2601011200 done date:2601011201 stat:UNDELIV err:011 text:`;
  await center.deliver({ esm_class: 4, short_message });
  assert.equal((await chat.status(sent.seq, "failed")).code, "UNDELIV 011");
  assert.equal((await reply(center, chat, "5 €", 1)).data_coding, 8);
}

/** `holdfast channel try`, from the bind to the receipt. */
async function checkTrial(center) {
  const env = { ...process.env, HOLDFAST_OPS_URL: node.ops, HOLDFAST_KEY: KEY };
  const trial = spawn(process.env.HOLDFAST_BIN, ["channel", "try", "gsm", "--wait", "20"], { env });
  const exited = once(trial, "close");
  let output = "";
  trial.stdout.on("data", (data) => (output += data));
  const [phrase] = await until("the phrase", () => output.match(/holdfast \d{4}/));
  await center.deliver({ short_message: phrase });
  const { id } = await until("the reply", () => center.submitted.find((pdu) => /test/.test(pdu.short_message.message)));
  await center.deliver({ esm_class: 4, short_message: `id:${id.toString(16)} stat:DELIVRD` });
  assert.deepEqual(await exited, [0, null], output);
  assert.match(output, /reported the reply as delivered/);
}

process.on("exit", () => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
const [plain, secure, untrusted] = await Promise.all([undefined, certificate(true), certificate(false)].map(startCenter));
const node = await startNode([
  channel("gsm", plain),
  channel("second", plain, "", SECOND_NUMBER),
  channel("latin1", secure, 'alphabet = "latin1"\nreceipt_ids = "decimal"'),
  channel("untrusted", untrusted),
]);
await until("the binds", () => plain.binds.length === 2 && secure.binds.length === 1);
await checkGsm(plain);
await checkFileLink(plain);
await checkTrial(plain);
await checkLatin1(secure);
const isDown = (own) => own.status === "disconnected";
const down = await until("the status", async () => (await staff("channels")).channels.find(isDown));
assert.deepEqual([down.name, untrusted.binds.length], ["untrusted", 0]);
assert.match(down.last_error.detail, /certificate/);
node.process.kill("SIGTERM");
assert.deepEqual(await once(node.process, "exit"), [0, null]);
assert.deepEqual([plain.unbinds, secure.unbinds], [2, 1]);
console.log(`${plain.submitted.length + secure.submitted.length} submissions verified`);
process.exit(0);
