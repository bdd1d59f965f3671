// contacts.mjs BINARY [CONVERSATIONS] [PEOPLE] [KILLS]: creates conversations concurrently while nodes are killed, and compares
// the contacts with those of a single-threaded model that replays the directory's decisions in their stored order.

import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { Cluster, chance, SHOP } from "../support/cluster.mjs";
import { until } from "../support/node.mjs";
import { Model } from "./contact-model.mjs";
import { Conversation } from "./outside.mjs";

const [count = 300, people = 60, kills = 2] = process.argv.slice(3).map(Number);
const CLIENTS = 32;
/** XXH3-64 of "contacts", modulo 256. */
const DIRECTORY_SHARD = 163;
const SECRET = "a secret that signs the identities of this test";
const center = `${SHOP}identity_key = "${SECRET}"\n[contacts]\nphone_region = "DE"\nignore = ["none@example.com"]\n`;

function signed(sub) {
  const part = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const text = `${part({ alg: "HS256", typ: "JWT" })}.${part({ sub, exp: Math.floor(Date.now() / 1000) + 3600 })}`;
  return `${text}.${createHmac("sha256", SECRET).update(text).digest("base64url")}`;
}

/** What a customer enters, and the normalized identifiers that it stands for, strongest first. */
function visit(number) {
  const draw = (what) => chance(`${what} ${number}`);
  // Half of the conversations come in bursts of one family, so that the same identifiers are in flight together.
  const isBurst = draw("burst") < 0.5;
  const family = Math.floor((isBurst ? chance(`family ${Math.floor(number / 8)}`) : draw("family")) * Math.ceil(people / 2));
  const person = 2 * family + Math.floor(draw("person") * 2);
  const line = String(2_000_000 + (family % 3 === 0 ? 2 * family : person));
  const [request, identifiers] = [{ contact: {} }, []];
  if (person % 4 === 0 && draw("identity") < 0.6) {
    request.identity = signed(`user-${person}`);
    identifiers.push({ kind: "identity", value: `user-${person}` });
  }
  for (const [kind, share, value, spellings] of [
    ["customer", 0.3, `kd-70-${person}`, [`KD-70-${person}`, ` kd-70-${person}`]],
    ["email", 0.6, `p${person}@example.com`, [`p${person}@example.com`, `P${person}@Example.COM `]],
    ["phone", 0.5, `+4930${line}`, [`030 ${line}`, `+49 (30) ${line}`, `004930${line}`]],
  ]) {
    if (draw(kind) >= share) continue;
    request.contact[kind] = spellings[Math.floor(draw(`${kind} spelling`) * spellings.length)];
    identifiers.push({ kind, value });
  }
  if (draw("placeholder") < 0.2) request.contact.email ??= "none@example.com";
  return { request, identifiers };
}

/** Runs `work` for the numbers below `total`, several at a time. */
async function inParallel(total, work) {
  let next = 0;
  const client = async () => {
    while (next < total) await work(next++);
  };
  await Promise.all(Array.from({ length: CLIENTS }, client));
}

/** Creates and closes all conversations, and kills nodes meanwhile. Returns their identifiers by session. */
async function converse(cluster) {
  const sessions = new Map();
  let killsBegun = 0;
  const share = (part) => (count * part) / (kills + 1);
  const creating = inParallel(count, async (number) => {
    // Keeps work for every kill, however long a restart takes.
    await until("the next kill", 600_000, () => number < share(killsBegun + 1) + CLIENTS);
    const { request, identifiers } = visit(number);
    const talk = await Conversation.begin(cluster, "support", request);
    sessions.set(talk.session, identifiers);
    // biome-ignore lint/suspicious/noThenProperty: the API names this field
    await talk.does("leave", { then: "close" });
  });
  const killing = async () => {
    while (killsBegun < kills) {
      await until("more conversations", 600_000, () => sessions.size >= share(killsBegun + 1) - CLIENTS);
      const victim = killsBegun % 3 === 2 ? cluster.next() : await cluster.owner(DIRECTORY_SHARD);
      const target = Math.min(sessions.size + CLIENTS, count);
      killsBegun += 1;
      await until("conversations are under way", 600_000, () => sessions.size >= target);
      await cluster.kill(victim);
      console.log(`kill ${killsBegun} of ${kills}, ${sessions.size} conversations`);
    }
  };
  await Promise.all([creating, killing()]);
  return sessions;
}

async function allPages(cluster, where, field) {
  const all = [];
  for (let cursor = ""; cursor !== null;) {
    const page = await cluster.ask("staff", `${where}${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    all.push(...page[field]);
    cursor = page.cursor ?? null;
  }
  return all;
}

/** Replays the decisions, and returns the model's contact for each contact id. */
function replay(records, sessions) {
  const [model, contacts] = [new Model(), new Map()];
  const linked = records.filter(({ contact_stamp }) => contact_stamp);
  linked.sort((one, other) => (BigInt(one.contact_stamp) < BigInt(other.contact_stamp) ? -1 : 1));
  for (const record of linked) {
    const identifiers = sessions.get(record.session);
    const { contact, verified, isNew } = model.identify(record.session, identifiers);
    const what = `${record.session} with ${JSON.stringify(identifiers)}`;
    assert.equal(contacts.has(record.contact_id), !isNew, `${what} ${isNew ? "needs a new contact" : "has a contact"}`);
    if (isNew) contacts.set(record.contact_id, contact);
    assert.ok(contacts.get(record.contact_id) === contact, `${what} is linked to the wrong contact`);
    assert.equal(record.contact_verified, verified, what);
  }
  return contacts;
}

await Cluster.run(center, async (cluster) => {
  const sessions = await converse(cluster);
  const records = await until("every conversation has stopped", 300_000, async () => {
    const all = await allPages(cluster, "/v1/records?limit=500", "records");
    return all.length >= count && all.every(({ state }) => state === "closed") && all;
  });
  assert.deepEqual(records.map(({ session }) => session).sort(), [...sessions.keys()].sort());
  for (const { session, contact_id, contact_stamp } of records) {
    const isAnonymous = sessions.get(session).length === 0;
    assert.deepEqual([contact_id === session, !contact_stamp], [isAnonymous, isAnonymous], session);
  }
  const contacts = [...replay(records, sessions)];
  await inParallel(contacts.length, async (index) => {
    const [id, expected] = contacts[index];
    const profile = await cluster.ask("staff", `/v1/contacts/${id}`);
    const listed = (identifiers) => identifiers.map(({ kind, value, verified }) => `${kind} ${value} ${verified}`).sort();
    assert.deepEqual(listed(profile.identifiers), listed(expected.identifiers), id);
    const history = await allPages(cluster, `/v1/contacts/${id}/history?limit=100`, "entries");
    assert.deepEqual(history.map(({ record }) => record.session).sort(), expected.sessions.sort(), id);
  });
  const epochs = new Set(records.filter((record) => record.contact_stamp).map((record) => BigInt(record.contact_stamp) >> 64n));
  assert.ok(kills === 0 || epochs.size > 1, "the directory moved while it was deciding");
  console.log(
    `${count} conversations of ${people} people, nodes: ${cluster.nodes.length}, kills: ${cluster.kills}, ` +
      `directory epochs: ${epochs.size}; all ${contacts.length} contacts equal the model's`,
  );
});
