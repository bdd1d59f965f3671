// polling.mjs URL FOLDER [FLAW]: a client of the drill that follows the manual's rules, except one.

import { randomUUID } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const [url, folder, flaw] = process.argv.slice(2);
const file = `${folder}/state`;
const state =
  existsSync(file) && flaw !== "forgets the session" ? JSON.parse(readFileSync(file)) : { key: randomUUID(), outbox: [] };
if (flaw === "forgets the outbox") state.outbox = [];
let from = 0;

function save() {
  writeFileSync(`${file}.new`, JSON.stringify(state));
  renameSync(`${file}.new`, file);
}

/** `build` returns the request for each attempt, or nothing to give up. It gets the previous status and the attempt. */
async function retry(build) {
  for (let [status, attempt] = [undefined, 0]; ; attempt += 1) {
    const [path, body, headers] = build(status, attempt) ?? [];
    if (path === undefined) return;
    let wait = flaw === "does not back off" ? 2 : Math.min(4000, 100 * 2 ** attempt);
    try {
      const response = await fetch(`${url}/v1/sessions${path}`, {
        method: body ? "POST" : "GET",
        body: JSON.stringify(body),
        headers: { "Content-Type": "application/json", Connection: "close", Authorization: `Bearer ${state.token}`, ...headers },
        signal: flaw === "has no timeout" ? null : AbortSignal.timeout(8000),
      });
      if (response.ok) return await response.json();
      status = response.status;
      if (flaw !== "ignores Retry-After") wait = 1000 * response.headers.get("Retry-After") || wait;
    } catch {
      status = 0;
    }
    await sleep(wait);
  }
}

async function send(message) {
  const ack = await retry((status, attempt) => {
    if ((flaw === "does not resend" && status === 0) || (flaw === "gives up at an error" && status)) return;
    if (flaw === "gives up after five tries" && attempt === 5) return;
    const changes = {
      "changes the id": { id: randomUUID() },
      "omits after": { after: undefined },
      "changes after": { after: attempt },
    };
    return [`/${state.session}/messages`, { ...message, ...changes[flaw] }];
  });
  if (flaw === "reads from an acknowledgement") from = ack.seq;
}

if (flaw !== "saves the key late") save();
Object.assign(
  state,
  await retry(() => ["", { service: "drill" }, { "Idempotency-Key": flaw === "changes the key" ? randomUUID() : state.key }]),
);
for (;;) {
  if (flaw === "sends in parallel") await Promise.all(state.outbox.splice(0).map(send));
  for (save(); state.outbox.length; save()) {
    await send(state.outbox[0]);
    state.outbox.shift();
  }
  const page = await retry((status) => [
    `/${state.session}/events?wait=5&from=${flaw === "reads from the start" && status === 0 ? 0 : from}`,
  ]);
  from = page.next;
  for (const { type, by, text } of flaw === "reorders" ? page.events.reverse() : page.events) {
    if (type === "message" && by !== state.party) state.outbox.push({ id: randomUUID(), text, after: from });
  }
}
