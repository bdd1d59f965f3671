// A proxy stops forwarding on the WebSockets of the chat page and the desk. Both pages move to a
// second connection, and no message is duplicated when the first one later delivers its copies.

import assert from "node:assert/strict";
import { once } from "node:events";
import net from "node:net";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Agent, Customer } from "../support/pages.mjs";

const TIMEOUT_MS = 30_000;
/** The first byte of a WebSocket close frame. */
const CLOSE_FRAME = 0x88;

/** A TCP proxy to a listener of the node, which records the WebSockets. */
async function startProxy(target) {
  const sockets = [];
  const server = net.createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
    const upstream = net.connect({ host: "127.0.0.1", port: new URL(target).port, noDelay: true });
    // While it hangs, `held` has the steps that forward what arrived.
    const connection = { held: null, isClosing: false, upstream };
    const forward = (step) => (connection.held ? connection.held.push(step) : step());
    client.on("data", (bytes) => {
      if (/^upgrade: websocket/im.test(bytes.toString("latin1"))) {
        connection.othersOpen = sockets.filter((other) => !other.isClosing);
        sockets.push(connection);
      }
      connection.isClosing ||= bytes[0] === CLOSE_FRAME;
      forward(() => upstream.write(bytes));
    });
    for (const end of ["end", "error"]) {
      client.on(end, () => {
        connection.isClosing = true;
        forward(() => upstream.end());
      });
      upstream.on(end, () => forward(() => client.end()));
    }
    upstream.on("data", (bytes) => forward(() => client.write(bytes)));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return { url: `http://127.0.0.1:${server.address().port}`, sockets };
}

/** Hangs the proxy's open WebSocket during `act`, and then delivers what it held. */
async function whileHung({ sockets }, act) {
  const open = () => sockets.filter((socket) => !socket.isClosing);
  await until("one WebSocket is open", TIMEOUT_MS, () => open().length === 1);
  const [[first], count, began] = [open(), sockets.length, Date.now()];
  first.held = [];
  await act();
  const added = sockets.slice(count);
  assert.ok(added[0].othersOpen.includes(first), "the first connection stays open until the second responds");
  // One, unless the machine is so slow that a handshake times out.
  assert.ok(added.length <= 4 + (Date.now() - began) / 5000, `${added.length} connections exceed the budget`);
  await until("only the new WebSocket is open", TIMEOUT_MS, () => first.isClosing && open().length === 1);
  for (const step of first.held.splice(0)) step();
  first.held = null;
  await until("the node has read the first connection", TIMEOUT_MS, () => first.upstream.destroyed);
  console.log(`hung: moved with ${added.length} new connection(s)`);
}

/** Hangs the first request that creates a session during `act`, and then delivers it. */
async function whileCreationHangs(page, act) {
  const held = [];
  await page.route("**/v1/sessions", (route) => (held.push(route) > 1 ? route.continue() : undefined));
  const created = page.waitForResponse("**/v1/sessions");
  const copy = page.waitForRequest((request) => request.url().endsWith("/v1/sessions") && held.length > 0);
  const failureAtCopy = copy.then(() => held[0].request().failure());
  await act();
  assert.equal(await failureAtCopy, null, "the copy is sent before the first request times out");
  const late = await (await held[0].fetch()).json();
  assert.deepEqual([late.session, late.repeated], [(await (await created).json()).session, true]);
}

/** Counts how often the page shows that it is not connected. */
function countFlickers() {
  window.flickers = 0;
  const line = document.querySelector("#line");
  new MutationObserver(() => {
    if (line.dataset.state !== "connected") window.flickers += 1;
  }).observe(line, { attributes: true });
}

test("a hung connection", async ({ startNode, person: open }) => {
  const node = await startNode();
  const [chatProxy, deskProxy] = await Promise.all([node.public, node.staff].map(startProxy));
  const [customer, agent] = [new Customer(await open(), "customer"), new Agent(await open(), "agent")];
  const sent = ["Hello"];
  const exchange = async (from, to, ...texts) => {
    for (const text of texts) await from.say(text);
    sent.push(...texts);
    await to.sees(texts.at(-1));
  };
  await agent.signIn(deskProxy.url, "ann", "holdfast-demo");
  await whileCreationHangs(customer.page, () => customer.begin(chatProxy.url, "Maria", "Hello"));
  await agent.accept();
  for (const { page } of [customer, agent]) await page.evaluate(countFlickers);

  await whileHung(chatProxy, () => exchange(customer, agent, "one", "two", "three"));
  await whileHung(deskProxy, () => exchange(agent, customer, "four", "five", "six"));
  // A page that only listens moves too.
  await whileHung(deskProxy, () => exchange(customer, agent, "seven"));
  await exchange(agent, customer, "eight");

  for (const person of [customer, agent]) {
    await person.sees("eight");
    const shown = (await person.messages()).map(({ text }) => text).filter((text) => sent.includes(text));
    assert.deepEqual(shown, sent, person.name);
    assert.equal(await person.page.evaluate(() => window.flickers), 0, person.name);
    assert.deepEqual(person.errors, []);
  }
});
