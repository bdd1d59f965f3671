// Sample data for the screenshots: the contact center of a kitchenware shop, and its conversations.

import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { Caller } from "../support/caller.mjs";
import { until } from "../support/node.mjs";

export const PASSWORD = "holdfast-demo";

/** The demo center with titles and dispositions. */
export async function center() {
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const dispositions = 'dispositions = ["solved", "refunded", "replacement_sent", "escalated"]';
  return demo
    .replace('title = "Demo"', 'title = "Shop"')
    .replace(
      /greeting = .*support.*/,
      `title = "Support"\ngreeting = "Thanks for your message. An agent will join shortly."\n${dispositions}`,
    )
    .replace(/greeting = .*shop.*/, `title = "Sales"\n${dispositions}`)
    .replaceAll("capacity = 5", "capacity = 4");
}

export const RESPONSES = `
[response.greeting]
shortcut = "hi"
category = "General"
text = "Hello {{ nick }}, this is {{ agent }}. How can I help?"

[response.closing]
shortcut = "bye"
category = "General"
text = "Is there anything else I can help you with today?"

[response.refund]
shortcut = "ref"
category = "Orders"
units = ["demo"]
text.en = "I have issued your refund, {{ nick }}. It takes **3 to 5 business days** to reach your account."
text.de = "Ich habe die Erstattung veranlasst, {{ nick }}. Sie dauert **3 bis 5 Werktage**."

[response.returns]
shortcut = "ret"
category = "Orders"
text = "You can print a return label at https://shop.example.com/returns."
`;

export const SITE = (origin) => `<!doctype html><html lang="en"><title>Example shop</title>
<meta name="viewport" content="width=device-width">
<body style="margin: 0; padding: 24px 40px; background: #faf7f2; color: #2b2622; font: 16px/1.6 system-ui">
<h1>Example shop</h1><h2>Order 48213</h2><p>Cast-iron casserole, 24 cm<br>Glass lid, 24 cm</p><p>Delivered on Monday</p>
<script src="${origin}/chat.js" data-service="support" data-label="Ask us"></script>`;

/** A staff member who works through the API. */
export class Staff {
  static async signIn(node, agent) {
    const staff = Object.assign(new Staff(), { node });
    staff.token = (await staff.call("POST", "sign-in", { agent, password: PASSWORD, device: "screenshots" })).token;
    return staff;
  }

  async call(method, path, body, headers = {}) {
    const response = await fetch(`${this.node.staff}/v1/${path}`, {
      method,
      headers: { "Content-Type": "application/json", ...(this.token && { Authorization: `Bearer ${this.token}` }), ...headers },
      body: typeof body === "object" ? JSON.stringify(body) : body,
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return text && JSON.parse(text);
  }

  /** Starts a chat, accepts it and replies. With a disposition, the chat is completed too. */
  async serve({ nick, service = "support", question, reply, thanks, disposition }) {
    const customer = await Caller.come(this.node, nick, question, { service });
    const { session } = customer;
    const act = (what, body) => this.call("POST", `sessions/${session}/${what}`, { id: randomUUID(), ...body });
    const { reservation } = await until(`an offer of ${nick}`, 15_000, async () =>
      (await this.call("GET", "agents/me/events?from=0")).offers.find((offer) => offer.session === session),
    );
    await this.call("POST", `offers/${reservation}/accept`, { id: randomUUID(), session });
    if (reply) await act("messages", { text: reply });
    if (thanks) await customer.say(thanks);
    if (disposition) await act("conclude", { disposition });
  }

  async work(chats) {
    await this.call("POST", "agents/me/state", { state: "ready" });
    for (const chat of chats) await this.serve(chat);
  }
}

const chat = (nick, question, reply, more = {}) => ({ nick, question, reply, ...more });

export const BENS_CHATS = [
  chat("Hannah Weber", "I was charged twice for order 47988.", "Sorry about that. I have refunded the second charge.", {
    disposition: "refunded",
  }),
  chat("Diego Álvarez", "Does the steel pan work on induction?", "Yes, all our steel pans do.", {
    service: "sales",
    disposition: "solved",
  }),
  chat("Mei Chen", "Can I still change my delivery address?", "Yes. What is the new address?", { thanks: "12 Harbor Road" }),
  chat("Sam Okafor", "Do you offer gift wrapping?", "We do. Select it at checkout.", { service: "sales" }),
];

export const ANNS_CHATS = [
  chat("Priya Nair", "My discount code is not accepted.", "Which code did you enter?", { thanks: "It is WELCOME10." }),
  chat("Tom Becker", "When is the 28 cm pan back in stock?", "We expect it next Tuesday.", { service: "sales" }),
];
