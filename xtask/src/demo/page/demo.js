// The failover page: the nodes with their controls, the shards as /cluster draws them, and a chat.

import { startChat } from "./chat.js";
import { at, colourOf, el, paint, showShards, tagged } from "./cluster.js";

const TICK_MS = 500;
const SLOW_MS = 400;
const SHOWN = 80;
/** The script pauses at this many undelivered messages, and stops at each multiple of the total. */
const MAX_PENDING = 10;
const MAX_TOTAL = 2_000;
const SCRIPT = [
  "Hi, where is my order?",
  "It left our warehouse this morning.",
  "Can it go to my office instead?",
  "Of course. What is the address?",
  "12 Harbor Street, second floor.",
  "Done. It arrives tomorrow by noon.",
  "Will I get a tracking link?",
  "I have just emailed it to you.",
  "Thanks! I have one more order.",
  "Sure, go ahead.",
];

const cards = new Map();
/** The label of each button press, by the index of the next message. */
const marks = new Map();
let chat;
let turn = 0;
let drawnShards;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const duration = (ms) => (ms < 1_000 ? `${Math.round(ms)} ms` : `${(ms / 1_000).toFixed(1)} s`);
const waitOf = (message) => message.waited ?? performance.now() - message.sentAt;
const pending = () => chat.messages.filter((message) => !message.isDelivered).length;

