// edge.mjs BINARY: files through an edge in front of three nodes, natively and as clients of Genesys send them; a node is killed in the
// middle. Needs HOLDFAST_CASSANDRA. The exit code tells.

import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import { tmpdir } from "node:os";
import { json } from "node:stream/consumers";
import { Conversation } from "./flows/outside.mjs";
import { Cluster, KEY, SHOP } from "./support/cluster.mjs";
import { KEY as IDENTITY_KEY, sign } from "./support/identity.mjs";
import { until } from "./support/node.mjs";

const SECRET = { HOLDFAST_CLUSTER__EDGE_SECRET: "a secret of edges with enough letters" };
const PHOTO = Buffer.concat([Buffer.from("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "latin1"), Buffer.alloc(1_500_000, "0123456")]);
/** More than a node gathers before it writes. */
const BEGINNING = 1_200_000;
const FILES = mkdtempSync(`${tmpdir()}/holdfast-files-`);
process.on("exit", () => rmSync(FILES, { recursive: true }));
const copies = () => readdirSync(FILES, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile()).length;
const isPhoto = async (answer, from = 0) => assert.ok(PHOTO.subarray(from).equals(Buffer.from(await answer.arrayBuffer())));

async function native(cluster, edge) {
  const { session, token } = await Conversation.begin(cluster, "support");
  const [path, headers] = [`/v1/sessions/${session}/files`, { Authorization: `Bearer ${token}`, Origin: "https://shop.example" }];
  const ask = (method, rest, body) => fetch(edge + path + rest, { method, headers, body });
  const said = (...request) => ask(...request).then((answer) => answer.json());
  /** An upload of which only the beginning is sent. */
  const begin = (id, length) => {
    const request = http.request(`${edge}${path}?name=a.png&id=${id}`, { method: "POST", headers: { ...headers, "Content-Length": length } });
    request.on("error", () => {}).write(PHOTO.subarray(0, BEGINNING));
    return { request, answer: once(request, "response").then(([answer]) => json(answer)) };
  };

  const { allowed, largest } = await said("GET", "");
  assert.deepEqual([allowed, largest], [true, 2 << 20]);
  const { seq } = await said("POST", "?name=lid.png", PHOTO);
  const link = edge + (await said("GET", `/${seq}`)).url;
  const whole = await fetch(link, { headers });
  assert.deepEqual(["content-length", "access-control-allow-origin"].map((name) => whole.headers.get(name)), [`${PHOTO.length}`, "*"]);
  assert.match(whole.headers.get("content-security-policy"), /^sandbox/);
  await isPhoto(whole);
  await isPhoto(await fetch(link, { headers: { Range: "bytes=1048570-" } }), 1_048_570);
  assert.equal((await ask("DELETE", `/${seq}`)).status, 204);
  assert.equal((await fetch(link)).status, 410);

  assert.equal((await begin("film", 2 ** 31).answer).code, "file_too_large");
  assert.equal((await said("POST", "?name=a.png", Buffer.alloc(30 << 20))).code, "file_too_large", "who is still sending hears why");
  const whisper = { method: "POST", headers: { Authorization: `Bearer ${KEY}` }, body: "For us" };
  const hidden = await (await fetch(`${cluster.staff}${path}?name=notes.txt&audience=staff`, whisper)).json();
  assert.equal((await said("GET", `/${hidden.seq}`)).code, "no_file");

  // The edge takes the nodes in turn.
  const ids = ["a", "b", "c"];
  const before = copies();
  const uploads = ids.map((id) => begin(id, PHOTO.length));
  const [victim] = cluster.nodes;
  await until("each has a part", 15_000, () => copies() === before + ids.length);
  await victim.kill();
  victim.isDead = true;
  const answers = await Promise.all(uploads.map(({ request, answer }) => request.end(PHOTO.subarray(BEGINNING)) && answer));
  assert.ok(answers.some(({ code }) => code === "unknown"), JSON.stringify(answers));
  for (const id of ids) await until("the repeat is taken", 30_000, async () => (await said("POST", `?name=a.png&id=${id}`, PHOTO)).seq);
  const { events } = await cluster.ask("public", `/v1/sessions/${session}/transcript`, { token });
  assert.deepEqual(events.filter(({ name }) => name === "a.png").map(({ id }) => id).sort(), ids);
}

async function genesys(edge) {
  const post = (rest, fields) => {
    const body = new FormData();
    for (const field of Object.entries(fields)) body.append(...field);
    return fetch(`${edge}/genesys/2/${rest}`, { method: "POST", body });
  };
  const { chatId, secureKey } = await (await post("chat/support", { nickname: "Kim" })).json();
  const { messages } = await (await post(`chat/support/${chatId}/file/limits`, { secureKey })).json();
  assert.equal(messages.at(-1).userData["upload-max-file-size"], `${2 << 20}`);
  const { userData } = await (await post(`chat/support/${chatId}/file`, { secureKey, file: new File([PHOTO], "lid.png") })).json();
  await isPhoto(await post("chat-ntf", { secureKey, operation: "fileDownload", fileId: userData["file-id"] }));
}

async function otherDevice(edge) {
  const post = async (path, identity) => {
    const request = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify({ service: "support", identity }) };
    return (await fetch(`${edge}/v1/sessions${path}`, request)).status;
  };
  await post("", sign("alice"));
  await until("her chat is found", 30_000, async () => (await post("/current", sign("alice"))) === 201);
  const others = [sign("bob"), sign("alice", "another key"), sign("alice", IDENTITY_KEY, -3600)];
  assert.deepEqual(await Promise.all(others.map((identity) => post("/current", identity))), [204, 401, 401]);
  assert.deepEqual([await post("/earlier", sign("alice")), await post("/earlier", others[1])], [200, 401]);
  console.log("another device through an edge: ok");
}

async function articles(cluster, edge) {
  writeFileSync(`${cluster.folder}/returns.md`, "Within 30 days.");
  await cluster.command(["knowledge", "import", "returns.md"]);
  const get = async (rest) => (await fetch(`${edge}/v1/services/help${rest}`)).json();
  assert.equal((await get("")).articles, true);
  await until("the article is found", 30_000, async () => (await get("/articles?q=30+days")).articles[0]?.id === "returns");
  console.log("articles through an edge: ok");
}

await Cluster.run(`${SHOP}identity_key = "${IDENTITY_KEY}"\nresume_by_identity = true\nfiles = { largest = "2MiB" }\n[gms]\n
[service.help]\nunit = "shop"\nqueue = "desk"\nanswer_bot = true\n`, async (cluster) => {
  const edge = await cluster.edge(SECRET);
  await otherDevice(edge.public);
  await articles(cluster, edge.public);
  await genesys(edge.public);
  await native(cluster, edge.public);
  console.log("files through an edge: ok");
}, { ...SECRET, HOLDFAST_FILES__URL: FILES });
