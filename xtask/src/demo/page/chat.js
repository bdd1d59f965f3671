// Both sides of a real chat through the load balancer: the customer uses the client library, and the agent
// the staff socket. A message counts as delivered when the other side's connection receives it.

import { createClient } from "./client.js";

/** The shard of a session: the 64-bit XXH3 hash of its 16 bytes, modulo 256. */
function shardOf(session) {
  const bytes = new DataView(Uint8Array.from(session.match(/\w\w/g), (hex) => parseInt(hex, 16)).buffer);
  const low = bytes.getBigUint64(0, true) ^ 0x6782737bea4239b9n;
  const high = bytes.getBigUint64(8, true) ^ 0xaf56bc3b0996523an;
  bytes.setBigUint64(0, low, true);
  let hash = BigInt.asUintN(64, 16n + bytes.getBigUint64(0) + high + ((low * high) ^ ((low * high) >> 64n)));
  hash = BigInt.asUintN(64, (hash ^ (hash >> 37n)) * 0x165667919e3779f9n);
  return Number((hash ^ (hash >> 32n)) % 256n);
}

/** Accepts the chat, and returns a function that queues a reply. Each write is retried until it is acknowledged. */
function connectAgent(url, token, session, { onEvent, onAck, onEnd }) {
  const outbox = [];
  let socket;
  let seq = 0;
  const write = (frame) => frame && socket.readyState === WebSocket.OPEN && socket.send(JSON.stringify(frame));
  function queue(frame) {
    if (outbox.push({ id: crypto.randomUUID(), session, after: seq, ...frame }) === 1) write(outbox[0]);
  }
  function receive(frame) {
    if (frame.offer?.session === session) queue({ op: "accept", reservation: frame.offer.reservation });
    if (frame.event && frame.session === session) {
      seq = frame.event.seq;
      onEvent(frame.event);
    }
    const result = frame.ack ?? frame.refused;
    if (result?.status >= 500 && !result.id) return socket.close();
    if (!result?.id || result.id !== outbox[0]?.id) return;
    if (result.status >= 429) return setTimeout(() => write(outbox[0]), 200);
    if (frame.refused && outbox[0].op === "send") return onEnd();
    onAck(outbox.shift().id);
    write(outbox[0]);
  }
  function connect() {
    socket = new WebSocket(`${url}/v1/agents/me/ws?watches=${seq ? 1 : 0}`, ["holdfast.v1", `bearer.${token}`]);
    socket.onopen = () => {
      write(seq ? { op: "watch", session, from: seq } : { op: "state", id: crypto.randomUUID(), state: "ready" });
      write(outbox[0]);
    };
    socket.onmessage = ({ data }) => receive(JSON.parse(data));
    socket.onclose = () => setTimeout(connect, 50);
  }
  connect();
  setInterval(() => write({ op: "ping" }), 5_000);
  addEventListener("pagehide", () => write({ op: "close", id: "end", session }));
  return (id, text) => queue({ op: "send", id, text });
}

/** Starts a chat, and resolves when the agent has joined. `onChange` is called when a message makes progress. */
export async function startChat(port, token, onChange) {
  const urls = [`http://${location.hostname}:${port}`];
  const customer = await createClient({ urls, service: "failover", storage: sessionStorage }).start({ nick: "Cora" });
  const { session } = customer;
  const chat = { session, shard: shardOf(session), messages: [], misordered: 0 };
  function acknowledge(id) {
    const message = chat.messages.find((one) => one.id === id);
    if (message) message.waited ??= performance.now() - message.sentAt;
    onChange();
  }
  function deliver(side, event) {
    const next = chat.messages.find((one) => one.side === side && !one.isDelivered);
    if (next && next.id === event.id) next.isDelivered = true;
    else chat.misordered += 1;
    onChange();
  }
  const joined = Promise.withResolvers();
  const reply = connectAgent(`ws://${location.hostname}:${port + 1}`, token, session, {
    onAck: acknowledge,
    onEnd: () => (chat.hasEnded = () => true),
    onEvent(event) {
      joined.resolve();
      if (event.type === "message" && event.by === customer.party) deliver("customer", event);
    },
  });
  customer.onEvent((event) => {
    if (event.type !== "message") return;
    if (event.by === customer.party) acknowledge(event.id);
    else if (customer.getSnapshot().parties.get(event.by)?.role === "agent") deliver("agent", event);
  });
  customer.subscribe(onChange);
  chat.hasEnded = () => Boolean(customer.getSnapshot().ended);
  chat.send = (side, text) => {
    const message = { side, text, id: crypto.randomUUID(), sentAt: performance.now() };
    if (side === "agent") reply(message.id, text);
    else message.id = customer.send(text);
    chat.messages.push(message);
    onChange();
  };
  await joined.promise;
  return chat;
}
