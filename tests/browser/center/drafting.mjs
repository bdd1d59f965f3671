// A team with a real mailbox, whose replies leave at once.

import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { mailboxServers, mailServer } from "../support/mail.mjs";

const SERVICE = '[service.mail]\nunit = "demo"\nqueue = "support"\nasync = true\ninbox = true\n';

export async function startTeam(test, binary, startNode) {
  const [servers, { url, emails, envelopes }] = await Promise.all([mailboxServers(test, binary), mailServer()]);
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const channel = servers.table.replace(/^smtp = .*/m, `smtp = "${url}"`).replace(/^send_delay = .*/m, 'send_delay = "0s"');
  const node = await startNode(demo + SERVICE + channel, servers.env);
  return {
    node,
    emails,
    envelopes,
    sue: await Staff.signIn(node, "sue"),
    stop: servers.stop,
    deliver: (name, headers, text) =>
      servers.deliver(`Authentication-Results: mx.shop.test; dmarc=pass header.from=customer.test
From: ${name} <${name.toLowerCase()}@customer.test>
To: help@shop.test
${headers}

${text}`),
    /** Waits for the email with this text. */
    async received(text) {
      const find = () => emails.find((email) => email.text.includes(text));
      await expect.poll(find).toBeTruthy();
      return find();
    },
  };
}

export const addresses = (header) => header?.value.map(({ address }) => address).sort() ?? [];

export const openSession = (page) => page.locator(".line.here").getAttribute("data-session");

/** Adds a text file to the draft, and waits until the browser has stored it. */
export async function addFile(user, name, content = name) {
  await user
    .panel()
    .locator("input[type=file]")
    .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(content) });
  const stored = async () => {
    const resultOf = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await resultOf(indexedDB.open("holdfast.drafts"));
    return (await resultOf(database.transaction("files").objectStore("files").getAll())).map((file) => file.name);
  };
  await expect.poll(() => user.page.evaluate(stored)).toContain(name);
}
