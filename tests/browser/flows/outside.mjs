// outside.mjs: what tests of flows share: an address that stands for a system outside, and a conversation as its customer and staff see it.

import { randomUUID } from "node:crypto";
import http from "node:http";
import { text } from "node:stream/consumers";
import { listen } from "../support/cluster.mjs";
import { until } from "../support/node.mjs";

export const SECRET = "whsec_bmV2ZXIgdXNlIHRoaXMgb25lLCBtYWtlIGFub3RoZXI=";

/** An address. What `answer` returns goes back: a status, or JSON; nothing, if it answers by itself. */
export function serve(answer) {
  return listen(http.createServer(async (request, response) => {
    // A node may die in the middle of its request.
    const body = await text(request).catch(() => null);
    const said = body && (await answer(JSON.parse(body), { body, url: request.url, headers: request.headers, response }));
    if (typeof said === "number") response.writeHead(said).end();
    else if (said) response.end(JSON.stringify(said));
  }));
}

/** A service and its flow, both of this name. */
export const service = (name, ...steps) =>
  `[service.${name}]\nunit = "shop"\nqueue = "desk"\nflow = "${name}"\n${steps.map((step) => `[[flow.${name}]]\n${step.replaceAll("; ", "\n")}\n`).join("")}`;

export class Conversation {
  /** As staff see them. */
  events = [];

  static async begin(cluster, service, more = {}) {
    const request = { token: null, body: { service, nick: "Cora", ...more }, headers: { "Idempotency-Key": randomUUID() } };
    const { session, token } = await cluster.ask("public", "/v1/sessions", request);
    return Object.assign(new Conversation(), { cluster, session, token });
  }

  does(what, body) {
    return this.cluster.ask("public", `/v1/sessions/${this.session}/${what}`, { token: this.token, body: { id: randomUUID(), ...body } });
  }

  say(text, more) {
    return this.does("messages", { text, ...more });
  }

  /** The first event that has these values, or for which this function holds. */
  comes(wanted, limit = 15_000) {
    const fits = typeof wanted === "function" ? wanted : (event) => Object.entries(wanted).every(([key, value]) => event[key] === value);
    return until(JSON.stringify(wanted) ?? String(wanted), limit, async () => {
      if (!this.events.some(fits)) {
        const from = this.events.at(-1)?.seq ?? 0;
        this.events.push(...(await this.cluster.ask("staff", `/v1/sessions/${this.session}/events?from=${from}&wait=5`)).events);
      }
      return this.events.find(fits);
    }).catch((error) => Promise.reject(new Error(`${error.message} in ${JSON.stringify(this.events.slice(-8))}`)));
  }
}
