// The single sign-on test that runs against every provider: errors, sign-in, a chat, sign-out, a framed desk.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import http from "node:http";
import { look } from "../support/browser.mjs";
import { SHOP } from "../support/cluster.mjs";
import { freePorts, until } from "../support/node.mjs";
import { Agent, Customer } from "../support/pages.mjs";

export const CLIENT = { id: "holdfast", secret: "a secret & more" };
export const PASSWORD = "provider-password";
/** The users that a provider must have. */
export const USERS = {
  sean: { email: "sean.o'brien@example.com", firstName: "Sean", group: "cc-support" },
  guest: { email: "guest@example.com", firstName: "Guest", group: "visitors" },
};

async function center(issuer, unreachable) {
  const [hash] = /password_hash = ".*"/.exec(await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8"));
  const agent = (name, role) => `[agent.${name}]\nnick = "${name}"\nunits = ["shop"]\nroles = ["${role}"]\n${hash}\n`;
  return `${SHOP}${agent("ann", "agent")}${agent("sue", "admin")}
[sign_in.company]
title = "Company account"
issuer = "${issuer}"
client = "${CLIENT.id}"
secret = "${CLIENT.secret}"
passwords = "admins"

[sign_in.company.group.cc-support]
units = ["shop"]
roles = ["agent"]
queues = ["desk"]

[sign_in.partner]
title = "Partner account"
issuer = "${unreachable}"
client = "holdfast"
`;
}

const proceed = (page, title = "Company account") => page.getByRole("button", { name: `Continue with ${title}` }).click();
const alerted = (page, text) => page.getByRole("alert").filter({ hasText: text }).waitFor();

async function errors(node, provider, page) {
  await page.goto(`${node.staff}/?state=forged&error=Call+this+number`);
  await alerted(page, /^This sign-in has expired or was started in another tab. Please try again.$/);
  await proceed(page, "Partner account");
  await alerted(page, "The identity provider is unavailable");

  await page.goto(`${node.staff}/?view=all`);
  await proceed(page);
  await provider.logIn(page, "guest");
  await alerted(page, /has no access.*visitors/);
  assert.equal(page.url(), `${node.staff}/?view=all`);
  await look(page, `${provider.name}-no-access`);

  await page.getByText("Administrator sign-in").click();
  const withPassword = async (name) => {
    await page.getByLabel("Name").fill(name);
    await page.getByLabel("Password").fill("holdfast-demo");
    await page.getByRole("button", { name: "Sign in" }).click();
  };
  await withPassword("ann");
  await alerted(page, "Incorrect name or password");
  await look(page, `${provider.name}-password`);
  await withPassword("sue");
  await page.locator("#line").waitFor();
}

async function shift(node, provider, person) {
  const sean = new Agent(await person(), "Sean");
  const { page } = sean;
  const asked = `${node.staff}/?view=all&state=closed`;
  await page.goto(asked);
  await page.getByText("Administrator sign-in").waitFor();
  await look(page, `${provider.name}-sign-in`);
  await proceed(page);
  await provider.logIn(page, "sean");
  await sean.connected();
  assert.equal(page.url(), asked, "the user returns to the page that they asked for");

  await page.goto(node.staff);
  await sean.connected();
  await page.locator("#ready").click();
  const customer = new Customer(await person(), "Kim");
  await customer.begin(node.public, "Kim", "Where is my order?");
  await sean.accept();
  await sean.sees("Where is my order?");
  await sean.say("It ships today.");
  await customer.sees("It ships today.");

  const { token, agent } = await page.evaluate(() => JSON.parse(sessionStorage.getItem("holdfast.desk.me")));
  assert.equal(agent, USERS.sean.email);
  const status = async () =>
    (await fetch(`${node.staff}/v1/agents/me`, { headers: { Authorization: `Bearer ${token}` } })).status;
  assert.equal(await status(), 200);
  await page.locator(".self > button").click();
  await page.getByRole("button", { name: "Sign out", exact: true }).click();
  await until("the token is revoked", 15_000, async () => (await status()) === 401);

  // The provider still has a session, and must ask for the password anyway.
  await proceed(page);
  await provider.logIn(page, "sean");
  await sean.connected();
  assert.deepEqual([...sean.errors, ...customer.errors], []);
}

/** A page of another site frames the desk, which signs in through a popup. */
async function framed(node, provider, page, hostPort) {
  const html = `<!doctype html><title>Host</title><iframe width="900" height="700" src="${node.staff}/#session=none"></iframe>`;
  const host = http.createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(html));
  await once(host.listen(hostPort, "127.0.0.1"), "listening");
  await page.goto(`http://localhost:${hostPort}/`);
  const frame = page.frameLocator("iframe");
  const openPopup = async () => (await Promise.all([page.waitForEvent("popup"), proceed(frame)]))[0];
  const abandoned = await openPopup();
  await abandoned.waitForURL(/localhost/);
  await abandoned.close();
  await alerted(frame, "did not sign you in");
  const popup = await openPopup();
  await Promise.all([popup.waitForEvent("close"), provider.logIn(popup, "sean")]);
  await frame.locator('#line[data-state="connected"]').waitFor();
}

/**
 * Returns the body of a test. `start({ port, issuer, redirect, folder })` starts the provider and returns
 * `{ logIn(page, user), stop() }`.
 */
export function story(name, issuerPath, start) {
  return async ({ folder, startNode, person }) => {
    const [port, unused, hostPort] = await freePorts(3);
    // Another host name than the node's, so that the browser treats the provider as another site.
    const issuer = `http://localhost:${port}${issuerPath}`;
    const node = await startNode(await center(issuer, `http://127.0.0.1:${unused}`), {
      HOLDFAST_LISTEN__STAFF__FRAME_ANCESTORS: `http://localhost:${hostPort}`,
    });
    const provider = { name, ...(await start({ port, issuer, redirect: `${node.staff}/`, folder })) };
    try {
      await errors(node, provider, await person());
      await shift(node, provider, person);
      await framed(node, provider, await person(), hostPort);
    } finally {
      await provider.stop();
    }
  };
}
