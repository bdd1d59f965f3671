// An agent desktop for the terminal that keeps working through a failover. It needs only Node.js 26.
// Usage: AGENT_PASSWORD=... node desktop.mjs AGENT STAFF_URL...
// Type a reply, or /accept, /next, /transfer QUEUE, /done OUTCOME, /ready or /quit.

import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

const [agent, ...nodes] = process.argv.slice(2);
/** Seconds that a long poll waits, and further seconds after which a node counts as hung. */
const [WAIT, TIMEOUT] = [5, 5];
/** The last `seq` of each conversation that the agent handles. Commands apply to the first. */
const chats = new Map();
let [token, node, offers] = ["", 0, []];

/** Retries with the same body, and so with the same id, until a node states the outcome. */
async function call(path, body) {
  for (let backoff = 100; ; backoff = Math.min(2 * backoff, 4000)) {
    const tried = node;
    const [response, result] = await attempt(nodes[tried] + path, body).catch(() => []);
    if (response?.ok) return result;
    if (response && response.status < 500 && ![408, 429].includes(response.status)) {
      throw new Error(result.detail ?? `HTTP ${response.status}`);
    }
    if (node === tried) node = (tried + 1) % nodes.length;
    if (backoff === 1600) console.log("Reconnecting...");
    await sleep(1000 * response?.headers.get("Retry-After") || backoff * Math.random());
  }
}

async function attempt(url, body) {
  const response = await fetch(url, {
    method: body ? "POST" : "GET",
    headers: { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(1000 * (body ? TIMEOUT : WAIT + TIMEOUT)),
  });
  return [response, response.headers.get("Content-Type")?.includes("json") ? await response.json() : {}];
}

/** The id is generated once, outside the retries. */
const write = (path, body) => call(path, { id: randomUUID(), ...body });
const show = (session, text) => console.log(`[${session.slice(-4)}] ${text}`);

/** Prints each message once: after a failure, the poll resumes from the last `seq`. */
async function follow(session, chat) {
  const names = new Map();
  for (let page; page?.state !== "stopped" || page.more; chat.seq = page.next) {
    page = await call(`/v1/sessions/${session}/events?from=${chat.seq}&wait=${WAIT}`);
    if (chats.get(session) !== chat) return;
    for (const event of page.events) {
      if (event.type === "joined") names.set(event.party.party, event.party.nick);
      if (event.type === "message") show(session, `${names.get(event.by) || "System"}: ${event.text}`);
      if (event.type === "closed") show(session, "The chat has ended.");
    }
  }
}

/** The server's status says what the agent has, also after a restart. This poll is the heartbeat too. */
async function followAgent() {
  for (let status = { seq: 0 }; ; offers = status.offers) {
    const previous = status.state;
    status = await call(`/v1/agents/me/events?from=${status.seq}&wait=${WAIT}`);
    if (status.state !== previous) console.log(`State: ${status.state}`);
    for (const { session, reservation, nick } of status.offers) {
      if (!offers.some((known) => known.reservation === reservation)) show(session, `Offer from ${nick}`);
    }
    for (const session of chats.keys()) {
      if (!status.sessions.includes(session) && chats.delete(session)) show(session, "Released.");
    }
    for (const session of status.sessions.filter((session) => !chats.has(session))) {
      chats.set(session, { seq: 0 });
      follow(session, chats.get(session)).catch((error) => show(session, error.message));
    }
  }
}

async function perform(line) {
  const [command, argument] = line.split(/ +/);
  if (command === "/ready") return write("/v1/agents/me/state", { state: "ready" });
  if (command === "/accept") {
    if (!offers[0]) throw new Error("There is no offer.");
    return write(`/v1/offers/${offers[0].reservation}/accept`, { session: offers[0].session });
  }
  const [session] = chats.keys();
  if (!session) throw new Error("There is no conversation.");
  const [chat, path] = [chats.get(session), `/v1/sessions/${session}`];
  if (command === "/transfer") return write(`${path}/transfer`, { queue: argument });
  if (command === "/done") return write(`${path}/conclude`, { disposition: argument });
  // With `after`, the server recognizes a retry however many events have followed.
  if (!line.startsWith("/")) return write(`${path}/messages`, { text: line, after: chat.seq });
  if (command !== "/next") throw new Error(`${command} is not a command.`);
  chats.delete(session);
  show([...chats.set(session, chat).keys()][0], "Selected.");
}

function fail(error) {
  console.error(error.message);
  process.exit(1);
}

if (!nodes.length) fail(new Error("Usage: node desktop.mjs AGENT STAFF_URL..."));
const password = process.env.AGENT_PASSWORD;
({ token } = await call("/v1/sign-in", { agent, password, device: "terminal" }).catch(fail));
await perform("/ready").catch(fail);
let isQuitting = false;
followAgent().catch((error) => isQuitting || fail(error));
// One write at a time keeps the replies in order.
for await (const line of createInterface({ input: process.stdin })) {
  if (line === "/quit") break;
  if (line) await perform(line).catch((error) => console.log(`Error: ${error.message}`));
}
isQuitting = true;
await call("/v1/sign-out", {}).catch(fail);
process.exit();
