// Links and second factors at every node: three if HOLDFAST_CASSANDRA is set, and otherwise one.

import assert from "node:assert/strict";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { PASSWORD } from "../admin/support.mjs";
import { clockAhead, FAKETIME } from "../support/clock.mjs";
import { KEY } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { mailServer } from "../support/mail.mjs";
import { until } from "../support/node.mjs";
import { authenticator, center, nextEmail, STAFF_URL } from "./support.mjs";

const NEW = "a password of my own";
const ANN = { agent: "ann", password: PASSWORD };

/** One request without retries. `result` is the error's code, or "ok". */
async function send(node, route, body, token) {
  const [method, url] = route.includes(" ") ? route.split(" ") : ["POST", `/v1/sign-in${route}`];
  const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
  const response = await fetch(node.staff + url, { method, headers, body: body && JSON.stringify(body) });
  const json = JSON.parse((await response.text()) || "{}");
  return { ...json, result: response.ok ? "ok" : json.code };
}

async function ok(cluster, ...request) {
  const response = await send(cluster.next(), ...request);
  assert.equal(response.result, "ok", request[0]);
  return response;
}

async function everywhere(cluster, expected, ...request) {
  for (const node of cluster.nodes)
    assert.equal((await send(node, ...request)).result, expected, `${request[0]} at ${node.name}`);
}

/** Sends a request several times at once, spread over the nodes, and counts each result. */
async function race(cluster, times, ...request) {
  const responses = await Promise.all(Array.from({ length: times }, () => send(cluster.next(), ...request)));
  const counts = {};
  for (const { result } of responses) counts[result] = (counts[result] ?? 0) + 1;
  return counts;
}

async function ended(cluster, token) {
  for (const node of cluster.nodes) {
    await until(
      "the token ends",
      15_000,
      async () => (await send(node, "POST /v1/agents/me/token", {}, token)).result === "token_expired",
    );
  }
}

function keyOf(url) {
  const { account, expires, key } = Object.fromEntries(new URLSearchParams(new URL(url).hash.slice(1)));
  return { account, expires: Number(expires), key };
}

async function invitation(cluster, mail) {
  const invite = () =>
    ok(cluster, "POST /v1/admin/agents/tim/link", { staff_url: "https://other.example.com", language: "de" }, KEY);
  const [first, second] = [await invite(), await invite()];
  await nextEmail(mail);
  const { to, subject, url } = await nextEmail(mail);
  assert.deepEqual([to, subject, url.origin, url.href], ["tim@example.com", "Ihre Einladung zu Holdfast", STAFF_URL, second.url]);
  const link = keyOf(url);
  assert.equal(Math.round((link.expires - Date.now()) / 3_600_000), 7 * 24);
  for (const wrong of [keyOf(first.url), { ...link, expires: link.expires + 1 }, { ...link, account: "sue" }]) {
    await everywhere(cluster, "link_invalid", "/link", wrong);
  }
  await everywhere(cluster, "malformed_field", "/link/password", { link, new: "short" });
  await everywhere(cluster, "ok", "/link", link);
  assert.deepEqual(await race(cluster, 3, "/link/password", { link, new: NEW }), { ok: 1, link_invalid: 2 });
  await everywhere(cluster, "link_invalid", "/link/password", { link, new: "another password" });
  await everywhere(cluster, "ok", "", { agent: "TIM@example.com", password: NEW });

  const guess = (account) => send(cluster.nodes[0], "/link", { ...link, account });
  assert.deepEqual(await guess("sue"), await guess("nobody"));
  assert.ok((await race(cluster, 45, "/link", { ...link, account: "nobody" })).too_many_attempts);
}

async function enable(cluster, credentials, current_code) {
  const { secret, uri } = await ok(cluster, "/second-factor/secret", credentials);
  const app = authenticator(uri);
  const body = { ...credentials, secret, code: app(), current_code };
  return { app, body, ...(await send(cluster.next(), "/second-factor/enable", body)) };
}

async function secondFactor(cluster) {
  const before = await ok(cluster, "", ANN);
  const { app, body, recovery_codes } = await enable(cluster, ANN);
  await everywhere(cluster, "second_factor_required", "", ANN);
  await everywhere(cluster, "second_factor_required", "", { ...ANN, agent: "ann@example.com" });
  await everywhere(cluster, "sign_in_failed", "/second-factor", { ...ANN, password: "wrong", code: app(1) });
  assert.equal((await enable(cluster, ANN)).result, "second_factor_required", "a password does not replace the app");
  await ended(cluster, before.token);
  await everywhere(cluster, "token_expired", "POST /v1/agents/me/password", { current: PASSWORD, new: NEW }, before.token);

  await everywhere(cluster, "wrong_code", "/second-factor", { ...ANN, code: body.code });
  assert.deepEqual(await race(cluster, 3, "/second-factor", { ...ANN, code: app(1) }), { ok: 1, wrong_code: 2 });
  const recovery = { ...ANN, device: "phone", code: recovery_codes.pop() };
  const { token } = await ok(cluster, "/second-factor", { ...recovery, code: recovery.code.toUpperCase().replaceAll("-", " ") });
  await everywhere(cluster, "wrong_code", "/second-factor", recovery);
  const renew = (code) => ["POST /v1/agents/me/second-factor/recovery-codes", { code }, token];
  const renewed = await ok(cluster, ...renew(recovery_codes.pop()));
  await everywhere(cluster, "wrong_code", ...renew(recovery_codes.pop()));
  return { token, codes: renewed.recovery_codes };
}