async function request(path, method = "GET") {
  const response = await fetch(path, { method });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

function showStatus(text, isHealthy = false) {
  if (at("status").textContent !== text) at("status").textContent = text;
  at("status").classList.toggle("warn", !isHealthy);
}

function createCard(name) {
  const card = paint(at("process").content.firstElementChild.cloneNode(true), colourOf(name));
  card.ariaLabel = card.querySelector("h2").textContent = `Node ${name}`;
  for (const button of card.querySelectorAll("button")) {
    button.onclick = async () => {
      if (card.ariaBusy) return;
      card.ariaBusy = "true";
      marks.set(chat?.messages.length, `${button.textContent} ${name}`);
      await request(`${name}/${button.value}`, "POST").catch((error) => showStatus(error.message));
      card.ariaBusy = null;
      // A message right after the fault shows the pause.
      talk();
    };
  }
  at("processes").append(card);
  cards.set(name, card);
  return card;
}

function showNode({ name, state, ready }, report, owner) {
  const card = cards.get(name) ?? createCard(name);
  const part = (selector) => card.querySelector(selector);
  const node = report?.nodes.find((one) => one.name === name);
  const isUp = state === "Running" && ready && node?.state === "up";
  const running = isUp ? `Running${node.leads ? ", leader" : ""}` : card.ariaBusy ? "Stopping" : "Joining";
  card.dataset.state = state;
  part(".tag").textContent = { Gone: "Down", Paused: "Frozen", Running: running }[state];
  part(".tag").dataset.state = isUp ? "up" : state === "Running" ? "joining" : "gone";
  part("b").textContent = node?.shards ?? "–";
  part(".owner").hidden = name !== owner;
  part("[value=kill]").disabled = part("[value=freeze]").disabled = state === "Gone";
  part("[value=freeze]").hidden = state === "Paused";
  part("[value=resume]").hidden = state !== "Paused";
  part("[value=restart]").classList.toggle("primary", state === "Gone");
}

function describe({ processes, report }, owner) {
  const broken = processes.filter(({ state }) => state !== "Running");
  if (broken.length > 1) return ["Failover needs two of the three nodes. Bring one back, and waiting messages are delivered."];
  if (!report) return ["Waiting for a node to respond…"];
  if (report.store?.error) return [`Messages must wait: ${report.store.error}.`];
  if (!owner) return ["Starting a chat…"];
  const moving = report.nodes.find(({ shards }) => shards < 85);
  if (!broken.length && moving) return [`The shards are being rebalanced. This chat is on ${owner}.`, true];
  if (!broken.length) return [`Three nodes serve one address and share Cassandra. This chat is on ${owner}: kill or freeze it.`, true];
  const [{ name, state }] = broken;
  const fault = `${name} is ${state === "Gone" ? "down" : "frozen"}.`;
  if (report.shards.some((shard) => shard.owner === name)) return [`${fault} The others are about to take over…`];
  return [`${fault} The other two took over its shards, and this chat continues on ${owner}.`];
}

function showCluster(state) {
  const { processes, report } = state;
  const owner = report?.shards[chat?.shard]?.owner;
  for (const process of processes) showNode(process, report, owner);
  showStatus(...describe(state, owner));
  at("shards").classList.toggle("stale", !report);
  const shards = JSON.stringify(report?.shards);
  if (report && shards !== drawnShards) showShards(report);
  drawnShards = shards;
  at("shards").children[chat?.shard]?.classList.add("chat");
}

function bubble({ side, text, waited, isDelivered }) {
  const progress = waited === undefined ? "sending…" : `stored in ${duration(waited)}${isDelivered ? " · delivered" : ""}`;
  const note = tagged(el("span", `${side === "agent" ? "Agent" : "Customer"} · ${progress}`), "state");
  const classes = `message ${side === "agent" ? "" : "mine"} ${isDelivered ? "" : "waiting"}`;
  return tagged(el("li", "", tagged(el("p", text), "text"), note), classes);
}

function showPlot(recent, first) {
  const longest = Math.max(0, ...recent.map(waitOf));
  const bars = recent.map((message, index) => {
    const mark = marks.get(first + index);
    const bar = tagged(el("div", "", mark && el("span", mark)), waitOf(message) > SLOW_MS ? "slow" : "");
    bar.style.setProperty("--share", waitOf(message) / Math.max(SLOW_MS, longest));
    if (mark) bar.style.setProperty("--row", [...marks.keys()].indexOf(first + index) % 2);
    bar.title = duration(waitOf(message));
    return bar;
  });
  at("plot").replaceChildren(...bars);
  at("longest").textContent = `Longest: ${duration(longest)}`;
}

function showChat() {
  if (!chat) return;
  const { messages, misordered } = chat;
  at("sent").textContent = messages.length;
  at("acknowledged").textContent = messages.filter(({ waited }) => waited !== undefined).length;
  at("delivered").textContent = messages.length - pending();
  const late = messages.filter((one) => !one.isDelivered && performance.now() - one.sentAt > SLOW_MS).length;
  let verdict = late ? `${late} waiting; the clients keep retrying` : "None lost, duplicated or out of order";
  if (chat.hasEnded()) verdict = "This chat has ended. Reload to start another.";
  at("verdict").textContent = misordered ? `${misordered} duplicated or out of order` : verdict;
  at("verdict").classList.toggle("bad", misordered > 0);
  at("send").disabled = chat.hasEnded();
  const recent = messages.slice(-SHOWN);
  at("messages").replaceChildren(...recent.slice(-20).map(bubble));
  showPlot(recent, messages.length - recent.length);
}

function talk() {
  if (!chat || chat.hasEnded() || !at("automatic").checked || pending() >= MAX_PENDING) return showChat();
  chat.send(turn % 2 ? "agent" : "customer", SCRIPT[turn++ % SCRIPT.length]);
  if (turn % MAX_TOTAL === 0) at("automatic").checked = false;
}

async function watchCluster() {
  for (;;) {
    await request("state").then(showCluster, () => showStatus("The demo has stopped. Start it again, and reload."));
    await sleep(TICK_MS);
  }
}

document.querySelector("form").onsubmit = (event) => {
  event.preventDefault();
  const text = event.target.text.value.trim();
  if (text) chat.send("customer", text);
  event.target.reset();
};

watchCluster();
const { port } = await request("state");
at("widget").href = `//${location.hostname}:${port}/?service=support`;
at("workspace").href = `//${location.hostname}:${port + 1}/`;
let agent;
while (!agent) agent = await request("sign-in", "POST").catch(() => sleep(TICK_MS));
chat = await startChat(port, agent.token, showChat);
at("messages").dataset.session = chat.session;
setInterval(talk, TICK_MS);
