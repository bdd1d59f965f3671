// caller.mjs: a customer without a page, for tests of the desk: comes, writes and listens through the API.

import { randomBytes } from "node:crypto";

const id = () => randomBytes(16).toString("hex");

export class Caller {
  /** A customer whose page stays open, so to speak: somebody always asks for what is new. */
  static async come(node, nick, text, more = {}) {
    const caller = new Caller();
    caller.node = node;
    const headers = { "Idempotency-Key": id() };
    Object.assign(caller, await caller.ask("POST", "", { service: "support", nick, text, ...more }, headers));
    caller.events = [];
    caller.listen();
    return caller;
  }

  async ask(method, where, body, headers = {}) {
    const answer = await fetch(`${this.node.public}/v1/sessions${where}`, {
      method,
      headers: { "Content-Type": "application/json", ...(this.token ? { Authorization: `Bearer ${this.token}` } : {}), ...headers },
      ...(body ? { body: JSON.stringify(body) } : {}),
    });
    if (!answer.ok) throw new Error(`${method} ${where}: ${answer.status} ${await answer.text()}`);
    return answer.status === 204 ? null : answer.json();
  }

  async listen() {
    for (let from = 0; ; ) {
      const page = await this.ask("GET", `/${this.session}/events?from=${from}&wait=20&limit=500`).catch(() => null);
      if (!page || (page.state !== "online" && !page.events.length)) return;
      this.events.push(...page.events);
      from = page.next;
    }
  }

  say(text) {
    return this.ask("POST", `/${this.session}/messages`, { id: id(), text });
  }

  leave() {
    return this.ask("POST", `/${this.session}/leave`, { id: id(), then: "close" });
  }

  /** All that the customer can read. */
  async texts() {
    const { events } = await this.ask("GET", `/${this.session}/transcript`);
    return events.filter(({ type }) => type === "message").map(({ text }) => text);
  }
}