async function reset(cluster, mail, { token, codes }) {
  for (const agent of ["nobody", "sue"]) assert.deepEqual(await ok(cluster, "/forgot-password", { agent }), { result: "ok" });
  assert.deepEqual(await race(cluster, 6, "/forgot-password", { agent: "ann@example.com" }), { ok: 6 });
  const emails = [await nextEmail(mail), await nextEmail(mail), await nextEmail(mail)];
  const [link, other] = emails.map(({ url }) => keyOf(url));
  assert.equal(Math.ceil((link.expires - Date.now()) / 600_000), 6);
  assert.deepEqual(await ok(cluster, "/link/password", { link, new: NEW }), { result: "ok" }, "a link gives no token");
  for (const used of [link, other]) await everywhere(cluster, "link_invalid", "/link", used);
  await ended(cluster, token);
  const ann = { agent: "ann", password: NEW, device: "phone" };
  await everywhere(cluster, "second_factor_required", "", ann);
  return { ann, ...(await enable(cluster, ann, codes[0])) };
}

async function guesses(cluster, { ann, app, signed_in: { token } }) {
  const remove = ["POST /v1/agents/me/second-factor/remove", { code: app(10) }, token];
  assert.deepEqual(await race(cluster, 12, ...remove), { wrong_code: 5, too_many_attempts: 7 });
  await everywhere(cluster, "too_many_attempts", "/second-factor", { ...ann, code: app(1) });
  await ok(cluster, "DELETE /v1/admin/agents/ann/second-factor", undefined, KEY);
  await ended(cluster, token);
  await everywhere(cluster, "ok", "", ann);
}

test("links and codes work once, at any node, and guesses are limited", async ({ startCluster }) => {
  const mail = await mailServer();
  const cluster = await startCluster(center(mail.url, `encryption_key = "${"k".repeat(32)}"`));
  await invitation(cluster, mail);
  const replaced = await reset(cluster, mail, await secondFactor(cluster));
  await guesses(cluster, replaced);
  assert.deepEqual(mail.emails, [], "an account gets three reset emails, and other names get none");
  const recorded = JSON.stringify([
    await ok(cluster, "GET /v1/admin/audit", undefined, KEY),
    cluster.nodes.map(({ log }) => log),
  ]);
  for (const action of ["account_link", "second_factor_change", "password+code"]) assert.ok(recorded.includes(action), action);
  for (const secret of [NEW, replaced.body.secret, replaced.recovery_codes[0], "&key="])
    assert.ok(!recorded.includes(secret), secret);
});

test("a link that cannot be emailed can be copied, and expires", async ({ startNode }) => {
  test.skip(!FAKETIME, "libfaketime is not installed");
  const node = await startNode(center((await mailServer()).url.replace("tls=none", "tls=required")));
  const { token } = await send(node, "", { ...ANN, agent: "sue" });
  const links = await Promise.all(["ann", "tim"].map((agent) => send(node, `POST /v1/admin/agents/${agent}/link`, {}, token)));
  assert.equal(links[0].emailed_to, null);
  assert.match(links[0].email_error, /STARTTLS/);
  const results = () => Promise.all(links.map(async ({ url }) => (await send(node, "/link", keyOf(url))).result));
  assert.deepEqual(await results(), ["ok", "ok"]);
  await node.kill();
  Object.assign(node.env, clockAhead(3_601));
  await node.start();
  assert.deepEqual(await results(), ["link_invalid", "ok"], "after an hour, only the invitation works");
});

test("an app's secret is encrypted, follows a new key, and is not bypassed without the key", async ({ folder, startNode }) => {
  const write = (name, letter) => writeFile(path.join(folder, name), letter.repeat(32));
  await Promise.all([write("key", "a"), write("previous", "x")]);
  const rules = 'second_factor = "all"\nencryption_key = "file:key"\nprevious_encryption_key = "file:previous"';
  const node = await startNode(center((await mailServer()).url, rules), { HOLDFAST_SECRETS__DIRECTORY: folder });
  const [single, sue] = [{ next: () => node }, { ...ANN, agent: "sue" }];
  const restart = (...changes) => Promise.all([node.kill(), ...changes]).then(() => node.start());
  const signIn = async (who, code) => (await send(node, "/second-factor", { ...who, code })).result;
  const [active, absent] = [await enable(single, ANN), await enable(single, sue)];

  await node.kill();
  const files = (await readdir(node.data, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
  const stored = Buffer.concat(await Promise.all(files.map(({ parentPath, name }) => readFile(path.join(parentPath, name)))));
  assert.deepEqual([stored.includes("aes:"), stored.includes(active.body.secret)], [true, false]);

  await restart(write("key", "b"), write("previous", "a"));
  assert.equal(await signIn(ANN, active.app(1)), "ok");
  await restart(rm(path.join(folder, "key")), write("previous", "b"));
  assert.equal(await signIn(ANN, active.app(10)), "wrong_code", "her secret has moved to the second key");
  assert.equal(await signIn(sue, absent.app(1)), "internal");
  assert.equal((await send(node, "", sue)).result, "second_factor_required");
  assert.equal(await signIn(sue, absent.recovery_codes[0]), "ok");
  const tim = { ...ANN, agent: "tim" };
  assert.equal((await send(node, "", tim)).result, "second_factor_setup_required");
  assert.equal((await enable(single, tim)).result, "internal", "nothing is stored unencrypted");
});
